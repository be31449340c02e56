import { UserError } from '../../../base/errors.ts';
import { noticeIf } from '../../../input/notices.ts';
import type { Notice } from '../../../notices/notice.ts';
import { storedOn } from '../../../topology/device.ts';
import type { Topology } from '../../../topology/read.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import { hasChange, questionWithin, resolveChanges } from '../listed-changes.ts';
import type { WhatIfQuestion } from '../question.ts';
import type { WhatIf } from '../result.ts';

/**
 * A host of Ceph may have disks of several classes, and the class with the worst verdict gives the answer.
 *
 * @param first - The answer for the class that `topology` has selected.
 * @throws UserError if the change leaves a class with data no disk
 */
export async function answerForWorstClass<Answer extends { readonly result: WhatIf }>(
  first: Answer,
  topology: Topology,
  question: WhatIfQuestion,
  assess: (ofClass: WhatIfQuestion) => Promise<Answer>,
): Promise<Answer> {
  const assessed = [{ name: topology.selection?.name ?? '', answer: first }];
  for (const [name, disks] of otherClasses(topology, question)) {
    const ofClass = { ...questionWithin(disks, question), class: name };
    if (hasChange(question) && !mayFillDisks(ofClass)) continue;
    // This throws if no disk remains, which must not be caught below.
    if (hasChange(ofClass)) resolveChanges(disks, ofClass, { selection: { name, rivalClasses: [], others: [] } });
    const other = await assess(ofClass).catch((error: unknown) => {
      // A small class may have too few disks for the code of the large one. A notice still names it.
      if (!(error instanceof UserError)) throw error;
    });
    if (other) assessed.push({ name, answer: other });
  }
  const { name, answer } = assessed.reduce((a, b) => (isWorse(b.answer.result, a.answer.result) ? b : a));
  const others = assessed
    .filter((each) => each.name !== name)
    .map(({ name, answer: { result } }) => ({ name, percent: result.fullest.percent, bytes: result.bytesToMove }));
  const names = assessed.map((each) => each.name);
  const isOpen = (each: Notice) =>
    each.kind !== 'classes-at-risk' || each.facts.others.some((other) => !names.includes(other.name));
  const notices = [
    ...noticeIf(others.length > 0, 'worst-class', { name, others }),
    ...answer.result.notices.filter(isOpen),
  ];
  return { ...answer, result: { ...answer.result, notices } };
}

function otherClasses({ system, selection, devices }: Topology, question: WhatIfQuestion) {
  if (system.name !== SYSTEMS.ceph.name || question.class !== undefined || question.stored !== undefined) return [];
  const others = selection?.others.filter(({ root }) => root === devices[0]?.root) ?? [];
  // An idle disk has used bytes too, so its PGs are the better sign of data.
  const showsPgs = devices.some(({ assigned }) => assigned);
  return [...Map.groupBy(others, ({ deviceClass }) => deviceClass)].filter(([, disks]) =>
    disks.some((disk) => (showsPgs ? disk.assigned : storedOn(disk))),
  );
}

/** Growth in bytes is that of one class. */
function mayFillDisks({ lose, drain, reweight, growth }: WhatIfQuestion): boolean {
  return Boolean(lose ?? drain ?? reweight ?? (growth && 'share' in growth));
}

function isWorse(a: WhatIf, b: WhatIf): boolean {
  const daysOf = ({ growth }: WhatIf) => (growth && 'share' in growth.rate ? growth.daysToLimit : 0);
  return (severityOf(a) - severityOf(b) || daysOf(b) - daysOf(a)) > 0;
}

function severityOf({ undecided, fits, health }: WhatIf): number {
  return [undecided !== undefined, fits === false, health.inactive > 0, health.lost > 0].lastIndexOf(true);
}
