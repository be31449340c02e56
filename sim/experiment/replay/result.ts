import type { AttemptOutcome, Backend, LoadFeedback, PickRequest } from '../../algorithms/balancers/balancer.ts';
import type { ServingChange } from '../../algorithms/cluster-map.ts';
import type { PlacementNode, PlacementTable, ReplicaSet } from '../../algorithms/placements/placement.ts';
import type { PlannedMove, RebalanceView, Standstill } from '../../algorithms/rebalancers/rebalancer.ts';
import type { NodeId } from '../../host.ts';
import type { LapPhase } from '../../simulator/queueing/stopwatch.ts';
import type { MoveVerdict } from '../../store/metadata/moves/verdict.ts';
import type { PlacementSalt } from '../cluster/seeded-layout.ts';
import type { Family } from '../schema/scenario-schema.ts';

/** The questions and results of a replay, as plain data that `--json` prints. All times are on the report's clock. */

export type ReplayQuery = ({ readonly atMs: number; readonly family: Family } | { readonly request: 'slowest' }) & {
  /** Whether the trial is played on to its end, for its fingerprint. */
  readonly toEnd: boolean;
};

export type ReplayResult = ({ readonly moment: LastAlgorithmCalls } | { readonly request: SlowestRequest }) & {
  /** The fingerprint of the whole replayed trial; null if the replay stopped before its end. */
  readonly fingerprint: string | null;
};

/** The last call of each algorithm at or before a time; null if there was none. */
export interface LastAlgorithmCalls {
  readonly atMs: number;
  /** The family of algorithms (balancer, placement or rebalancer) that the user asked about. */
  readonly family: Family;
  /** Set if the trial ended before that time: when it ended, and the failure of custom code if that was the cause. */
  readonly end: { readonly atMs: number | null; readonly failure: string | null } | null;
  readonly balancer: PickCall | null;
  readonly placement: PlacementCall | null;
  readonly rebalancer: PlanCall | null;
}

export interface AlgorithmCall {
  readonly algorithm: string;
  readonly options: unknown;
  /** When the call was made; null before time 0. */
  readonly atMs: number | null;
  /** The error message, if the call failed. */
  failure?: string;
}

export interface PlanCall extends AlgorithmCall {
  /** True for a plan that was not carried out, as for `ask-plan`. The verdicts then say what would have happened. */
  readonly isDryRun: boolean;
  readonly view: RebalanceView;
  /**
   * The moves that the rebalancer planned. Each says what the metadata service had done with it by the replayed moment,
   * such as start it, delay it or refuse it.
   */
  moves: readonly (PlannedMove & { verdict: MoveVerdict })[];
  serving: readonly ServingChange[];
  whyNone?: Standstill | undefined;
}

export interface PlacementCall extends AlgorithmCall {
  /** The salt with which the seed has changed this call's node ids and partition numbers. */
  readonly salt: PlacementSalt;
  readonly nodes: readonly PlacementNode[];
  readonly before: PlacementTable | undefined;
  readonly partitions: PlacedPartition[];
}

export interface PlacedPartition extends ReplicaSet {
  readonly partition: number;
  /** The partition's nodes under the previous placement. */
  readonly earlier: readonly NodeId[] | undefined;
}

export interface PickCall extends AlgorithmCall {
  readonly gateway: NodeId;
  readonly request: PickRequest;
  readonly eligible: readonly BackendWithFeedback[];
  /** All backends that the gateway knows, eligible or not. */
  readonly backends: readonly Backend[];
  picked: NodeId | null;
}

/** A backend, with the latest outcome and load feedback that this gateway's balancer received for it. */
export interface BackendWithFeedback extends Backend {
  readonly done:
    | { readonly atMs: number | null; readonly outcome: AttemptOutcome; readonly latencyMs: number }
    | undefined;
  readonly feedback: LoadFeedback | undefined;
}

export interface TimedRequest {
  readonly op: string;
  readonly key: string;
  readonly client: NodeId;
  readonly atMs: number;
  readonly latencyMs: number;
  readonly status: 'ok' | 'failed' | 'unknown';
  readonly error: string;
}

export interface SlowestRequest extends TimedRequest {
  /** How many requests after the warm-up ended; `unanswered` counts those that never did. */
  readonly among: number;
  readonly unanswered: number;
  /** The latency of the slowest successful request. A report's latencies cover only successful requests. */
  readonly slowestOkMs: number | null;
  readonly picks: readonly PickCall[];
  /** The request's critical path, in order. The steps add up to its latency. */
  readonly steps: readonly CriticalPathStep[];
}

export interface CriticalPathStep {
  /** When the step began, measured from the sending of the request. */
  readonly fromMs: number;
  readonly ms: number;
  readonly kind: 'wait' | 'service';
  /** `timer`: a pause that the node chose. `shared`: the node waited for work that this request did not start. */
  readonly phase: Exclude<LapPhase, 'handler'> | 'timer' | 'shared';
  readonly node: NodeId;
  /** The call or disk operation, such as `block.read to data-3`. */
  readonly of: string;
  /** The kind of the call or disk operation, such as `block.read`. */
  readonly work: string;
  /** The error, if a call or disk operation failed at the end of this step. */
  readonly error?: string;
}
