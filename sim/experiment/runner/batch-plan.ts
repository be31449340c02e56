import type { Comparison, Resemblance, RunRecord } from '../../record/schema.ts';
import type { Shard } from '../../record/shard.ts';
import { recordFileName } from '../../record/write.ts';
import { createPulse } from '../custom/call-watch.ts';
import { customParts } from '../custom/parts.ts';
import { type LoadedScenario, resolveVariant } from '../load.ts';
import { isLongRun } from '../real-size.ts';
import { reproductionCommand } from './command.ts';
import { resolvedDigest } from './resolved-digest.ts';
import { createProgressCell } from './trial-progress.ts';
import type { TrialTask } from './worker.ts';

/** One scenario, with the variants and seeds to compare. */
export interface BatchSubject {
  readonly root: string;
  readonly reference: string;
  readonly loaded: LoadedScenario;
  readonly variants: readonly string[];
  readonly seeds: readonly number[];
  /** Kept with the results. */
  readonly warnings?: Comparison['warnings'];
  /** How the simulated cluster compares with the one behind a recorded log; it is kept with the results. */
  readonly resemblance?: Resemblance | undefined;
  /** The proxy's log to which the scenario was fitted. */
  readonly backends?: Comparison['backends'];
  /** The replayed part of a recorded trace, and its load. */
  readonly replay?: Comparison['replay'];
  readonly inspectPort?: TrialTask['inspectPort'];
}

/** How much of the machine the trials may take. */
export interface TaskLimits {
  /** Maximum number of worker threads; one per core by default. */
  readonly jobs?: number;
  /** Wall-clock limit for one call of custom code; 10 s by default. */
  readonly callLimitMs?: number;
}

/** A batch, and where its results go. */
export interface BatchPlan extends BatchSubject, TaskLimits {
  /** Folder that gets a folder named for the scenario. */
  readonly outDir: string;
  /** Folder in which records are kept, so that no trial is run twice; by default all are run. */
  readonly cache?: string;
  /** Only this part of the trials; the others run elsewhere. */
  readonly shard?: Shard;
  /**
   * Makes the batch sequential: gets the results after each round, and names the trials that must have run before it is
   * asked again.
   */
  readonly nextRound?: (comparison: Comparison, records: readonly RunRecord[]) => Round | undefined;
}

/** Each of these variants on each of these seeds. */
export type Round = Pick<BatchSubject, 'variants' | 'seeds'>;

/** Seeds 1 to `count`. */
export function firstSeeds(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i + 1);
}

/** One trial of a batch before it runs. */
export interface PlannedTrial {
  readonly variant: string;
  readonly seed: number;
  /** The name of its record. */
  readonly file: string;
  /** The command that reproduces the trial, for its record. */
  readonly command: string;
  /** Whether custom code is run twice, to check that it is deterministic. */
  readonly runTwice: boolean;
}

/** All trials, seed by seed, so that an interrupted batch can still be compared in pairs. */
export function plannedTrials(subject: BatchSubject, { variants, seeds }: Round = subject): readonly PlannedTrial[] {
  const { reference, loaded } = subject;
  return seeds.flatMap((seed) =>
    variants.map((variant) => ({
      variant,
      seed,
      file: recordFileName(variant, seed, subject.variants),
      command: reproductionCommand(
        'run',
        reference,
        loaded.overrides,
        [variant],
        [seed],
        resolveVariant(loaded, variant).scout?.name,
      ),
      runTwice: seed === seeds[0],
    })),
  );
}

let batches = 0;

/** A new number, by which a thread knows that it must load the scenario again. */
export function nextBatchId(): number {
  return ++batches;
}

/** A trial as a worker thread gets it. */
export function taskOf(
  { root, loaded, inspectPort }: BatchSubject,
  trial: PlannedTrial,
  place: Pick<TrialTask, 'batchId' | 'folder'>,
): TrialTask {
  const variant = resolveVariant(loaded, trial.variant);
  return {
    ...trial,
    ...place,
    root,
    reference: loaded.file,
    overrides: loaded.overrides,
    sharesWork: isLongRun(variant.scenario),
    runsCustomCode: customParts(variant.scenario).length > 0,
    ...(variant.defect === undefined ? {} : { defect: variant.defect }),
    resolved: resolvedDigest(variant),
    inspectPort,
    pulse: createPulse(),
    progress: createProgressCell(),
  };
}
