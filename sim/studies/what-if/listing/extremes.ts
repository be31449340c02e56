import { noticeIf } from '../../../input/notices.ts';
import type { Topology } from '../../../topology/read.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import { daysToLimitOf } from '../growth.ts';
import type { WhatIfQuestion } from '../question.ts';
import { hasFills, type Undecided, type WhatIf } from '../result.ts';
import { assumedLevel, crowdedLevel, isCodeAssumed, isFilling } from './crush-rule.ts';

/** Clusters in different states may print alike. A verdict holds only if the opposite extreme gets it too. */

export type Extreme = 'at best' | 'at worst';

/** Two copies, and a code as wide as three copies. Like those of any code, its shards stay in their failure domain. */
const OTHER_CODES = ['2', '2+1'];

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
  return {
    ...withDoubts(usual, loss, fit),
    notices: [...usual.notices, ...soonerFullNotices(usual, unrebuilt, question)],
  };
}

/** Leaves open what depends on a redundancy that nobody has stated. */
export async function overCodes(
  usual: Outcome,
  topology: Topology,
  question: WhatIfQuestion,
  outcomeWith: (code: string) => Promise<Outcome>,
): Promise<Outcome> {
  if (!isCodeAssumed(topology, question) || !hasFills(usual)) return usual;
  const others = [];
  // A long run places the shards of a code like copies.
  for (const code of usual.placement === 'rule' ? OTHER_CODES : OTHER_CODES.slice(0, 1))
    others.push({ code, ...(await outcomeWith(code)) });
  const other = others.find(({ fits }) => fits !== usual.fits);
  const isLossOpen = usual.health.lost > 0 || usual.undecided?.some(({ about }) => about === 'loss');
  const mayLoseData = !isLossOpen && Boolean(others[0]?.health.lost);
  return withDoubts(
    usual,
    mayLoseData ? [{ about: 'loss', chance: 0, unseen: 'third' }] : [],
    other && { about: 'code', code: other.code, fits: other.fits, otherPercent: other.fullest.percent },
  );
}

/** Leaves open the harm that only a CRUSH rule for racks or zones would prevent. */
export async function overCrushRules(
  usual: Outcome,
  topology: Topology,
  question: WhatIfQuestion,
  outcomeOn: (topology: Topology) => Promise<Outcome>,
): Promise<Outcome> {
  const level = assumedLevel(topology, question);
  if (level === undefined || usual.health.lost > 0) return usual;
  const { health } = await outcomeOn({ ...topology, system: { ...topology.system, levels: ['host'] } });
  if (health.lost === 0 && (health.inactive === 0 || usual.health.inactive > 0)) return usual;
  return withDoubts(usual, [{ about: health.lost > 0 ? 'loss' : 'writes', chance: 0, level }], undefined);
}

function withDoubts(usual: Outcome, loss: readonly Undecided[], fit: Undecided | undefined): Outcome {
  const undecided = [...loss, ...(usual.undecided ?? []), ...(fit ? [fit] : [])];
  return {
    ...usual,
    ...(undecided.length > 0 && { undecided }),
    ...(fit && { fits: null }),
    ...(fit && usual.listing && { listing: { ...usual.listing, hasCapacities: hasFills(usual) } }),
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
    const mostPercent = unrebuilt.unfinished ? null : (unrebuilt.fullestRange?.[1] ?? unrebuilt.fullest.percent);
    return !unrebuilt.fits ? { about: 'recovery', mostPercent } : undefined;
  }
  const hasCounters = topology.system.balancing?.kind === 'random-blocks' && topology.state !== undefined;
  const mayBeFilling = topology.system.name === SYSTEMS.ceph.name && isFilling(topology, true);
  if (!hasCounters && !mayBeFilling) return undefined;
  const best = await outcomeAs('at best');
  const leastPercent = best.fullestRange?.[0] ?? best.fullest.percent;
  return best.fits !== false ? { about: hasCounters ? 'counters' : 'backfill', leastPercent } : undefined;
}

function soonerFullNotices(usual: Outcome, unrebuilt: Outcome, { growth }: WhatIfQuestion) {
  if (!growth || !usual.fits || !unrebuilt.fits) return [];
  const days = daysToLimitOf(unrebuilt.disks, growth);
  return noticeIf(days < daysToLimitOf(usual.disks, growth) - 1, 'sooner-unless-rebuilt', { days });
}
