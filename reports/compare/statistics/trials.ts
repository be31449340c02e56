import type { Comparison, RunRecord } from '../../../sim/record/schema.ts';

/** The records of a comparison, addressable by variant and seed. */
export interface Trials {
  readonly variants: readonly string[];
  readonly seeds: readonly number[];
  readonly baseline: string;
  /** Whether the results decided how many seeds ran. */
  readonly isSequential: boolean;
  /** Variants that `seeds: 'auto'` stopped before the last seed. */
  readonly dropped: readonly string[];
  /** The records that exist, of one variant or of all. */
  ran(variant?: string): readonly RunRecord[];
  /** One record for each seed, in order of `seeds`; null where a trial is missing. */
  of(variant: string): readonly (RunRecord | null)[];
  at(variant: string, seed: number): RunRecord | null;
}

/**
 * Indexes a comparison's records by variant and seed. After an interruption, seeds that only some variants reached are
 * left out: seeds differ in difficulty, so means over different seeds could name a false winner.
 *
 * @throws Error if there is no record, or a record has a scenario, variant or seed that the comparison does not name
 */
export function indexTrials(comparison: Comparison, records: readonly RunRecord[]): Trials {
  if (records.length === 0) throw new Error('records: found none, a report needs at least one');
  const byVariant = new Map(comparison.variants.map((variant) => [variant, new Map<number, RunRecord>()]));
  for (const record of records) {
    const { name } = record.variant;
    if (record.scenario.name !== comparison.scenario) {
      throw new Error(
        `records: found scenario "${record.scenario.name}", the comparison is of "${comparison.scenario}"`,
      );
    }
    const bySeed = byVariant.get(name);
    if (bySeed === undefined)
      throw new Error(`records: found variant "${name}", the comparison names ${comparison.variants.join(', ')}`);
    if (!comparison.seeds.includes(record.seed))
      throw new Error(`records: found seed ${record.seed}, the comparison names ${comparison.seeds.join(', ')}`);
    bySeed.set(record.seed, record);
  }
  const { seeds } = comparison.interrupted ?? comparison;
  const at = (variant: string, seed: number): RunRecord | null => byVariant.get(variant)?.get(seed) ?? null;
  const variants = comparison.variants.filter((variant) => seeds.some((seed) => at(variant, seed) !== null));
  const [first] = variants;
  if (first === undefined) throw new Error('records: none belongs to a variant of the comparison');
  const isSequential = comparison.sequential === true;
  return {
    isSequential,
    dropped: variants.filter((variant) => isSequential && seeds.some((seed) => at(variant, seed) === null)),
    variants,
    seeds,
    baseline: variants.includes(comparison.baseline) ? comparison.baseline : first,
    at,
    ran(variant) {
      return (variant === undefined ? this.variants : [variant]).flatMap(this.of).filter((record) => record !== null);
    },
    of: (variant) => seeds.map((seed) => at(variant, seed)),
  };
}

/**
 * All finished trials, including those that {@link indexTrials} leaves out after an interruption, because a failure
 * counts on any seed. Variants that lack a seed count as dropped.
 */
export function indexAllFinishedTrials(
  { interrupted, ...comparison }: Comparison,
  records: readonly RunRecord[],
): Trials {
  if (interrupted === undefined) return indexTrials(comparison, records);
  const seeds = comparison.seeds.filter((seed) => records.some((record) => record.seed === seed));
  return indexTrials({ ...comparison, seeds, sequential: true }, records);
}

export function restrictToVariants(trials: Trials, variants: readonly string[]): Trials {
  return { ...trials, variants: trials.variants.filter((variant) => variants.includes(variant)) };
}
