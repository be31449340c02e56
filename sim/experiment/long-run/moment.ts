import type { NodeId } from '../../host.ts';

/** A cluster at one moment of its repair or rebalancing. */
export interface Moment {
  /** By partition; under an erasure code, in the order of the shards. */
  readonly owners: readonly (readonly NodeId[])[];
  /** Data nodes that do not run, standby nodes included. */
  readonly down: readonly NodeId[];
  /** At most one move for each partition. */
  readonly transfers: readonly {
    readonly partition: number;
    /** The owner that is relieved; undefined if `to` is an owner whose empty disk is refilled. */
    readonly from: NodeId | undefined;
    readonly to: NodeId;
    /** The rate to expect. */
    readonly bytesPerS: number;
  }[];
}
