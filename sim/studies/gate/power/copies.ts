import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Measurement, measuredTrialSchema, measurementOf } from '../../../../reports/gate/measurement.ts';
import { writeAtomically } from '../../../base/files.ts';
import { WorkerPool } from '../../../experiment/runner/worker-pool.ts';
import { resolveVariant } from '../../../experiment/scenario/load.ts';
import { mutantProgram } from '../../../mutants/mutate.ts';
import type { ComparisonPlan } from '../../compare/plan.ts';
import type { Change } from './changes.ts';
import type { CopyTask } from './worker.ts';

/** Scenarios to measure in one copy of the project, with an optional change. */
export interface CopyOrder {
  readonly change: Change | undefined;
  readonly plans: readonly ComparisonPlan[];
}

export interface CopyOptions {
  /** The number of copies that are measured at the same time. */
  readonly jobs: number;
  /** Called after each scenario, with the number of its trials that came from the cache. */
  readonly onMeasured: (what: string, cached: number) => void;
}

/** The trial cache, which lets an interrupted run resume. */
const FOLDER = 'reports/out/gate-power';

/**
 * Measures scenarios in copies of the project, several at a time. Each copy gets one thread, because a second thread
 * would compile all the code again, which takes as long as dozens of trials. Trials that an identical copy has run come
 * from the cache.
 *
 * @throws Error if a change does not match the code, or a trial fails.
 */
export async function measureCopies(
  root: string,
  orders: readonly CopyOrder[],
  { jobs, onMeasured }: CopyOptions,
): Promise<readonly (readonly Measurement[])[]> {
  const measured: (readonly Measurement[])[] = [];
  const failed = new AbortController();
  const queue = orders.entries();
  const work = async () => {
    for (const [i, order] of queue) measured[i] = await measureCopy(root, order, onMeasured, failed.signal);
  };
  try {
    await Promise.all(Array.from({ length: jobs }, work));
  } catch (error) {
    failed.abort(error);
    throw error;
  }
  return measured;
}

async function measureCopy(
  root: string,
  { change, plans }: CopyOrder,
  onMeasured: CopyOptions['onMeasured'],
  stop: AbortSignal,
): Promise<readonly Measurement[]> {
  const copy = await mutantProgram(root, change, 'sim/studies/gate/power/worker.ts');
  const code = await readFile(copy.script);
  const thread = new WorkerPool<CopyTask, unknown>(copy.script, 1);
  stop.addEventListener('abort', () => thread.destroy());
  const measurements: Measurement[] = [];
  try {
    for (const { reference, loaded, variants, seeds } of plans) {
      stop.throwIfAborted();
      let cached = 0;
      const trials = seeds.flatMap((seed) =>
        variants.map(async (variant) => {
          const { digest } = resolveVariant(loaded, variant);
          const name = createHash('sha256').update(code).update(`${process.version} ${digest} ${variant} ${seed}`);
          const file = join(root, FOLDER, `${name.digest('hex').slice(0, 24)}.json`);
          const known = await readFile(file, 'utf8').catch(() => undefined);
          if (known !== undefined) {
            cached++;
            return measuredTrialSchema.parse(JSON.parse(known));
          }
          const task = { root, reference, overrides: loaded.overrides, variant, seed };
          const trial = measuredTrialSchema.parse(await thread.run(task));
          await writeAtomically(file, JSON.stringify(trial));
          return trial;
        }),
      );
      measurements.push(measurementOf(await Promise.all(trials), Object.keys(loaded.scenario.gate)));
      onMeasured(`${loaded.scenario.name}, ${change?.description ?? 'the code as it is'}`, cached);
    }
  } finally {
    await thread.destroy();
    await copy.remove();
  }
  return measurements;
}
