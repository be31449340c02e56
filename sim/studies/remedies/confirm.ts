import { unmetExpectationsOfRun } from '../../../reports/compare/statistics/expectations.ts';
import { seedsUpTo } from '../../experiment/runner/batch-plan.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { Remedy, RemedyRejection } from '../../record/schema.ts';
import { setArguments, writtenName } from '../changed-variant.ts';
import { formatSetOptions, type RemedyCandidate } from './candidates.ts';
import { findRejection, headroomInStdDevs } from './judge.ts';
import { judgeOverload } from './losses.ts';
import { costOfRemedy, meanChange, type RunPair } from './price.ts';
import type { VariantMissingObjectives } from './problem.ts';
import type { RemedyTrialRunner } from './trials.ts';
import { upgradeFactorsOf } from './upgrades.ts';

/**
 * The fresh seeds of any result, and their total for a marginal one, since one of dozens of changes may pass a few by
 * luck. A long run costs several ordinary ones.
 */
const FRESH_SEEDS = { ordinary: { always: 3, ifClose: 9 }, long: { always: 1, ifClose: 3 } };
/**
 * Margins between a figure and its limit, in standard deviations. Below `clear` more seeds are run; below `enough` the
 * remedy is reported as narrow.
 */
const HEADROOM = { clear: 5, enough: 2.5 };
/** A fault that affects at most this many requests on one seed may affect none on another. */
const FEW_EFFECTS = 20;

/**
 * Confirms a change that met the objectives on the worst seed. Runs it with all checks on fresh seeds and on the
 * comparison's own, which the suggested command will use, and then measures an ordinary run under overload.
 */
export async function confirmRemedy(
  candidate: RemedyCandidate,
  problem: VariantMissingObjectives,
  trials: RemedyTrialRunner,
): Promise<Remedy | RemedyRejection> {
  const { changes, settings, set } = candidate;
  const { variant, records, objectives, missed } = problem;
  const own = records.map(({ seed }) => seed);
  const isLong = problem.harmed.longRun !== undefined;
  const { always, ifClose } = FRESH_SEEDS[isLong ? 'long' : 'ordinary'];
  const fresh = seedsUpTo(own.length + ifClose).filter((seed) => !own.includes(seed));
  const further = fresh.slice(always, ifClose);
  const pairs: RunPair[] = [];
  const headroom = () =>
    headroomInStdDevs(
      pairs.map(({ after }) => after),
      objectives,
    );
  const isClose = () =>
    headroom() < HEADROOM.clear || pairs.some(({ before }) => findRejection(before, before, objectives) === null);
  for (const seeds of [fresh.slice(0, always), own, further]) {
    if (seeds === further && !isClose()) break;
    pairs.push(...(await trials.inPairs(set, seeds)));
    const [rejection] = pairs.flatMap(({ before, after }) => findRejection(after, before, objectives) ?? []);
    if (rejection !== undefined) return rejection;
    const waivers = waiversFor(pairs, problem).filter((waiver) => !set.includes(waiver));
    if (waivers.length > 0) return confirmRemedy({ ...candidate, set: [...set, ...waivers] }, problem, trials);
  }
  const shown = pairs.filter(({ after }) => own.includes(after.seed));
  const overloaded = isLong ? undefined : await trials.underOverload(set);
  const upgrades = upgradeFactorsOf(settings, resolveVariant(problem.plan.loaded, variant).scenario.cluster);
  return {
    changes,
    set,
    options: formatSetOptions(set),
    variant,
    figures: missed.map((figure) => meanChange(figure, shown)),
    seeds: pairs.map((pair) => pair.after.seed).sort((a, b) => a - b),
    isNarrow: headroom() < HEADROOM.enough,
    price: { ...costOfRemedy(settings, shown, isLong ? shown : pairs), ...(upgrades.length > 0 && { upgrades }) },
    ...(overloaded && { overload: judgeOverload(overloaded.before, overloaded.after) }),
  };
}

/**
 * Extra `--set` arguments that keep the suggested command from failing its checks because the remedy works: a fault may
 * lose all effect, or an expected collapse may not happen.
 */
function waiversFor(pairs: readonly RunPair[], { plan: { loaded }, variant }: VariantMissingObjectives): string[] {
  const avoidsFault = pairs.some(
    ({ before, after }) =>
      !after.longRun &&
      after.faults.some(({ effects }, i) => effects <= Math.min(FEW_EFFECTS, (before.faults[i]?.effects ?? 0) / 3)),
  );
  const allowsIdleFaults = resolveVariant(loaded, variant).scenario.checks.idleFaults;
  const defiesExpectation = pairs.some(({ after }) => unmetExpectationsOfRun(after).length > 0);
  return [
    ...(avoidsFault && !allowsIdleFaults ? setArguments(loaded, variant, { 'checks.idleFaults': true }) : []),
    ...(defiesExpectation ? [`variants.${writtenName(loaded, variant)}.expect={}`] : []),
  ];
}
