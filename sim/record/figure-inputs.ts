import type { TimeBuckets } from './buckets.ts';
import type { ReducedRedundancyTimes } from './cluster/durability.ts';
import type { WholeRunEvenness } from './cluster/whole-run.ts';
import type { FigureValue } from './figure-value.ts';
import type { ClientHarmFigures } from './harm/client-harm.ts';
import type { LatencyHistogramSeries } from './latency-track.ts';
import type { moveFigures } from './moves/figures.ts';
import type { FaultRecord, RunRecord, StabilityState } from './schema.ts';

/** Everything that the figures are computed from: most of the finished record, and counters that it does not store. */
export interface FigureInputs extends Pick<RunRecord, 'operations' | 'phases' | 'imbalance'> {
  readonly durationMs: number;
  readonly warmupMs: number;
  readonly buckets: TimeBuckets;
  readonly faults: readonly FaultRecord[];
  /** Results of client operations, by bucket. */
  readonly track: LatencyHistogramSeries;
  /** Evenness of the data nodes' load over all buckets together. */
  readonly wholeRun: WholeRunEvenness;
  /** Evenness of the data that the cluster map assigns to the nodes when the traffic ends. */
  readonly ownedPeakToMean: number | null;
  /** The lowest that failure domains allow then, if they force an imbalance. */
  readonly leastImbalance: number | undefined;
  readonly harm: ClientHarmFigures;
  readonly worstP99Ms: number | null;
  readonly moves: ReturnType<typeof moveFigures>;
  readonly refusedMoves: number;
  readonly timeToRepair: FigureValue;
  /** Sum over nodes of the measured time in which each was hot. */
  readonly hotNodeMs: number;
  readonly redundancy: ReducedRedundancyTimes;
  /** The number of metadata leader elections after warm-up. */
  readonly elections: number;
  /**
   * Attempts after warm-up. Each operation counts the client's attempts at its most retried step, and each retry of a
   * gateway counts too.
   */
  readonly attempts: number;
  /** The number of operations that ended after warm-up. */
  readonly endedOperations: number;
  /** Counts of the gets and heads that ended after warm-up: in all, and without a request to metadata. */
  readonly lookups: { readonly reads: number; readonly cached: number };
  readonly runState: StabilityState | null;
}
