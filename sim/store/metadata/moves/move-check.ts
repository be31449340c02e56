import { isForBalance } from '../../../algorithms/cluster-map.ts';
import { exceedsLimit } from '../../../algorithms/codes/domain-limit.ts';
import type { PlannedMove } from '../../../algorithms/rebalancers/rebalancer.ts';
import type { NodeId } from '../../../host.ts';
import type { Leader } from '../leader/leader.ts';
import type { Partition } from '../state/partition.ts';
import type { MetadataState } from '../state/state.ts';
import type { Reservations } from './reservations.ts';
import { type MoveRejection, refused } from './verdict.ts';

/**
 * Why a planned move must not begin; undefined if it may. Plans come from custom algorithms as well, so every condition
 * is checked.
 */
export function refusalOf(leader: Leader, move: PlannedMove, reservations: Reservations): MoveRejection | undefined {
  const { state, usage } = leader;
  const partition = state.partition(move.partition);
  if (partition === undefined) return refused('possible', `partition ${move.partition} does not exist`);
  if (partition.joining.length > 0) return refused('oneAtATime', `partition ${move.partition} is moving already`);
  if (!partition.replicas.includes(move.from))
    return refused('possible', `${move.from} does not own partition ${move.partition}`);
  if (move.cause === 'new-copy' && partition.replicas.length >= state.replication)
    return refused('possible', `partition ${move.partition} has all its copies`);
  if (move.asReader && partition.readers.includes(move.to))
    return refused('possible', `${move.to} serves reads of it already`);
  const to = state.nodes.get(move.to);
  if (to === undefined) return refused('possible', `${move.to} is not known`);
  if (partition.replicas.includes(move.to))
    return refused('possible', `it would lower redundancy: ${move.to} owns partition ${move.partition} already`);
  if (to.membership !== 'joining' && to.membership !== 'active')
    return refused('healthy', `${move.to} is ${to.membership}`);
  if (to.liveness !== 'up') return refused('healthy', `${move.to} is ${to.liveness}`);
  if (to.gray) return refused('healthy', `${move.to} is gray`);
  if (partition.dropping.has(move.to)) return refused('dropped', `${move.to} is still dropping its former copy`);
  if (partition.holdsOtherShard(move.to, move.from))
    return refused('dropped', `${move.to} still holds another shard of it`);
  if (move.asReader && state.code.striped) return refused('possible', 'a shard cannot serve reads alone');
  const incomingBytes = reservations.bytes(move.to) + partition.lackedBytes(move.to);
  const full = usage.whyTooFull(move.to, incomingBytes, move.cause === 'repair');
  if (full !== undefined) return refused('room', full);
  if (isForBalance(move.cause) && !move.asReader) {
    if (barredFrom(leader, partition) === move.to) {
      const agoMs = leader.clock.nowMs() - (partition.movedMs ?? 0);
      return refused('noReturn', `partition ${move.partition} left ${move.to} ${(agoMs / 1_000).toFixed(0)} s ago`);
    }
    const zoneOf = (node: NodeId) => state.nodes.get(node)?.description.zone;
    const zonesNow = new Set(partition.replicas.map(zoneOf)).size;
    const zonesThen = new Set(partition.replicas.map((node) => zoneOf(node === move.from ? move.to : node))).size;
    if (zonesThen < zonesNow)
      return refused('spread', `it would lower redundancy: ${zonesThen} zones instead of ${zonesNow}`);
    const crowded = whyCrowded(leader, partition, move.from, move.to);
    if (crowded !== undefined) return refused('spread', `it would lower redundancy: ${crowded}`);
  }
  return undefined;
}

/** How a move would exceed the limit on shards in a failure domain; undefined if it keeps it. */
export function whyCrowded({ state }: Leader, { replicas }: Partition, from: NodeId, to: NodeId): string | undefined {
  const limit = state.domainLimit();
  const placeOf = (node: NodeId) => state.nodes.get(node)?.description;
  if (limit === undefined || !exceedsLimit(limit, replicas.map(placeOf), placeOf(to), placeOf(from))) return undefined;
  return `${limit.level} ${placeOf(to)?.[limit.level]} gets more than ${limit.maxShards} shards`;
}

/** The node that the partition left for balance, while hysteresis forbids its return. */
export function barredFrom({ clock, settings }: Leader, { balancedFrom, movedMs }: Partition): NodeId | undefined {
  const agoMs = clock.nowMs() - (movedMs ?? Number.NEGATIVE_INFINITY);
  return agoMs < settings.hysteresisMs ? balancedFrom : undefined;
}

/**
 * Whether an owner has space for the blocks of a partition that it lacks or cannot read; `unknown` until its first
 * heartbeat to this leader.
 */
export function roomOn(leader: Leader, number: number, node: NodeId): 'enough' | 'too little' | 'unknown' {
  const { state, usage, unreadable } = leader;
  if (!usage.isKnown(node)) return 'unknown';
  const partition = state.partition(number);
  const neededBytes = partition === undefined ? 0 : partition.lackedBytes(node) + unreadable.bytesOn(partition, node);
  return neededBytes === 0 || usage.whyTooFull(node, neededBytes, true) === undefined ? 'enough' : 'too little';
}

/**
 * Whether the move's target has blocks that the live owners cannot serve, and lacks less than the owner that it
 * relieves. Only owners are read, so the move then ends the outage sooner than a refill would.
 */
export function restoresReads(state: MetadataState, move: Pick<PlannedMove, 'partition' | 'from' | 'to'>): boolean {
  const { from, to } = move;
  const partition = state.partitions[move.partition];
  if (partition === undefined) return false;
  const live = partition.replicas.filter((node) => state.nodes.isUp(node));
  if (live.includes(from) && partition.lackedBytes(from) <= partition.lackedBytes(to)) return false;
  for (const id of partition.blocks.keys()) {
    const serving = live.filter((node) => !partition.lacks(node, id));
    if (serving.length < state.code.dataShards && !partition.lacks(to, id)) return true;
  }
  return false;
}
