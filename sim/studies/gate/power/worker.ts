import { measuredTrialSchema } from '../../../../reports/gate/measurement.ts';
import type { Override } from '../../../experiment/scenario/file/override.ts';
import { loadScenario, resolveVariant } from '../../../experiment/scenario/load.ts';
import { runTrial } from '../../../experiment/trial.ts';

/** One trial of the gate suite for a changed copy of the project. */
export interface CopyTask {
  readonly root: string;
  /** The scenario's file. */
  readonly reference: string;
  readonly overrides: readonly Override[];
  readonly variant: string;
  readonly seed: number;
}

/**
 * The entry point of a worker thread that runs a changed copy of the project. Returns the part of a record that the
 * gate reads.
 */
export default async function measureTrial({ root, reference, overrides, variant, seed }: CopyTask): Promise<unknown> {
  const resolved = resolveVariant(await loadScenario(root, reference, overrides), variant);
  return measuredTrialSchema.parse(await runTrial({ root, variant: resolved, seed, command: '' }));
}
