import { z } from 'zod';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import type { Mutant } from '../../mutants/mutant.ts';
import { mutantProgram } from '../../mutants/mutate.ts';
import { drawTrial, type FuzzTrial } from '../fuzz-trial.ts';
import type { TrialFailure } from '../judge.ts';
import { shrinkTrial } from '../reductions.ts';
import { failuresSchema, MutantProcess } from './mutant-process.ts';

const sizeSchema = z.object({ faults: z.number(), nodes: z.number(), requests: z.number() });

/** The result of searching for one mutant. */
export const huntSchema = z.object({
  /** The number of trials that ran on the mutant, including the trial that found it. */
  trials: z.number(),
  /** Wall-clock time, including the trials on the healthy store. */
  seconds: z.number(),
  /** The seed of the trial that found the mutant; undefined if no trial did. */
  seed: z.number().optional(),
  /** The expected checks that the finding trial violates with the mutant, but not without it. */
  violated: failuresSchema,
  /** Unexpected checks that were violated during the hunt, by the mutant or by the store itself. */
  others: z.array(z.string()),
  /** Seeds that were skipped because the healthy store violates the same check in them. */
  unsound: z.array(z.number()),
  /** Size of the finding trial before and after shrinking, if it was shrunk. */
  shrunk: z.object({ before: sizeSchema, after: sizeSchema, runs: z.number() }).optional(),
});
export type Hunt = z.output<typeof huntSchema>;

export interface HuntLimits {
  readonly firstSeed: number;
  readonly trials: number;
  /** Wall-clock time for each mutant. */
  readonly timeLimitMs: number;
  /** Trials that shrinking may take; 0 turns it off. */
  readonly shrinkRuns: number;
}

/** A trial that takes more processor time than this counts as hung. */
export const TRIAL_LIMIT_MS = 30_000;

/**
 * Runs trials on a mutated store until an expected check is violated. That counts only if the same trial is clean on
 * the healthy store; otherwise the search goes on with the next seed.
 *
 * @param healthy - The store without a mutant.
 */
export async function hunt(root: string, healthy: MutantProcess, mutant: Mutant, limits: HuntLimits): Promise<Hunt> {
  const startedMs = Date.now();
  const program = await mutantProgram(root, mutant);
  const mutated = new MutantProcess(root, program.script, TRIAL_LIMIT_MS);
  const others = new Set<string>();
  const unsound: number[] = [];
  const summary = () => ({ seconds: Math.round((Date.now() - startedMs) / 100) / 10, others: [...others], unsound });
  let trials = 0;
  try {
    while (trials < limits.trials && Date.now() - startedMs < limits.timeLimitMs) {
      const trial = drawTrial(limits.firstSeed + trials, mutant.focus);
      trials += 1;
      const failures = (await mutated.judge(trial)) ?? [];
      const found = failures.filter(({ check }) => mutant.expects.includes(check));
      for (const { check } of failures) if (!mutant.expects.includes(check)) others.add(check);
      if (found.length === 0) continue;
      const violated = withoutChecksOf(found, (await healthy.judge(trial)) ?? []);
      const [first] = violated;
      if (first !== undefined) {
        const result = { trials, seed: trial.seed, violated, ...summary() };
        return limits.shrinkRuns === 0
          ? result
          : { ...result, shrunk: await shrinkFinding(mutated, trial, first, limits) };
      }
      unsound.push(trial.seed);
    }
    return { trials, violated: [], ...summary() };
  } finally {
    mutated.close();
    await program.remove();
  }
}

async function shrinkFinding(
  mutated: MutantProcess,
  trial: FuzzTrial,
  failure: TrialFailure,
  { shrinkRuns }: HuntLimits,
): Promise<Hunt['shrunk']> {
  const judge = async (candidate: FuzzTrial) => {
    const failures = await mutated.judge(candidate);
    return failures === undefined ? undefined : { failures };
  };
  const { value, runs } = await shrinkTrial(trial, failure, judge, { budget: shrinkRuns });
  return { before: sizeOf(trial), after: sizeOf(value), runs };
}

function withoutChecksOf(found: readonly TrialFailure[], own: readonly TrialFailure[]): TrialFailure[] {
  return found.filter(({ check }) => !own.some((other) => other.check === check));
}

type TrialSize = z.output<typeof sizeSchema>;

function sizeOf({ input }: FuzzTrial): TrialSize {
  const { cluster, traffic, faults, duration } = scenarioSchema.parse(input);
  const { data, gateways, metadata, clients } = cluster;
  const nodes = data.count + data.standby + gateways.count + metadata.count + clients.count;
  const perSecond = 'rate' in traffic && typeof traffic.rate === 'number' ? traffic.rate : 0;
  return { faults: faults.length, nodes, requests: Math.round((perSecond * duration) / 1_000) };
}

/** "3 faults, 12 nodes, 600 requests" */
export function formatTrialSize({ faults, nodes, requests }: TrialSize): string {
  return `${faults} faults, ${nodes} nodes, ${requests} requests`;
}
