import pc from 'picocolors';
import { wrapped } from '../../../../reports/export/terminal.ts';
import { isLongRun } from '../../../experiment/real-size.ts';
import type { Moment } from '../../../experiment/replay/findings.ts';
import { type Family, families } from '../../../experiment/scenario.ts';
import type { Subject } from '../explain.ts';
import { pickInBrief, pickInFull } from './pick.ts';
import { placementInBrief, placementInFull } from './placement.ts';
import { planInBrief, planInFull } from './plan.ts';
import { line, trialName, when } from './screen.ts';

/** One algorithm in full, and a line on each of the others. */
export function momentText(subject: Subject, moment: Moment): string {
  const { scenario } = subject.variant;
  const { family, balancer, placement, rebalancer } = moment;
  const brief = {
    balancer: balancer && pickInBrief(balancer),
    placement: placement && placementInBrief(placement),
    rebalancer: rebalancer && planInBrief(rebalancer),
  };
  const full = {
    balancer: () => balancer && pickInFull(balancer, scenario.cluster),
    placement: () => placement && placementInFull(placement, scenario.cluster),
    rebalancer: () => rebalancer && planInFull(rebalancer, scenario.cluster),
  };
  const sentence = (each: Family) => {
    const call = moment[each];
    if (call === null) return `had not yet been asked ${when(moment.end ? moment.end.atMs : moment.atMs)}`;
    const failure = call.failure === moment.end?.failure ? 'failed' : `failed: ${call.failure}`;
    return `${call.algorithm}, ${when(call.atMs)}, ${call.failure === undefined ? brief[each] : failure}`;
  };
  return [
    trialName(subject),
    ...provisos(moment, isLongRun(scenario)).map((text) => wrapped(text)),
    pc.bold(wrapped(`The ${family} ${sentence(family)}`)),
    ...(full[family]() ?? []),
    ...families
      .filter((each) => each !== family && moment[each] !== null)
      .map((each) => pc.dim(line(`--algorithm ${each}: ${sentence(each)}`))),
  ].join('\n');
}

const IN_LONG_RUNS: Readonly<Record<Family, string>> = {
  balancer: "A long run plays requests only in the report's window, so these times count from its start.",
  placement: 'Replicas that a long run has shifted, to start with the right fills, overrule this answer.',
  rebalancer: 'A long run keeps a plan for many rounds. Each move has its latest verdict up to --at.',
};

function provisos({ end, family }: Moment, isLong: boolean): string[] {
  const ended = `The ${isLong && family === 'balancer' ? 'window' : 'trial'} ended`;
  return [
    ...(end ? [`${ended} ${when(end.atMs)}${end.failure === null ? '.' : `: ${end.failure}`}`] : []),
    ...(isLong ? [IN_LONG_RUNS[family]] : []),
  ];
}
