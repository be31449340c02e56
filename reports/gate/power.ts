import type { Measurement } from './measurement.ts';
import type { Builds } from './power-draw.ts';
import { drawnRates, type FigurePlace, type Rate, type SeedRates, seenRate } from './power-rates.ts';
import { judgeChanged, type WholeRuns, wholeRuns } from './power-runs.ts';
import type { JudgedFigure } from './result.ts';

/** A real regression that was planted, and the scenario as it measured with it. */
export interface Planted extends Omit<FigurePlace, 'label' | 'scenario'> {
  readonly description: string;
  readonly changed: Measurement;
}

export interface PlantedPower {
  readonly description: string;
  /** Its figure, as one gate run with all seeds judges it: the size of the regression, and whether it fails. */
  readonly judged: JudgedFigure;
  /** How often drawn runs see it, with each share of the seeds. */
  readonly seen: readonly Rate[];
}

/** The gate's false alarm rate and detection rate. */
export interface GatePower {
  readonly wholeRuns: WholeRuns;
  readonly drawn: readonly SeedRates[];
  readonly planted: readonly PlantedPower[];
}

/**
 * Measures a gate by what its suite measured under harmless changes and under real ones.
 *
 * @param suite every scenario, measured without a change and with each harmless change
 * @param shares of each scenario's seeds: with how many of them would the gate do?
 * @param runs how many gate runs are drawn for each share
 */
export function powerOf(
  suite: readonly Builds[],
  planted: readonly Planted[],
  shares: readonly number[],
  runs: number,
): GatePower {
  return {
    wholeRuns: wholeRuns(suite),
    drawn: shares.map((share) => drawnRates(suite, share, runs)),
    planted: planted.map(({ description, changed, ...place }) => ({
      description,
      judged: judgeChanged(changed, suite, { scenario: changed.scenario, ...place }),
      seen: shares.map((share) => seenRate(changed, suite, place, share, runs)),
    })),
  };
}
