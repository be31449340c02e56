import { noticeIf } from '../../../input/notices.ts';
import type { Topology } from '../../../topology/read.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import { daysToLimitOf } from '../growth.ts';
import type { WhatIfQuestion } from '../question.ts';
import { hasFills, type Undecided, type WhatIf } from '../result.ts';
import { crowdedLevel, withEvenSpread } from './even-spread.ts';

/** Clusters in different states may print alike. A verdict holds only if the opposite extreme gets it too. */

export type Extreme = 'at best' | 'at worst';

type Outcome = Omit<WhatIf, 'duration'>;
type OutcomeAs = (extreme: Extreme) => Promise<Outcome>;

/** Leaves open what the extremes disagree on. */
export async function overExtremes(
  usual: Outcome,
  topology: Topology,
  question: WhatIfQuestion,
  outcomeAs: OutcomeAs,
): Promise<Outcome> {
  const mayBeWorse = mayBeRebuilding(topology) && (usual.fits || question.lose);
  const unrebuilt = mayBeWorse ? await outcomeAs('at worst') : usual;
  const fit = await doubtAboutFit(usual, unrebuilt, topology, question, outcomeAs);
  const mayLoseData = question.lose !== undefined && usual.health.lost === 0 && unrebuilt.health.lost > 0;
  const loss: Undecided[] = mayLoseData ? [{ about: 'loss', chance: 0, unseen: 'rebuilt' }] : [];
  const undecided = [...loss, ...(usual.undecided ?? []), ...(fit ? [fit] : [])];
  return {
    ...usual,
    ...(undecided.length > 0 && { undecided }),
    ...(fit && { fits: null }),
    ...(fit && usual.listing && { listing: { ...usual.listing, hasCapacities: hasFills(usual) } }),
    notices: [...usual.notices, ...soonerFullNotices(usual, unrebuilt, question)],
  };
}

export function mayBeRebuilding({ system, state, notices }: Topology): boolean {
  const mayLackDisks = notices.some(({ kind }) => kind === 'domains-differ');
  return system.name === SYSTEMS.ceph.name && (mayLackDisks || Boolean(state?.gone.length));
}

async function doubtAboutFit(
  usual: Outcome,
  unrebuilt: Outcome,
  topology: Topology,
  question: WhatIfQuestion,
  outcomeAs: OutcomeAs,
): Promise<Undecided | undefined> {
  if (usual.fits === null) return undefined;
  if (topology.notices.some(({ kind }) => kind === 'sizes-cut')) {
    const opposite = await outcomeAs(usual.fits ? 'at worst' : 'at best');
    return opposite.fits === usual.fits ? undefined : { about: 'sizes', otherPercent: opposite.fullest.percent };
  }
  if (usual.fits) {
    const level = crowdedLevel(topology, question);
    if (level) return { about: 'rule', level };
    const mostPercent = unrebuilt.unfinished ? null : unrebuilt.fullest.percent;
    return unrebuilt.fits === false ? { about: 'recovery', mostPercent } : undefined;
  }
  const hasCounters = topology.system.balancing?.kind === 'random-blocks' && topology.state !== undefined;
  const mayBeFilling = usual.placement === 'evenkeel' && withEvenSpread(topology, question, true).system.balancing;
  if (!hasCounters && !mayBeFilling) return undefined;
  const best = await outcomeAs('at best');
  return best.fits ? { about: hasCounters ? 'counters' : 'backfill', leastPercent: best.fullest.percent } : undefined;
}

function soonerFullNotices(usual: Outcome, unrebuilt: Outcome, { growth }: WhatIfQuestion) {
  if (!growth || !usual.fits || !unrebuilt.fits) return [];
  const days = daysToLimitOf(unrebuilt.disks, growth);
  return noticeIf(days < daysToLimitOf(usual.disks, growth) - 1, 'sooner-unless-rebuilt', { days });
}
