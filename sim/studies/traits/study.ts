import { medianWithInterval } from '../../../reports/statistics/median.ts';
import type { MeasuredTrait } from '../../../reports/traits/grade.ts';
import { UserError } from '../../base/errors.ts';
import type { Family } from '../../experiment/schema/scenario-schema.ts';
import type { TraitCandidate } from './candidates.ts';
import { COSTS, type Cost, MAX_CALL_MS, unitOf } from './costs.ts';
import { Examiner } from './examiner.ts';
import type { MeasuredCost } from './result.ts';
import type { Kind } from './worker.ts';

export interface ExaminedAlgorithm {
  readonly name: string;
  /** True if the user asked about this algorithm; false if it was added for comparison. */
  readonly isOwn: boolean;
  readonly kind: Kind;
  readonly traits: readonly MeasuredTrait[];
  readonly costs: readonly MeasuredCost[];
}

export interface Examination {
  readonly family: Family;
  /** The algorithms that the user asked about come first. */
  readonly algorithms: readonly ExaminedAlgorithm[];
}

const TIMING_ROUNDS = 3;

/**
 * Measures the traits and the costs of each algorithm.
 *
 * @throws UserError if an algorithm cannot be built, or fails in every run
 */
export async function examineAlgorithms(
  family: Family,
  candidates: readonly TraitCandidate[],
  { interrupt, onProgress }: { interrupt: AbortSignal; onProgress: (text: string) => void },
): Promise<Examination> {
  const examiner = new Examiner(interrupt);
  try {
    const measured = [];
    for (const [position, candidate] of candidates.entries()) {
      onProgress(`${position + 1}/${candidates.length} ${candidate.name}`);
      measured.push({ ...candidate, ...(await measureTraits(examiner, candidate)), costs: [] as MeasuredCost[] });
    }
    onProgress('costs, in turns');
    for (const cost of COSTS[family]) await measureCost(examiner, cost, measured);
    return { family, algorithms: measured.map(({ source, ...algorithm }) => algorithm) };
  } finally {
    await examiner.stop();
  }
}

/**
 * Appends one cost to each algorithm's `costs`. The algorithms take turns, so that a busy machine affects all alike.
 */
async function measureCost(
  examiner: Examiner,
  cost: Cost,
  algorithms: readonly (TraitCandidate & { readonly kind: Kind; readonly costs: MeasuredCost[] })[],
): Promise<void> {
  const unit = unitOf(cost);
  const entries = algorithms.map((algorithm) => ({ algorithm, samples: [] as number[] }));
  for (let round = 0; round < (unit === 'ms' ? TIMING_ROUNDS : 1); round++)
    for (const { algorithm, samples } of entries) {
      const knownTimesMs =
        unit === 'ms' ? samples : algorithm.costs.flatMap((each) => (each.unit === 'ms' && each.value) || []);
      if (algorithm.kind === 'program' || samples.length < round || knownTimesMs.some((ms) => ms > MAX_CALL_MS))
        continue;
      const reply = await examiner.sample(algorithm.source, cost.name);
      if ('answer' in reply) samples.push(reply.answer);
    }
  for (const { algorithm, samples } of entries) {
    const value = samples.length === 0 ? null : medianWithInterval(samples).value;
    algorithm.costs.push({ name: cost.name, timed: cost.timed, unit, value });
  }
}

async function measureTraits(examiner: Examiner, { name, source }: TraitCandidate) {
  const reply = await examiner.kindOf(source);
  if ('failure' in reply) throw new UserError(`${name}: ${reply.failure}`);
  const traits = await examiner.traitsOf(source);
  const starts = traits.flatMap((trait) => trait.starts);
  if (starts.every(({ values }) => values === null)) throw new UserError(`${name}: ${starts[0]?.example}`);
  return { kind: reply.answer, traits };
}
