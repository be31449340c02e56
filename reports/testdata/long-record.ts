import { longRun } from '../../sim/experiment/long-run/testdata/runs.ts';
import { FIGURES, type LongRunRecord, type RunRecord } from '../../sim/record/schema.ts';
import { syntheticRecord } from './synthetic.ts';

/** A real long run in a made-up window. */
export async function longRecord(
  scenario: string,
  variant: string,
  seed: number,
  settings = {},
): Promise<RunRecord & { longRun: LongRunRecord }> {
  const run = await longRun(scenario, settings);
  const figures = Object.fromEntries(
    (
      ['bytesMoved', 'timeToBalanceMs', 'balanceLongestStepMs', 'balanceCopyingMs', 'timeToFullRedundancyMs'] as const
    ).map((name) => [name, { label: name, unit: FIGURES[name].unit, better: 'lower', ...run[name] }] as const),
  );
  return { ...syntheticRecord(variant, seed, { buckets: 2, calm: true }), figures, longRun: run };
}
