import { unmetExpectations } from '../../../reports/compare/statistics/expectations.ts';
import { firstSeeds } from '../../experiment/runner/batch-plan.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { Rejection, Remedy } from '../../record/schema.ts';
import { setArguments, writtenName } from '../changed-variant.ts';
import { type Candidate, optionsText } from './candidates.ts';
import { findRejection, headroomOf } from './judge.ts';
import { judgeOverload } from './losses.ts';
import { meanChange, type Pair, priceOf } from './price.ts';
import type { Problem } from './problem.ts';
import type { Trials } from './trials.ts';
import { upgradedBy } from './upgrades.ts';

const FRESH_SEEDS = 3;
/** Of dozens of changes, one passes a few seeds by luck. A close call therefore gets this many fresh seeds in all. */
const FRESH_SEEDS_IF_CLOSE = 9;
/** Standard deviations between a figure and its limit: below the first a call is close, below the second narrow. */
const HEADROOM = { clear: 5, enough: 2.5 };
/** A fault that touches fewer requests than this on one seed may touch none on another. */
const FEW_EFFECTS = 20;

/**
 * Plays a change that cured the harmed seed with full checks: on fresh seeds, and on the comparison's own, which the
 * pasted command will play. Then it probes the change under more traffic.
 */
export async function confirm(candidate: Candidate, problem: Problem, trials: Trials): Promise<Remedy | Rejection> {
  const { changes, settings, set } = candidate;
  const { variant, records, objectives, missed } = problem;
  const own = records.map(({ seed }) => seed);
  const fresh = firstSeeds(own.length + FRESH_SEEDS_IF_CLOSE).filter((seed) => !own.includes(seed));
  const further = fresh.slice(FRESH_SEEDS, FRESH_SEEDS_IF_CLOSE);
  const pairs: Pair[] = [];
  const headroom = () =>
    headroomOf(
      pairs.map(({ after }) => after),
      objectives,
    );
  const isClose = () =>
    headroom() < HEADROOM.clear || pairs.some(({ before }) => findRejection(before, before, objectives) === null);
  for (const seeds of [fresh.slice(0, FRESH_SEEDS), own, further]) {
    if (seeds === further && !isClose()) break;
    pairs.push(...(await trials.inPairs(set, seeds)));
    const [rejection] = pairs.flatMap(({ before, after }) => findRejection(after, before, objectives) ?? []);
    if (rejection !== undefined) return rejection;
    const waivers = waiversFor(pairs, problem).filter((waiver) => !set.includes(waiver));
    if (waivers.length > 0) return confirm({ ...candidate, set: [...set, ...waivers] }, problem, trials);
  }
  const shown = pairs.filter(({ after }) => own.includes(after.seed));
  const { before, after } = await trials.underOverload(set);
  const upgrades = upgradedBy(settings, resolveVariant(problem.plan.loaded, variant).scenario.cluster);
  return {
    changes,
    set,
    options: optionsText(set),
    variant,
    figures: missed.map((figure) => meanChange(figure, shown)),
    seeds: pairs.map((pair) => pair.after.seed).sort((a, b) => a - b),
    isNarrow: headroom() < HEADROOM.enough,
    price: { ...priceOf(settings, shown, pairs), ...(upgrades.length > 0 && { upgrades }) },
    overload: judgeOverload(before, after),
  };
}

/** What keeps the pasted command from failing because the cure works: it avoids a fault, or an expected collapse. */
function waiversFor(pairs: readonly Pair[], { plan: { loaded }, variant }: Problem): string[] {
  const avoidsFault = pairs.some(({ before, after }) =>
    after.faults.some(({ effects }, i) => effects <= Math.min(FEW_EFFECTS, (before.faults[i]?.effects ?? 0) / 3)),
  );
  const allowsIdleFaults = resolveVariant(loaded, variant).scenario.checks.idleFaults;
  const defiesExpectation = pairs.some(({ after }) => unmetExpectations(after).length > 0);
  return [
    ...(avoidsFault && !allowsIdleFaults ? setArguments(loaded, variant, { 'checks.idleFaults': true }) : []),
    ...(defiesExpectation ? [`variants.${writtenName(loaded, variant)}.expect={}`] : []),
  ];
}
