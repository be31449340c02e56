import type { Fullness, Liveness, Membership, MoveCause, ServingChange } from '../../../algorithms/cluster-map.ts';
import type { PlacementNode, PlacementTable } from '../../../algorithms/placements/placement.ts';
import type { NodeId } from '../../../host.ts';
import type { HistoryMark } from '../../messages/history-mark.ts';
import type { PauseScope } from '../../messages/metadata.ts';
import type { NodeDescription } from '../../messages/node.ts';
import type { Attributes, BlockAt, BlockRef, BlockSpan, Composition, Condition, Stripe } from '../../model.ts';

export interface PartitionCopy {
  readonly partition: number;
  readonly node: NodeId;
}

/** The move of a replica. `from` stays an owner until `to` has all its blocks. */
export interface Move {
  readonly transferId: number;
  readonly partition: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly cause: MoveCause;
  readonly why: string;
  /** `to` will only serve reads beside the replicas: `from` stays an owner. */
  readonly asReader?: true | undefined;
}

/** How an open move ends. */
export interface MoveEnd {
  readonly transferId: number;
  readonly outcome: 'done' | 'cancelled' | 'failed';
  readonly why: string;
  /** Blocks that the target takes over without, because no live holder could read them. */
  readonly unreadable?: readonly string[] | undefined;
  /** Totals of the copy, for the record. */
  readonly blocks: number;
  readonly bytes: number;
}

/** The inputs of the stateful placement that last chose owners. Every leader rebuilds the same placement from them. */
export interface PlacementOrigin {
  readonly nodes: readonly PlacementNode[];
  /** The previous placement's table; absent for the first. */
  readonly before?: PlacementTable | undefined;
  /** Replaces the placement's option of this name, once its table has followed a change of N. */
  readonly replicas?: number | undefined;
}

/** The owners that a partition keeps after N was lowered. The others become former owners. */
export interface Trim {
  readonly partition: number;
  readonly keep: readonly NodeId[];
}

/** An object of a bulk load. Rows take a third of the log that commits would. */
export type ObjectRow = readonly [key: string, blocks: readonly BlockRow[]];
export type BlockRow = readonly [
  id: string,
  partition: number,
  sizeBytes: number,
  checksum: number,
  acked: readonly NodeId[],
  stripe?: Stripe,
];

/** A member of the group, and the version of the log that it understands. */
export type MemberVersion = readonly [member: NodeId, version: number];

interface At {
  /** Cluster time of the leader when it proposed: see `ClusterClock`. */
  readonly atMs: number;
  /** On the first commands of a leader: see `HistoryMark`. */
  readonly reign?: string;
  /** The version that a member needs to apply this command, unless that is the first: see `LOG_VERSION`. */
  readonly logVersion?: number;
  /** Set when a member's version has changed. No command's result depends on it, so older members may ignore it. */
  readonly memberVersions?: readonly MemberVersion[];
}

/** Everything that can change the metadata: the content of the log. Plain data that survives JSON unchanged. */
export type Command = At &
  (
    | {
        readonly kind: 'object.commit';
        readonly key: string;
        readonly sizeBytes: number;
        readonly blocks: readonly BlockRef[];
        readonly acked: readonly (readonly NodeId[])[];
        readonly condition: Condition;
        readonly token: string;
        readonly attributes?: Attributes | undefined;
        readonly replaces?: BlockSpan | undefined;
      }
    | {
        readonly kind: 'object.copy';
        readonly key: string;
        readonly from: string;
        readonly condition: Condition;
        readonly token: string;
      }
    | ({
        readonly kind: 'object.compose';
        readonly key: string;
        readonly condition: Condition;
        readonly token: string;
      } & Composition)
    | { readonly kind: 'object.delete'; readonly key: string; readonly condition: Condition; readonly token: string }
    /** Commits new keys, which all get the same generation. It needs no tokens, since it overwrites nothing. */
    | { readonly kind: 'objects.load'; readonly objects: readonly ObjectRow[] }
    /** Late acknowledgements of writes. */
    | { readonly kind: 'blocks.confirm'; readonly confirmed: readonly (BlockAt & { readonly node: NodeId })[] }
    /** A node's report on its blocks: verified copies, corrupt ones, dropped partitions. */
    | {
        readonly kind: 'node.report';
        readonly node: NodeId;
        readonly held: readonly BlockAt[];
        readonly lacking: readonly BlockAt[];
        readonly dropped: readonly number[];
      }
    | { readonly kind: 'blocks.lost'; readonly blocks: readonly BlockAt[] }
    /** Deleted on every holder. */
    | { readonly kind: 'garbage.collected'; readonly blocks: readonly BlockAt[] }
    /**
     * Data that nodes should not hold: unreferenced blocks older than any upload, and copies of partitions that they do
     * not own.
     */
    | {
        readonly kind: 'orphans.condemn';
        readonly blocks: readonly BlockAt[];
        readonly strays: readonly PartitionCopy[];
      }
    | {
        readonly kind: 'planning.pause';
        readonly what: PauseScope;
        readonly paused: boolean;
        readonly epoch: number | 'any';
      }
    /**
     * `knownDisk` is the node's disk as the leader knew it, '' for none. The command is refused if another registration
     * has changed that.
     */
    | {
        readonly kind: 'node.register';
        readonly node: NodeDescription;
        readonly knownDisk: string;
        readonly liveness: Liveness;
        readonly served?: HistoryMark | undefined;
        /** An incarnation whose lease has run out. A lower one may follow it: a restored folder counts from before. */
        readonly expired?: number | undefined;
      }
    /** Goes on from this state, whatever data nodes have served beyond it. */
    | { readonly kind: 'loss.accept'; readonly epoch: number | 'any' }
    /** A node that is no holder has these blocks, since a move to it was forgotten. It becomes a former owner. */
    | ({ readonly kind: 'copy.adopt'; readonly position: number; readonly held: readonly string[] } & PartitionCopy)
    | { readonly kind: 'nodes.liveness'; readonly changes: readonly LivenessChange[] }
    | { readonly kind: 'nodes.condition'; readonly changes: readonly ConditionChange[] }
    | {
        readonly kind: 'node.membership';
        readonly node: NodeId;
        readonly membership: Membership;
        readonly why: string;
        readonly epoch: number | 'any';
      }
    | { readonly kind: 'node.weight'; readonly node: NodeId; readonly weight: number; readonly epoch: number | 'any' }
    /** Changes N and W. No partition's owners change by it: the planner adds and trims them afterwards. */
    | {
        readonly kind: 'replication.set';
        readonly replication: number;
        readonly writeQuorum: number;
        readonly epoch: number | 'any';
      }
    /** A node that is down is given up for now: placement no longer counts on it. */
    | { readonly kind: 'node.replace'; readonly node: NodeId }
    /** Replaces the configuration, if that still has `version`. */
    | { readonly kind: 'config.set'; readonly text: string; readonly version: number }
    /** Names the cluster, unless it has a name. */
    | { readonly kind: 'cluster.found'; readonly cluster: string }
    | {
        readonly kind: 'map.create';
        readonly owners: readonly (readonly NodeId[])[];
        readonly placedBy?: PlacementOrigin | undefined;
      }
    /** All that one round of planning changes, so that it makes one epoch. */
    | {
        readonly kind: 'moves.change';
        readonly begin: readonly Move[];
        readonly end: readonly MoveEnd[];
        /** Former owners that may now be ordered to drop their copy. */
        readonly drop: readonly PartitionCopy[];
        /** Set only for a stateful placement, with the first moves after a change of members. */
        readonly placedBy?: PlacementOrigin | undefined;
        readonly serving?: readonly ServingChange[] | undefined;
        readonly trim?: readonly Trim[] | undefined;
      }
  );

export type CommandOf<Kind extends Command['kind']> = Extract<Command, { readonly kind: Kind }>;

/** A finding of the failure detector; ignored if the node has registered again since. */
export interface LivenessChange {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly liveness: Liveness;
  readonly why: string;
  /** For a node that is down: its recent failures, including this one. */
  readonly falls?: number | undefined;
}

/** A change of gray state or fullness; ignored if the node has registered again since. */
export type ConditionChange = {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly why: string;
} & ({ readonly about: 'gray'; readonly gray: boolean } | { readonly about: 'fullness'; readonly fullness: Fullness });

/** The result of a command. Results of object commands go to clients unchanged. */
export type CommandResult =
  | { readonly kind: 'object.committed'; readonly generation: number }
  | { readonly kind: 'object.deleted'; readonly generation: number; readonly existed: boolean }
  | { readonly kind: 'object.precondition-failed'; readonly generation: number }
  | { readonly kind: 'object.missing'; readonly key: string }
  | { readonly kind: 'object.conflict'; readonly detail: string }
  | { readonly kind: 'done' }
  | { readonly kind: 'loaded'; readonly generation: number; readonly refusedKeys: readonly string[] }
  /** The blocks among those of the command that are condemned now; the others were committed meanwhile. */
  | { readonly kind: 'condemned'; readonly blocks: readonly BlockAt[] }
  /** The moves among those of the command that began and ended; the others no longer fitted. */
  | { readonly kind: 'moves'; readonly begun: readonly Move[]; readonly ended: readonly MoveEnd[] }
  | { readonly kind: 'refused'; readonly detail: string };

export const done: CommandResult = { kind: 'done' };

export function refused(detail: string): CommandResult {
  return { kind: 'refused', detail };
}
