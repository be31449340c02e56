import { groupBy } from '../../../collections.ts';
import { UserError } from '../../../errors.ts';
import { type Notice, notice } from '../../../notices/notice.ts';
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
  let worst = first;
  const assessed = [topology.selection?.name];
  for (const [name, disks] of otherClasses(topology, question)) {
    const ofClass = { ...questionWithin(disks, question), class: name };
    if (hasChange(question) && !mayFillDisks(ofClass)) continue;
    if (hasChange(ofClass)) resolveChanges(disks, ofClass, { selection: { name, rivalClasses: [], others: [] } });
    const other = await assess(ofClass).catch((error: unknown) => {
      // A small class may have too few disks for the code of the large one. A notice still names it.
      if (!(error instanceof UserError)) throw error;
    });
    if (!other) continue;
    assessed.push(name);
    if (isWorse(other.result, worst.result))
      worst = withNotices(other, [notice('worst-class', 'decisive', { name }), ...other.result.notices]);
  }
  const isOpen = (each: Notice) =>
    each.kind !== 'classes-at-risk' || each.facts.others.some(({ name }) => !assessed.includes(name));
  return withNotices(worst, worst.result.notices.filter(isOpen));
}

function otherClasses({ system, selection, devices }: Topology, question: WhatIfQuestion) {
  if (system.name !== SYSTEMS.ceph.name || question.class !== undefined || question.stored !== undefined) return [];
  const others = selection?.others.filter(({ root }) => root === devices[0]?.root) ?? [];
  return [...groupBy(others, ({ deviceClass }) => deviceClass)].filter(([, disks]) =>
    disks.some((disk) => disk.assigned !== 0 && storedOn(disk) > 0),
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

function withNotices<Answer extends { readonly result: WhatIf }>(answer: Answer, notices: readonly Notice[]): Answer {
  return { ...answer, result: { ...answer.result, notices } };
}
