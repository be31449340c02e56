import type { Fullness, Liveness, MapNode, Membership } from '../../../algorithms/cluster-map.ts';
import { sharedDomains } from '../../../algorithms/placements/shared/nearness.ts';
import { byName } from '../../../base/names.ts';
import type { NodeId } from '../../../host.ts';
import type { NodeDescription } from '../../messages/node.ts';

/** The reason for a state, and its start in cluster time. */
export interface Reason {
  readonly why: string;
  readonly sinceMs: number;
}

export type NodeAspect = 'liveness' | 'membership' | 'gray' | 'fullness';

/** The replicated state of a data node. */
export interface RegisteredNode {
  readonly description: NodeDescription;
  readonly weight: number;
  readonly liveness: Liveness;
  readonly membership: Membership;
  /** Cluster time at which it went down; 0 unless it is down. */
  readonly downSinceMs: number;
  /** Given up for now: its replicas are being rebuilt elsewhere. */
  readonly replaced: boolean;
  readonly gray: boolean;
  readonly fullness: Fullness;
  /** The count of its recent failures, and the time of the last. Both survive its return. */
  readonly falls: number;
  readonly fellMs: number;
  /** When it last registered. */
  readonly registeredMs: number;
  readonly because: Readonly<Record<NodeAspect, Reason>>;
}

/** A node that has just registered for the first time. */
export function newNodeRecord(description: NodeDescription, liveness: Liveness, nowMs: number): RegisteredNode {
  const registered: Reason = { why: 'registered', sinceMs: nowMs };
  const inspected: Reason = { why: '', sinceMs: nowMs };
  return {
    description,
    weight: description.weight,
    liveness,
    membership: 'joining',
    downSinceMs: 0,
    replaced: false,
    gray: false,
    fullness: 'ok',
    falls: 0,
    fellMs: 0,
    registeredMs: nowMs,
    because: { liveness: registered, membership: registered, gray: inspected, fullness: inspected },
  };
}

/** The record with another reason for one aspect. */
export function because(
  record: RegisteredNode,
  aspect: NodeAspect,
  why: string,
  sinceMs: number,
): RegisteredNode['because'] {
  return { ...record.because, [aspect]: { why, sinceMs } };
}

/** The data nodes by id, always visited in the order of ids. */
export class NodeTable {
  readonly #byId = new Map<NodeId, RegisteredNode>();
  /** The records in the order of their ids. */
  readonly #inOrder: RegisteredNode[] = [];
  /** Undefined after a change. Each round of planning reads it several times. */
  #sorted: readonly RegisteredNode[] | undefined;

  get size(): number {
    return this.#byId.size;
  }

  get(id: NodeId): RegisteredNode | undefined {
    return this.#byId.get(id);
  }

  put(record: RegisteredNode): void {
    const { id } = record.description;
    const known = this.#byId.get(id);
    if (known !== undefined) this.#inOrder[this.#inOrder.indexOf(known)] = record;
    else {
      const before = this.#inOrder.findLastIndex(({ description }) => byName(description.id, id) < 0);
      this.#inOrder.splice(before + 1, 0, record);
    }
    this.#byId.set(id, record);
    this.#sorted = undefined;
  }

  all(): readonly RegisteredNode[] {
    this.#sorted ??= this.#inOrder.slice();
    return this.#sorted;
  }

  isUp(id: NodeId): boolean {
    return this.#byId.get(id)?.liveness === 'up';
  }

  /** Whether the node's former copies may be dropped now. Nothing waits for a node that has left to come up again. */
  canGiveUpCopies(id: NodeId): boolean {
    const record = this.#byId.get(id);
    return record?.liveness === 'up' || record?.membership === 'left';
  }

  /** How many failure domains a node shares with the nearest of the others. It is 0 in another zone. */
  sharedDomains(id: NodeId, others: readonly NodeId[]): number {
    const placeOf = (node: NodeId) => this.#byId.get(node)?.description;
    return sharedDomains(placeOf(id), others.map(placeOf));
  }

  toMap(): MapNode[] {
    return this.all().map((record) => {
      const { id, zone, rack, host } = record.description;
      const { weight, liveness, membership, gray, fullness } = record;
      return { id, zone, rack, host, weight, liveness, membership, gray, fullness };
    });
  }
}

/** Whether placement may count on the node: it belongs, is not on its way out, and was not given up. */
export function isMember(record: RegisteredNode): boolean {
  return (record.membership === 'joining' || record.membership === 'active') && !record.replaced;
}
