import { SAME_HOST } from '../../../algorithms/placements/shared/nearness.ts';
import { minBy } from '../../../algorithms/rebalancers/shared/layout.ts';
import type { NodeId } from '../../../host.ts';
import type { Leader } from '../leader/leader.ts';
import { mayKeep } from '../state/apply-copies.ts';
import { isMember, type RegisteredNode } from '../state/node-table.ts';
import type { Partition } from '../state/partition.ts';
import { refusalOf } from './move-check.ts';
import type { PlacementTargets } from './placement-targets.ts';
import type { Reservations } from './reservations.ts';
import type { TransferControl } from './transfer-control.ts';
import { MOVE_RULES, type MoveRejection, refused } from './verdict.ts';

/** What the choice of a receiver must count beside the nodes' usage. */
export interface Claims {
  readonly reservations: Reservations;
  /** The bytes of new copies that wait for their turn on a node. */
  queuedBytes(node: NodeId): number;
}

const DOMAINS: readonly ((record: RegisteredNode) => string)[] = [
  ({ description: { zone } }) => zone,
  ({ description: { zone, rack } }) => `${zone}/${rack}`,
  ({ description: { zone, rack, host } }) => `${zone}/${rack}/${host}`,
];

/** By the number of shared domains that is allowed. */
const WHERE = [' in another zone', ' in another rack', ' on another host', ''];

/** Chooses the owners that a partition gains or keeps after N has changed. */
export class OwnerChoice {
  readonly #leader: Leader;
  readonly #control: TransferControl;
  readonly #targets: PlacementTargets;
  #domains: { readonly nodes: object; readonly byLevel: readonly ReadonlySet<string>[] } | undefined;
  /** For one round: the healthy members that have room for so many bytes. Larger copies need look no further. */
  #withRoom: { readonly claims: Claims; readonly bytes: number; readonly nodes: readonly RegisteredNode[] } | undefined;

  constructor(leader: Leader, control: TransferControl, targets: PlacementTargets) {
    this.#leader = leader;
    this.#control = control;
    this.#targets = targets;
  }

  /** The owners that are up and complete. */
  sources(partition: Partition): NodeId[] {
    const { state, clock } = this.#leader;
    return partition.replicas.filter((node) => mayKeep(state, partition, node, clock.nowMs()));
  }

  /**
   * Up to N owners that are up, complete and readable: those that the placement names, then those furthest from them,
   * and among equals those that are not leaving.
   */
  keepers(partition: Partition): NodeId[] {
    const { state, unreadable } = this.#leader;
    const fit = this.sources(partition).filter((node) => unreadable.sinceMs(partition, node) === undefined);
    const keep = this.#targetOf(partition).filter((node) => fit.includes(node));
    const cost = (node: NodeId) => 2 * state.nodes.sharedDomains(node, keep) + Number(!this.#isMember(node));
    while (keep.length < state.replication) {
      const left = fit.filter((node) => !keep.includes(node));
      const next = minBy(left, cost);
      if (next === undefined) break;
      keep.push(next);
    }
    return keep;
  }

  /** Why a partition has too few owners to copy from or to keep. */
  whyUnfit(partition: Partition, fit: readonly NodeId[]): MoveRejection {
    const owner = partition.replicas.find((node) => !fit.includes(node)) ?? '';
    const { liveness } = this.#leader.state.nodes.get(owner) ?? {};
    const flaw = liveness === 'up' ? 'lacks blocks or cannot read them' : `is ${liveness}`;
    return refused('healthy', `too few owners are up and complete: ${owner} ${flaw}`);
  }

  /** The nodes that the placement names and that own no copy, furthest from the owners that it does not name first. */
  named(partition: Partition): NodeId[] {
    const { nodes } = this.#leader.state;
    const offTarget = this.#offTarget(partition);
    return this.#targetOf(partition)
      .filter((node) => !partition.replicas.includes(node))
      .sort((a, b) => nodes.sharedDomains(a, offTarget) - nodes.sharedDomains(b, offTarget));
  }

  /**
   * The node for the next copy, or why it must wait. The placement's choice is passed over only for a reason that
   * lasts, or the copy would move twice. It does not know where a rebalancer has moved a copy, so it is also passed
   * over if it lies needlessly near such a copy.
   */
  receiver(partition: Partition, claims: Claims): NodeId | MoveRejection {
    const { nodes } = this.#leader.state;
    const sources = this.sources(partition);
    if (sources.length === 0) return this.whyUnfit(partition, sources);
    const least = this.#leastShared(partition.replicas);
    const offTarget = this.#offTarget(partition);
    const preferred = this.named(partition).filter((node) => nodes.sharedDomains(node, offTarget) <= least);
    let passing: MoveRejection | undefined;
    let unhealthy: MoveRejection | undefined;
    for (const to of preferred) {
      const refusal = this.refusal(partition, to, claims.reservations);
      if (refusal === undefined) return to;
      const explained = { ...refusal, why: `the next copy belongs on ${to}, but ${refusal.why}` };
      if (!this.#lasts(refusal, to)) passing ??= explained;
      else if (refusal.rule === MOVE_RULES.healthy) unhealthy ??= explained;
    }
    if (passing !== undefined) return passing;
    const [first] = preferred;
    const allowed = Math.max(least, first === undefined ? 0 : nodes.sharedDomains(first, partition.replicas));
    const other = this.#emptiest(partition, allowed, claims);
    if (other !== undefined) return other;
    const none = `no healthy node${WHERE[allowed] ?? ''} has room for one more copy`;
    return unhealthy === undefined ? refused('room', none) : refused('healthy', `${unhealthy.why}, and ${none}`);
  }

  /** Why a node cannot get the next copy now. */
  refusal({ number, replicas }: Partition, to: NodeId, reservations: Reservations): MoveRejection | undefined {
    const move = { partition: number, from: replicas[0] ?? '', to, cause: 'new-copy', why: '' } as const;
    const backOff = this.#control.whyBackedOff(number, to);
    return backOff === undefined ? refusalOf(this.#leader, move, reservations) : refused('backOff', backOff);
  }

  /**
   * The N owners that a partition is expected to end with, in the order of its replicas. One that is being relieved
   * stays in the list, and so does one that must be drained before the partition has enough to keep.
   */
  expectedOwners(partition: Partition): readonly NodeId[] {
    const { state } = this.#leader;
    const { number, replicas, joining } = partition;
    const { replication } = state;
    if (replicas.length === replication) return replicas;
    const move = state.moveIn(number);
    if (replicas.length > replication) {
      const leaving = replicas.filter((node) => !this.#isMember(node));
      const ranked = new Set([...(move ? [move.from] : []), ...this.keepers(partition), ...leaving, ...replicas]);
      const kept = [...ranked].slice(0, replication);
      return replicas.filter((node) => kept.includes(node));
    }
    const owners = move?.cause === 'new-copy' ? [...replicas, move.to] : [...replicas];
    for (const node of this.#namedThenOthers(partition)) {
      if (!owners.includes(node) && !joining.includes(node) && owners.length < replication) owners.push(node);
      if (owners.length === replication) break;
    }
    return owners;
  }

  *#namedThenOthers(partition: Partition): Generator<NodeId, void> {
    yield* this.named(partition);
    for (const record of this.#leader.state.nodes.all()) if (isMember(record)) yield record.description.id;
  }

  /** A node that is down returns or is replaced, unless the zone guard forbids that. */
  #lasts({ rule }: MoveRejection, to: NodeId): boolean {
    const { state, usage, blockers } = this.#leader;
    if (rule === MOVE_RULES.room) return usage.isKnown(to);
    return blockers.has(to) || state.nodes.get(to)?.gray === true;
  }

  #emptiest(partition: Partition, allowed: number, claims: Claims): NodeId | undefined {
    const { state, usage } = this.#leader;
    let best: NodeId | undefined;
    let leastFill = Number.POSITIVE_INFINITY;
    for (const { description } of this.#nodesWithRoom(partition.bytes, claims)) {
      const { id, capacityBytes } = description;
      const fill = (usage.usedBytes(id) + claims.reservations.bytes(id) + claims.queuedBytes(id)) / capacityBytes;
      if (fill >= leastFill || state.nodes.sharedDomains(id, partition.replicas) > allowed) continue;
      if (this.refusal(partition, id, claims.reservations) !== undefined) continue;
      best = id;
      leastFill = fill;
    }
    return best;
  }

  #nodesWithRoom(bytes: number, claims: Claims): readonly RegisteredNode[] {
    if (this.#withRoom?.claims === claims && this.#withRoom.bytes <= bytes) return this.#withRoom.nodes;
    const { state, usage } = this.#leader;
    const hasRoom = (id: NodeId) => usage.whyTooFull(id, claims.reservations.bytes(id) + bytes, false) === undefined;
    const nodes = state.nodes
      .all()
      .filter((record) => isMember(record) && record.liveness === 'up' && hasRoom(record.description.id));
    this.#withRoom = { claims, bytes, nodes };
    return nodes;
  }

  /** The fewest failure domains that any member shares with the nearest of these owners. */
  #leastShared(owners: readonly NodeId[]): number {
    const { nodes } = this.#leader.state;
    if (this.#domains?.nodes !== nodes.all()) {
      const members = nodes.all().filter(isMember);
      const byLevel = DOMAINS.map((domainOf) => new Set(members.map(domainOf)));
      this.#domains = { nodes: nodes.all(), byLevel };
    }
    const { byLevel } = this.#domains;
    const records = owners.flatMap((node) => nodes.get(node) ?? []);
    const level = DOMAINS.findIndex((domainOf, at) => !byLevel[at]?.isSubsetOf(new Set(records.map(domainOf))));
    return level < 0 ? SAME_HOST : level;
  }

  #targetOf({ number }: Partition): readonly NodeId[] {
    return this.#targets.current()[number] ?? [];
  }

  #offTarget(partition: Partition): NodeId[] {
    const target = this.#targetOf(partition);
    return partition.replicas.filter((node) => !target.includes(node));
  }

  #isMember(node: NodeId): boolean {
    const record = this.#leader.state.nodes.get(node);
    return record !== undefined && isMember(record);
  }
}
