import { resolveVariant } from '../../experiment/load.ts';
import { firstSeeds } from '../../experiment/sweep/sweep-plan.ts';
import type { RunTrials } from '../../experiment/sweep/trial-runner.ts';
import { UserError } from '../../experiment/user-error.ts';
import { type CheckResult, isViolated, type RunRecord } from '../../record/schema.ts';
import type { Objective } from '../compare/objectives.ts';
import { capacityOf, isPrecise, type Probe, ranked, SEED_COUNTS } from './estimate.ts';
import { type Bracket, findLimit } from './load-limit.ts';
import { objectivesOf, readingsOf } from './objectives.ts';
import { type CapacityPlan, type PlanOptions, peakRateOf } from './plan.ts';

export interface SearchOptions extends PlanOptions {
  readonly slo?: readonly Objective[];
}

/** The search begins where data nodes are this busy in the busiest second. */
const FIRST_GUESS = 0.7;
/** Lighter loads that are run for the picture only, as shares of the limit. */
const BEFORE_THE_KNEE = [0.25, 0.6];

/** Finds each variant's limit seed by seed, and adds seeds until the leader's is known closely enough. */
export async function searchCapacity(
  root: string,
  plan: CapacityPlan,
  run: RunTrials,
  options: SearchOptions,
  note: (text: string) => void,
) {
  const { session, sought, levels, saturation } = plan;
  const objectives = objectivesOf(session.loaded.scenario, options.slo ?? []);
  const rounds = typeof options.seeds === 'object' ? [options.seeds] : SEED_COUNTS.map(firstSeeds);
  const searches = session.variants.map((variant) => ({
    variant,
    limits: [] as Bracket<Probe>[],
    curve: [] as Probe[],
  }));
  const capacities = () =>
    ranked(
      searches.map((each) => capacityOf(each, sought, levels)),
      sought,
    );
  const eased = (level: number, share: number) => Math.round(sought === 'rate' ? level * share : level / share);
  const violated: (CheckResult & { readonly command: string })[] = [];
  let surviving = 1;

  const searchSeed = async ({ variant, limits, curve }: (typeof searches)[number], seed: number) => {
    const probe = async (level: number): Promise<Probe> => {
      const [record] = await run({
        root,
        reference: session.reference,
        loaded: await plan.scenarioAt(level),
        variants: [variant],
        seeds: [seed],
      });
      if (record === undefined) throw new Error('a trial left no record');
      for (const check of record.checks.filter(isViolated))
        if (check.kind === 'correctness') violated.push({ ...check, command: record.command });
      if (options.lose !== undefined && variant === session.variants[0] && curve.length === 0)
        surviving = survivingShare(record);
      const readings = readingsOf(record, objectives);
      const found = { level, readings, isMet: readings.every(({ isMet }) => isMet) };
      if (limits.length === 0) curve.push(found);
      return found;
    };
    const guess =
      limits.length === 0
        ? eased(saturation.peak, FIRST_GUESS)
        : capacityOf({ variant, limits }, sought).estimate?.value;
    const limit = await findLimit(levels, guess ?? levels[0] ?? 0, probe);
    if (limits.length === 0 && sought === 'rate')
      for (const level of BEFORE_THE_KNEE.map((share) => eased(limit.met?.level ?? 0, share)))
        if (level >= (levels[0] ?? 0)) await probe(level);
    limits.push(limit);
    const unit = sought === 'rate' ? 'requests/s' : 'data nodes';
    note(`${variant}, seed ${seed}: ${limit.met === undefined ? 'never met' : `met at ${limit.met.level} ${unit}`}`);
  };

  for (const seeds of rounds) {
    note(`searching the limit of each variant on ${seeds.length} seeds`);
    await Promise.all(
      searches.map(async (each) => {
        for (const seed of seeds.slice(each.limits.length)) await searchSeed(each, seed);
      }),
    );
    if (isPrecise(capacities(), sought)) break;
  }
  const scale = sought === 'rate' ? surviving : 1 / surviving;
  const withPeaks = capacities().map(async (capacity) => {
    const { variant, estimate, bySeed } = capacity;
    const loaded = estimate && (await plan.scenarioAt(estimate.value));
    return {
      ...capacity,
      peakRate: loaded && (await peakRateOf(root, resolveVariant(loaded, variant), bySeed.length)),
    };
  });
  const warnings = violated.map(
    ({ id, command }) => `A run violated the check ${id}, so do not rely on these figures: ${command}`,
  );
  return {
    capacities: await Promise.all(withPeaks),
    saturation: { mean: saturation.mean * scale, peak: saturation.peak * scale },
    curves: searches.flatMap(({ variant, curve }) => curve.map((probe) => ({ variant, ...probe }))),
    notes: [...plan.notes, ...warnings.sort().slice(0, 1)],
    violated,
  };
}

/** Share of the data nodes that were not down from the start. */
function survivingShare({ nodes, faults }: RunRecord): number {
  const lost = faults
    .filter(({ kind, startMs }) => kind === 'crash' && startMs === 0)
    .flatMap(({ targets }) => targets);
  const data = nodes.filter(({ role }) => role === 'data');
  const left = data.filter(({ id }) => !lost.includes(id));
  if (left.length === 0) throw new UserError('--lose: found all data nodes; accepted: a part of the cluster');
  return left.length / data.length;
}
