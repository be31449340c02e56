import type { AttemptOutcome, Backend, LoadFeedback, PickRequest } from '../../algorithms/balancers/balancer.ts';
import type { ServingChange } from '../../algorithms/cluster-map.ts';
import type { PlacementNode, PlacementTable, ReplicaSet } from '../../algorithms/placements/placement.ts';
import type { PlannedMove, RebalanceView, Standstill } from '../../algorithms/rebalancers/rebalancer.ts';
import type { NodeId } from '../../host.ts';
import type { Phase } from '../../simulator/queueing/stopwatch.ts';
import type { Verdict } from '../../store/metadata/moves/verdict.ts';
import type { Salt } from '../cluster/seeded-layout.ts';
import type { Family } from '../scenario.ts';

/** What a replay is asked, and what it finds: plain data, as `--json` prints it. All times are the report's. */

export type Question = ({ readonly atMs: number; readonly family: Family } | { readonly request: 'slowest' }) & {
  /** Whether the trial is played on to its end, for its fingerprint. */
  readonly toEnd: boolean;
};

export type Findings = ({ readonly moment: Moment } | { readonly request: SlowestRequest }) & {
  /** Of the whole trial while it was watched; null if it did not reach its end. */
  readonly fingerprint: string | null;
};

/** The last call of each algorithm at or before a time; null if there was none. */
export interface Moment {
  readonly atMs: number;
  /** The algorithm that was asked about. */
  readonly family: Family;
  /** Where the trial did not get that far: when it ended, and the failure of custom code if that ended it. */
  readonly end: { readonly atMs: number | null; readonly failure: string | null } | null;
  readonly balancer: PickCall | null;
  readonly placement: PlacementCall | null;
  readonly rebalancer: PlanCall | null;
}

export interface Call {
  readonly algorithm: string;
  readonly options: unknown;
  /** Null before time 0. */
  readonly atMs: number | null;
  /** Why the call has no answer. */
  failure?: string;
}

export interface PlanCall extends Call {
  /** Such as for `ask-plan`: the verdicts say what would have happened. */
  readonly isDryRun: boolean;
  readonly view: RebalanceView;
  /** Each with the latest verdict up to the moment. */
  moves: readonly (PlannedMove & { verdict: Verdict })[];
  serving: readonly ServingChange[];
  whyNone?: Standstill | undefined;
}

export interface PlacementCall extends Call {
  /** How the seed has changed the ids and partition numbers below. */
  readonly salt: Salt;
  readonly nodes: readonly PlacementNode[];
  readonly before: PlacementTable | undefined;
  readonly partitions: PlacedPartition[];
}

export interface PlacedPartition extends ReplicaSet {
  readonly partition: number;
  /** The answer of the placement before this one. */
  readonly earlier: readonly NodeId[] | undefined;
}

export interface PickCall extends Call {
  readonly gateway: NodeId;
  readonly request: PickRequest;
  readonly eligible: readonly KnownBackend[];
  /** The whole table. */
  readonly backends: readonly Backend[];
  picked: NodeId | null;
}

/** A backend, with the latest that this gateway's balancer was told of it. */
export interface KnownBackend extends Backend {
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
  /** Requests after the warm-up that ended, and that never did. */
  readonly among: number;
  readonly unanswered: number;
  /** The latencies of a report are of successful requests only. */
  readonly slowestOkMs: number | null;
  readonly picks: readonly PickCall[];
  /** What it waited for, one after the other. They add up to its latency. */
  readonly steps: readonly Step[];
}

export interface Step {
  /** After the request was sent. */
  readonly fromMs: number;
  readonly ms: number;
  readonly kind: 'wait' | 'service';
  /** `timer`: a pause that the node chose. `shared`: the node waited for work that this request did not start. */
  readonly phase: Exclude<Phase, 'handler'> | 'timer' | 'shared';
  readonly node: NodeId;
  /** The call or disk operation, such as `block.read to data-3`. */
  readonly of: string;
  /** The kind of that request or disk operation, such as `block.read`. */
  readonly work: string;
  /** If a call or disk operation failed at the end of this step: how. */
  readonly error?: string;
}
