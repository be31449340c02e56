import type { NodeId } from '../../host.ts';
import type { AlgorithmDefinition, Custom } from '../algorithm.ts';

/**
 * A data node as placement sees it.
 *
 * @example `const node: PlacementNode = { id: 'data-1', weight: 1, zone: 'a', rack: 'r1', host: 'h1' }`
 */
export interface PlacementNode {
  readonly id: NodeId;
  /** The share of the data that it should hold, relative to the others; above 0 and finite. */
  readonly weight: number;
  readonly zone: string;
  readonly rack: string;
  /** Physical host; nodes on one host fail together. */
  readonly host: string;
}

/**
 * The owners of one partition.
 *
 * @example `const owners: ReplicaSet = { nodes: ['data-1', 'data-4', 'data-2'], degraded: 'zone' }`
 */
export interface ReplicaSet {
  /** Distinct nodes in order of preference, as many as asked for. */
  readonly nodes: readonly NodeId[];
  /**
   * The domain that replicas share, because there are too few or because a rule allows it: `zone` if some replicas
   * share a zone, `rack` if some share even a rack, `host` if some share even a host. Undefined if all are in distinct
   * zones.
   */
  readonly degraded?: 'zone' | 'rack' | 'host';
}

/**
 * The state that a placement passes to its successor when the members change, so that little data moves. Plain data,
 * since metadata keeps it in its log. Only the placement itself interprets the rows.
 *
 * @example `const table: PlacementTable = { nodes: ['data-1', 'data-2'], rows: [[0, 1, 1, 0]] }`
 */
export interface PlacementTable {
  /** The members that it was made for, and other nodes that the rows refer to. */
  readonly nodes: readonly NodeId[];
  /** Whole numbers. */
  readonly rows: readonly (readonly number[])[];
}

/**
 * Which nodes hold a partition: a pure function of partition, nodes and options, and of the previous table, if the
 * placement is stateful. So everyone with the same input computes the same owners. Replicas are in distinct zones, then
 * racks, then hosts, as far as there are enough of them, in proportion to weight.
 *
 * @example `const primary = (placement: Placement, partition: number) => placement.replicas(partition, 3).nodes[0]`
 */
export interface Placement {
  /** @throws RangeError if `count` is below 1 or above the number of nodes. */
  replicas(partition: number, count: number): ReplicaSet;
  /** Only in stateful placements: the input of the successor. */
  table?(): PlacementTable;
}

/**
 * The most data that a placement promises to move, as a multiple of the least possible: on average, with replicas in
 * distinct zones.
 *
 * @example `const twiceTheMinimum: Disruption = { disruption: 2 }`
 */
export interface Disruption {
  /**
   * When a node joins or leaves. Infinite if nothing is promised; undefined if data moves only to or from that node.
   */
  readonly disruption?: number;
  /** When a node changes its weight; the same as `disruption` if undefined. */
  readonly weightDisruption?: number;
}

/**
 * A placement as scenarios choose it: its description, its options, and how to build it for a set of nodes.
 *
 * @example `const defaults = <Options>(placement: PlacementDefinition<Options>) => placement.options.parse({})`
 */
export interface PlacementDefinition<Options>
  extends AlgorithmDefinition<Options, readonly PlacementNode[], Placement>,
    Disruption {
  /**
   * @param nodes - At least one, in the order of their ids, each once.
   * @param before - The previous placement's table, if it had one and the same options.
   */
  create(nodes: readonly PlacementNode[], options: Options, before?: PlacementTable): Placement;
  /** Whether these options define how far apart replicas are, so that they may share zones. Never, if absent. */
  setsDomains?(options: Options): boolean;
  /**
   * Only for a table that an option `replicas` sizes: the value of that option after a running store has gone from
   * `first` copies to `copies`. Undefined if it stays.
   *
   * @throws AlgorithmError if the table cannot serve that many copies.
   */
  replicasFor?(options: Options, first: number, copies: number): number | undefined;
}

/**
 * A custom placement. A scenario names it by the path of its file.
 *
 * @example
 * ```ts
 * export const inTurn: CustomPlacement = {
 *   name: 'in-turn',
 *   summary: 'Partition p starts at node p modulo n.',
 *   source: 'an example',
 *   complexity: 'O(replicas)',
 *   weakness: 'Nearly all data moves when a node joins; zones are ignored.',
 *   create: (nodes) => ({
 *     replicas: (partition, count) => ({
 *       nodes: Array.from({ length: count }, (_, i) => nodes[(partition + i) % nodes.length]!.id),
 *       degraded: 'zone',
 *     }),
 *   }),
 * };
 * ```
 */
export type CustomPlacement<Options = unknown> = Custom<PlacementDefinition<Options>>;
