import type { NodeId } from '../../host.ts';

/** Gauges and counters of a node. Integrals and counts run from the node's first start, across restarts. */
export interface NodeGauges {
  readonly state: 'up' | 'down' | 'paused';
  readonly cores: number;
  /** Integral over time of the number of busy cores. */
  readonly cpuBusyMs: number;
  /** Number of operations that the disk serves at once. */
  readonly diskParallelism: number;
  /** Integral over time of the number of busy disk slots. */
  readonly diskBusyMs: number;
  /** Time in which the disk's channel transferred: its slots share it, so few of them can fill it. */
  readonly diskChannelMs: number;
  /** Integral over time of the tasks that wait for a core or run on one. */
  readonly cpuQueueMs: number;
  /** Maximum of that number since this node was last read. */
  readonly cpuQueueMax: number;
  /** The same of the operations of the disk. */
  readonly diskQueueMs: number;
  readonly diskQueueMax: number;
  /** On the wire, headers and control data included. */
  readonly bytesIn: number;
  readonly bytesOut: number;
  readonly usedBytes: number;
  /** Tasks that its CPU has completed, including heartbeats and replies. */
  readonly workDone: number;
}

/** Where the recorder reads the nodes' gauges; an adapter of the simulator implements it. */
export interface GaugeSource {
  /**
   * Called once a node and bucket, at the bucket's end: returns a new object each time. Each call resets the maxima.
   */
  read(node: NodeId): NodeGauges;
  /** Declared bytes on the node's disk; reading it changes nothing. */
  storedBytes(node: NodeId): number;
  /** Bytes of the current object versions in one replica of a partition. Unknown for real processes. */
  partitionBytes?(partition: number): number;
  /** Whether the leader has moves planned, or is yet to plan for a change; undefined without a leader. */
  isRebalancing?(): boolean | undefined;
}
