import { styleText } from 'node:util';
import type { Clock } from '../../../../reports/answer/format.ts';
import { wrapText } from '../../../../reports/export/terminal.ts';
import type { LastAlgorithmCalls } from '../../../experiment/replay/result.ts';
import { type Family, families } from '../../../experiment/schema/scenario-schema.ts';
import type { ReplayedTrial } from '../explain.ts';
import { describePickInFull, summarizePick } from './pick.ts';
import { describePlacementInFull, summarizePlacement } from './placement.ts';
import { describePlanInFull, summarizePlan } from './plan.ts';
import { fitToLine, formatMoment, replayClockOf, trialHeading } from './screen.ts';

/** Describes the chosen algorithm's last call in full, and the last call of each other algorithm in one line. */
export function describeMoment(subject: ReplayedTrial, moment: LastAlgorithmCalls): string {
  const { scenario } = subject.variant;
  const { family, balancer, placement, rebalancer } = moment;
  const clock = replayClockOf(subject, family);
  const brief = {
    balancer: balancer && summarizePick(balancer),
    placement: placement && summarizePlacement(placement),
    rebalancer: rebalancer && summarizePlan(rebalancer),
  };
  const full = {
    balancer: () => balancer && describePickInFull(balancer, scenario.cluster),
    placement: () => placement && describePlacementInFull(placement, scenario.cluster),
    rebalancer: () => rebalancer && describePlanInFull(rebalancer, scenario.cluster),
  };
  const sentence = (each: Family) => {
    const call = moment[each];
    if (call === null)
      return `had not yet been asked ${formatMoment(moment.end ? moment.end.atMs : moment.atMs, clock)}`;
    const failure = call.failure === moment.end?.failure ? 'failed' : `failed: ${call.failure}`;
    const outcome = call.failure === undefined ? brief[each] : failure;
    return `${call.algorithm}, ${formatMoment(call.atMs, clock)}, ${outcome}`;
  };
  return [
    trialHeading(subject),
    ...caveatLines(moment, clock).map((text) => wrapText(text)),
    styleText('bold', wrapText(`The ${family} ${sentence(family)}`)),
    ...(full[family]() ?? []),
    ...families
      .filter((each) => each !== family && moment[each] !== null)
      .map((each) => styleText('dim', fitToLine(`--algorithm ${each}: ${sentence(each)}`))),
  ].join('\n');
}

const LONG_RUN_CAVEATS: Readonly<Record<Family, string>> = {
  balancer: "A long run plays requests only in the report's window, so these times count from its start.",
  placement: 'Replicas that a long run has shifted, to start with the right fills, overrule this answer.',
  rebalancer: 'A long run keeps a plan for many rounds. Each move has its latest verdict up to --at.',
};

function caveatLines({ end, family }: LastAlgorithmCalls, clock: Clock): string[] {
  const ended = (atMs: number | null) =>
    clock === 'window' ? `The window ended ${formatMoment(atMs)}` : `The trial ended ${formatMoment(atMs, clock)}`;
  return [
    ...(end ? [`${ended(end.atMs)}${end.failure === null ? '.' : `: ${end.failure}`}`] : []),
    ...(clock === 'trial' ? [] : [LONG_RUN_CAVEATS[family]]),
  ];
}
