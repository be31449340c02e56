import type { NodeId } from '../../host.ts';
import type { AlgorithmDefinition, Custom } from '../algorithm.ts';
import type { Membership, MoveCause, ServingChange, Traffic } from '../cluster-map.ts';
import type { DomainLimit } from '../codes/domain-limit.ts';

/**
 * A data node as a rebalancer sees it.
 *
 * @example `const fill = (node: RebalanceNode) => node.usedBytes / node.weight`
 */
export interface RebalanceNode {
  readonly id: NodeId;
  readonly zone: string;
  readonly rack: string;
  readonly host: string;
  /** The share of the data that it should hold, relative to the others; above 0. */
  readonly weight: number;
  readonly membership: Membership;
  /** Whether it may get replicas: it is up, not draining and not too full. */
  readonly accepts: boolean;
  /**
   * The node's used bytes at its last heartbeat. The value lags behind the map: a replica that moved away counts until
   * it is dropped.
   */
  readonly usedBytes: number;
  readonly capacityBytes: number;
  /**
   * The share of the last few seconds for which its processor or its disk was busy, whichever is more: 0 to 1. A
   * saturated node completes few requests, so by `traffic` alone it looks cool. Absent for a node that has just started
   * or is down, in long runs, and on real processes.
   */
  readonly busyShare?: number | undefined;
}

/**
 * A partition as a rebalancer sees it.
 *
 * @example
 * ```ts
 * const misplaced = ({ replicas, target }: RebalancePartition) => replicas.filter((id) => !target.includes(id));
 * ```
 */
export interface RebalancePartition {
  readonly number: number;
  /** The nodes that hold the partition. Some balancers prefer the first one for reads. */
  readonly replicas: readonly NodeId[];
  /** Nodes that are being filled. A partition with such nodes cannot be moved. */
  readonly joining: readonly NodeId[];
  /** The replica that a joining node will replace; undefined if there is none. */
  readonly leaving?: NodeId | undefined;
  /** The owners that the placement computes with the current members; empty if there are too few. */
  readonly target: readonly NodeId[];
  /** Declared size of its committed blocks. */
  readonly bytes: number;
  /** When a replica or the preferred replica last changed; -Infinity if never. */
  readonly movedMs: number;
  /**
   * The node that it last left for balance, while it must not return there for balance; undefined if it may go
   * anywhere.
   */
  readonly barredFrom?: NodeId | undefined;
  /** Copies beyond the replicas, which only serve reads; absent if there are none. */
  readonly readers?: readonly NodeId[] | undefined;
  /** The traffic of each of `replicas`, then of each of `readers`; absent if all are idle. */
  readonly traffic?: readonly Traffic[] | undefined;
}

/**
 * The cluster at one moment.
 *
 * @example `const targets = (view: RebalanceView) => view.nodes.filter((node) => node.accepts)`
 */
export interface RebalanceView {
  /** On the clock of `movedMs`. */
  readonly nowMs: number;
  /** The time as the report and `run --at` count it, for debugging. Undefined before 0 s and in a real cluster. */
  readonly reportMs?: number | undefined;
  readonly replication: number;
  /** Under an erasure code: a move for balance is refused if it takes a failure domain beyond this many shards. */
  readonly domainLimit?: DomainLimit | undefined;
  /** The data nodes, sorted by id. Nodes that have left or were replaced are not listed. */
  readonly nodes: readonly RebalanceNode[];
  readonly partitions: readonly RebalancePartition[];
}

/**
 * The move of one replica.
 *
 * @example
 * ```ts
 * const move: PlannedMove = { partition: 7, from: 'data-1', to: 'data-4', cause: 'load', why: 'data-1 is fullest' };
 * ```
 */
export interface PlannedMove {
  readonly partition: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cause: MoveCause;
  /** On the clock of the view: the earliest time for this move, since the partition has moved recently. */
  readonly notBeforeMs?: number | undefined;
  /**
   * `to` is to serve reads beside the replicas, and `from` keeps its copy.
   */
  readonly asReader?: true | undefined;
  /** The reason, shown in the decision trace. */
  readonly why: string;
}

/**
 * Explains an empty plan: the rule behind it, and a finding for each node.
 *
 * @example
 * ```ts
 * const even: Standstill = { rule: 'all nodes are within 5 %', nodes: [{ node: 'data-1', why: '3 % over' }] };
 * ```
 */
export interface Standstill {
  /** One sentence, without a full stop. */
  readonly rule: string;
  readonly nodes: readonly { readonly node: NodeId; readonly why: string }[];
}

/**
 * Plans which partitions should move. It is asked repeatedly while the membership does not change. Its moves are
 * checked and started in the given order, as far as the limits on open transfers allow. So a plan lists everything that
 * is left to do, the most urgent first, with at most one move for each partition, and may be empty. It is a pure
 * function of the view, without state or random draws.
 *
 * @example `const idle: Rebalancer = { plan: () => [] }`
 */
export interface Rebalancer {
  plan(view: RebalanceView): readonly PlannedMove[];
  /**
   * Changes in which nodes serve reads, as far as they copy nothing. Asked together with `plan`, for the same view. All
   * changes take effect at once, except for partitions that are moving. Absent if the algorithm does not care.
   */
  serve?(view: RebalanceView): readonly ServingChange[];
  /**
   * Why `plan` names no move for this view, for people. Asked only then. If it is absent or returns nothing, the report
   * says how uneven the nodes are.
   */
  whyNone?(view: RebalanceView): Standstill | undefined;
  /**
   * True if it changes nothing while the `replicas` of every partition equal its `target`. It is then asked less often.
   */
  readonly restsAtTarget?: boolean;
}

/**
 * A rebalancer as scenarios choose it: its description, its options, and how to build it.
 *
 * @example `const defaults = <Options>(rebalancer: RebalancerDefinition<Options>) => rebalancer.options.parse({})`
 */
export type RebalancerDefinition<Options> = AlgorithmDefinition<Options, undefined, Rebalancer>;

/**
 * A custom rebalancer. A scenario names it by the path of its file.
 *
 * @example
 * ```ts
 * export const patient: CustomRebalancer = {
 *   name: 'patient',
 *   summary: 'Moves nothing for balance.',
 *   source: 'an example',
 *   complexity: 'O(1)',
 *   weakness: 'New nodes stay empty.',
 *   create: () => ({ plan: () => [], whyNone: () => ({ rule: 'this rebalancer never moves data', nodes: [] }) }),
 * };
 * ```
 */
export type CustomRebalancer<Options = unknown> = Custom<RebalancerDefinition<Options>>;
