import { redundancySchemeOf } from '../experiment/schema/cluster-code.ts';
import { type Scenario, type ScenarioInput, scenarioSchema } from '../experiment/schema/scenario-schema.ts';
import { hasTag } from '../record/schema.ts';

/**
 * How much data faults may destroy. `promise`: W − k replicas, so durability must hold. `no limit`: any number of
 * disks may be wiped, and the checks know which. `nothing`: the trial has permanent faults instead; with both
 * unreachable and destroyed copies, the checks could not recognise a wrong answer.
 */
export type DataLossAllowance = 'promise' | 'no limit' | 'nothing';

/** The time that a drawn cluster needs to change its number of copies, if nothing disturbs it. */
export const CHANGE_OF_COPIES_MS = 14_000;

/** Tracks how much of a cluster the remaining faults of a trial may destroy or remove permanently. */
export class Tolerance {
  readonly #allowance: DataLossAllowance;
  readonly #dataShards: number;
  /** The highest N and the lowest W that a partition may have. Faults can hold up a change for any time. */
  #replication: number;
  #writeQuorum: number;
  readonly #zoneOf: ReadonlyMap<string, number>;
  readonly #gone = new Set<string>();
  readonly #rotten = new Set<string>();
  readonly #damaged = new Set<string>();
  readonly #members: readonly string[];
  /** Members of the metadata group that may still lose their logs. */
  #logLossesLeft: number;
  #leavesLeft: number;
  readonly #standby: string[];

  constructor(cluster: Scenario['cluster'], allowance: DataLossAllowance) {
    const { data, metadata, replication, writeQuorum, zones } = cluster;
    const ids = Array.from({ length: data.count + data.standby }, (_, i) => `data-${i + 1}`);
    this.#allowance = allowance;
    this.#replication = replication;
    this.#zoneOf = new Map(ids.slice(0, data.count).map((id, i) => [id, i % zones.length]));
    this.#standby = ids.slice(data.count);
    this.#writeQuorum = writeQuorum;
    this.#dataShards = redundancySchemeOf(cluster).dataShards;
    this.#members = Array.from({ length: metadata.count }, (_, i) => `metadata-${i + 1}`);
    // A member that lost its disk rejoins as a new one. Until then the others must be a majority.
    this.#logLossesLeft = (metadata.count - 1) >> 1;
    // Metadata replaces no more than a third of the nodes at once.
    this.#leavesLeft = Math.floor(data.count / 3);
  }

  /** The data nodes that have not been lost or drained, in numerical order. */
  get dataNodes(): readonly string[] {
    return [...this.#zoneOf.keys()].filter((id) => !this.#gone.has(id));
  }

  /** The members of the metadata group, in numerical order. */
  get members(): readonly string[] {
    return this.#members;
  }

  /** Returns the next unused standby node, if any is left. */
  takeStandby(): string | undefined {
    return this.#standby.shift();
  }

  /** Charges the loss of a data node's disk. Returns false if that would exceed the tolerance. */
  tryDestroyDisk(id: string): boolean {
    return this.#tryDamage(id, this.#allowance === 'no limit' && this.#rotten.size === 0);
  }

  /**
   * Charges the corruption of some of a node's blocks. This is limited in every mode, since no check knows which blocks
   * were hit.
   */
  tryCorruptDisk(id: string): boolean {
    if (!this.#tryDamage(id, false)) return false;
    this.#rotten.add(id);
    return true;
  }

  /**
   * Charges the loss of all or part of a metadata member's log. If a majority loses its log, the group stops answering.
   */
  tryLoseLog(): boolean {
    if (this.#logLossesLeft < 1) return this.#allowance === 'no limit';
    this.#logLossesLeft -= 1;
    return true;
  }

  /**
   * Charges the replacement of a metadata member by a blank machine. If a majority were lost as well, the new member
   * could not learn of the old group and would bootstrap a new group.
   */
  tryReplaceMember(): boolean {
    return this.#allowance === 'promise' && this.tryLoseLog();
  }

  /** Charges the permanent loss of a data node and its data. */
  tryLoseNode(id: string): boolean {
    if (this.#allowance !== 'promise' || !this.#mayLeave(id) || !this.tryDestroyDisk(id)) return false;
    return this.#markGone(id);
  }

  /** Charges the departure of a drained data node. */
  tryDrain(id: string): boolean {
    return this.#mayLeave(id) && this.#markGone(id);
  }

  /**
   * Charges a change of N and W. Earlier damage counts against a lower quorum, since it may still be unknown.
   *
   * @param writeQuorum - Undefined for the store's default, which lowers W no further than to N.
   * @param isUndisturbed - Whether the change is over before the first fault, so that only the new values count.
   */
  tryChangeCopies(copies: number, writeQuorum: number | undefined, isUndisturbed: boolean): boolean {
    const ordered = writeQuorum ?? Math.min(copies, this.#writeQuorum);
    if (copies > this.dataNodes.length || this.#damaged.size > ordered - this.#dataShards) return false;
    this.#replication = isUndisturbed ? copies : Math.max(this.#replication, copies);
    this.#writeQuorum = isUndisturbed ? ordered : Math.min(this.#writeQuorum, ordered);
    return true;
  }

  #tryDamage(id: string, unlimited: boolean): boolean {
    const maxDamaged = this.#allowance === 'nothing' ? 0 : this.#writeQuorum - this.#dataShards;
    if (!this.#damaged.has(id) && !unlimited && this.#damaged.size >= maxDamaged) return false;
    this.#damaged.add(id);
    return true;
  }

  #mayLeave(id: string): boolean {
    const zone = this.#zoneOf.get(id);
    const neighbours = this.dataNodes.filter((other) => other !== id && this.#zoneOf.get(other) === zone);
    return this.#leavesLeft > 0 && neighbours.length > 0 && this.dataNodes.length > this.#replication;
  }

  #markGone(id: string): boolean {
    this.#leavesLeft -= 1;
    this.#gone.add(id);
    return true;
  }
}

/** Whether the store must survive the faults of a scenario. False for an invalid scenario. */
export function withinTolerance(input: ScenarioInput): boolean {
  const parsed = scenarioSchema.safeParse(input);
  if (!parsed.success) return false;
  const { cluster, faults } = parsed.data;
  const tolerance = new Tolerance(cluster, 'promise');
  return faults.every(({ kind, target, duration, at, copies, writeQuorum }, position) => {
    if (kind === 'set-replication') {
      const isUndisturbed = faults.every(
        (other, index) => index === position || Number(other['at']) >= Number(at) + CHANGE_OF_COPIES_MS,
      );
      return tolerance.tryChangeCopies(Number(copies), Number(writeQuorum) || undefined, isUndisturbed);
    }
    const charge = chargeFor(tolerance, kind, duration === undefined);
    if (charge === undefined) return true;
    const targets: readonly unknown[] = Array.isArray(target) ? target : [target];
    return targets.every((id) => typeof id === 'string' && charge(id));
  });
}

/**
 * Returns the function that charges a fault on one node against the tolerance; undefined if the fault costs nothing.
 */
function chargeFor(tolerance: Tolerance, kind: string, isPermanent: boolean): ((id: string) => boolean) | undefined {
  const isData = (id: string) => tolerance.dataNodes.includes(id);
  const isMember = (id: string) => tolerance.members.includes(id);
  if (hasTag(kind, 'departs')) return (id) => isData(id) && tolerance.tryDrain(id);
  if (hasTag(kind, 'corrupts'))
    return (id) => (isMember(id) ? tolerance.tryLoseLog() : isData(id) && tolerance.tryCorruptDisk(id));
  if (hasTag(kind, 'new-disk')) {
    const ofMember = kind === 'replace-machine' ? 'tryReplaceMember' : 'tryLoseLog';
    return (id) => (isMember(id) ? tolerance[ofMember]() : isData(id) && tolerance.tryDestroyDisk(id));
  }
  switch (kind) {
    case 'crash':
    case 'read-errors':
      return isPermanent ? (id) => isData(id) && tolerance.tryLoseNode(id) : undefined;
    case 'bad-sectors':
      return isPermanent ? (id) => isData(id) && tolerance.tryCorruptDisk(id) : undefined;
    case 'roll-back-disk':
      return (id) => (id === 'role:metadata' ? !isPermanent : isData(id) && tolerance.tryDestroyDisk(id));
    case 'lying-sync':
      return (id) => isData(id) && tolerance.tryCorruptDisk(id);
    default:
      return undefined;
  }
}
