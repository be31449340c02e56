import type { ClusterMap, Liveness, MoveCause } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import { type FaultRecord, isQuestion } from '../schema.ts';
import { Spans } from './spans.ts';

/** A fault as scheduled. */
export interface PlannedFault {
  readonly kind?: string;
  /** Short and readable: "crash data-3". */
  readonly name: string;
  readonly startMs: number;
  /** Null: lasts to the end of the run. */
  readonly endMs: number | null;
}

type StruckFault = Pick<FaultRecord, 'kind' | 'startMs' | 'endMs'> & { readonly targets: readonly NodeId[] };

/** The faults of a run: all of them as scheduled, and those that have struck with their nodes. */
export interface FaultScript {
  planned(): readonly PlannedFault[];
  windows(): readonly StruckFault[];
}

interface TransferStart {
  readonly cause: MoveCause;
  readonly partition: number;
  readonly from: NodeId;
  readonly to: NodeId;
}

export interface Transfer {
  readonly cause: MoveCause;
  /** Its partition and receiver. */
  readonly replica: string;
  readonly startMs: number;
  /** Of a repair: when the fault struck that made it necessary, or null if none did. Undefined for other moves. */
  readonly faultMs: number | null | undefined;
  /** Whether it restores a replica that its owner had before. */
  readonly isRefill?: true;
  bytes: number;
}

/** Faults that change where data belongs: members, weights or free space. */
const LAYOUT_CHANGES: readonly unknown[] = [
  'add-nodes',
  'drain',
  'leave',
  'set-weight',
  'wipe-disk',
  'replace-machine',
  'foreign-disk',
  'full-disk',
  'drifting-space',
];

/**
 * Says when repair and rebalancing begin and end, in ordinary, long and live runs alike.
 *
 * Each byte is charged to the fault that made it move. For a repair, that fault struck the node whose replica is
 * restored. For any other move it is the first change of members, weights or space since the cluster was last at rest.
 * Moves before any change level the layout of the start, and are charged to no fault.
 */
export class MoveTimeline {
  /** Each from a fault until the last byte that it moved. Those that overlap are one step. */
  readonly steps = new Spans();
  /** When a transfer was open that carried bytes. */
  readonly copying = new Spans();
  readonly hasFaults: boolean;
  chargedBytes = 0;
  /** The part of them that went to new owners. */
  relocatedBytes = 0;
  unchargedBytes = 0;
  /** When the last byte of levelling arrived. */
  levelledMs: number | undefined;
  readonly #script: FaultScript;
  /** The latest first. */
  readonly #pendingChangesMs: number[];
  readonly #liveness = new Map<NodeId, Liveness>();
  readonly #stopped = new Set<NodeId>();
  /** By node: the fault behind its latest outage. */
  readonly #outages = new Map<NodeId, number | null>();
  /** By partition and node: the fault that left a replica incomplete. */
  readonly #incomplete = new Map<string, number | null>();
  /** Nodes whose replicas go to others because they are down. */
  readonly #replaced = new Set<NodeId>();
  /** By partition and node: replicas that a transfer has completed. */
  readonly #moved = new Set<string>();
  #firstMap: ClusterMap | undefined;
  #map: ClusterMap | undefined;
  #changeMs: number | undefined;
  #isAtRest = true;
  /** Since the last change and its last byte. The planner may be busy with the next change before that is known. */
  #hasRested = true;

  constructor(script: FaultScript) {
    const faults = script.planned().filter((fault) => !isQuestion(fault));
    this.#script = script;
    this.hasFaults = faults.length > 0;
    this.#pendingChangesMs = faults
      .filter(({ kind }) => LAYOUT_CHANGES.includes(kind))
      .flatMap(({ startMs, endMs }) => (endMs === null ? startMs : [startMs, endMs]))
      .sort((a, b) => b - a);
  }

  /** Whether the cluster was at rest when that was last known, and has not changed since. */
  isAtRest(nowMs: number): boolean {
    this.#applyChangesBefore(nowMs);
    return this.#isAtRest;
  }

  /** At rest, no transfer is open and no move is planned. */
  setAtRest(isAtRest: boolean, nowMs: number): void {
    // The cluster has had no time to react to a change since the last call.
    if (this.#applyChangesBefore(nowMs)) return;
    this.#isAtRest = isAtRest;
    this.#hasRested ||= isAtRest;
  }

  /** A fault strikes a cluster in which nothing else could start a move. It then counts as a change of any kind. */
  endRest(nowMs: number): void {
    if (this.isAtRest(nowMs)) this.#registerChange(nowMs, nowMs);
  }

  /** The latest fault for which data may still move. Work that is left began no later. */
  latestCauseMs(nowMs: number): number | undefined {
    this.#applyChangesBefore(nowMs);
    const outages = [...this.#outages].filter(([node]) => this.#isOutOfService(node)).map(([, faultMs]) => faultMs);
    const causes = [this.#changeMs, ...outages, ...new Set(this.#incomplete.values())].flatMap((ms) => ms ?? []);
    return causes.length === 0 ? undefined : Math.max(...causes);
  }

  /** Maps must come in the order of their epochs. */
  setMap(map: ClusterMap, nowMs: number): void {
    this.#map = map;
    if (nowMs === 0) this.#firstMap = map;
    for (const { id, liveness } of map.nodes) {
      if (liveness === this.#liveness.get(id)) continue;
      if (liveness !== 'up') this.#onOutage(id, nowMs);
      this.#liveness.set(id, liveness);
      if (liveness !== 'down' && this.#replaced.delete(id))
        this.#registerChange(Math.min(nowMs, this.#latestFaultOn(id, nowMs)?.endMs ?? nowMs), nowMs);
    }
  }

  setRunning(node: NodeId, isRunning: boolean, nowMs: number): void {
    if (!this.#liveness.has(node)) return;
    if (isRunning) this.#stopped.delete(node);
    else {
      this.#onOutage(node, nowMs);
      this.#stopped.add(node);
    }
  }

  setComplete(partition: number, node: NodeId, isComplete: boolean, nowMs: number): void {
    const replica = `${partition} ${node}`;
    if (isComplete) this.#incomplete.delete(replica);
    else this.#incomplete.set(replica, this.#incompleteFaultMs(partition, node, nowMs));
  }

  begin({ cause, partition, from, to }: TransferStart, nowMs: number): Transfer {
    const transfer = { cause, replica: `${partition} ${to}`, startMs: nowMs, bytes: 0 };
    const isOwnerIn = (map: ClusterMap | undefined) => map?.partitions[partition]?.replicas.includes(to) === true;
    if (cause === 'repair' && isOwnerIn(this.#map)) {
      const faultMs = this.#incompleteFaultMs(partition, to, nowMs);
      if (isOwnerIn(this.#firstMap ?? this.#map) || this.#moved.has(transfer.replica))
        return { ...transfer, isRefill: true, faultMs };
      // A partition without a source changes its owners at once, and their copies follow when a source returns.
      return { ...transfer, faultMs: faultMs ?? this.#outages.get(from) ?? null };
    }
    if (this.#liveness.get(from) === 'down') {
      this.#replaced.add(from);
      this.#registerChange(this.#outages.get(from) ?? nowMs, nowMs);
      return { ...transfer, faultMs: this.#changeMs };
    }
    return { ...transfer, faultMs: this.#incomplete.get(`${partition} ${from}`) ?? undefined };
  }

  addBytes(transfer: Transfer, bytes: number, nowMs: number): void {
    if (bytes === 0) return;
    this.#applyChangesBefore(nowMs);
    transfer.bytes += bytes;
    this.copying.add(transfer.startMs, nowMs);
    const { faultMs = this.#changeMs } = transfer;
    if (typeof faultMs === 'number') {
      this.chargedBytes += bytes;
      if (!transfer.isRefill) this.relocatedBytes += bytes;
      if (faultMs === this.#changeMs) this.#hasRested = this.#isAtRest;
      this.steps.add(faultMs, nowMs);
      return;
    }
    this.unchargedBytes += bytes;
    if (faultMs === undefined) this.levelledMs = nowMs;
  }

  end({ replica, startMs, bytes }: Transfer, isDone: boolean, nowMs: number): void {
    if (bytes === 0) return;
    if (isDone) this.#moved.add(replica);
    this.copying.add(startMs, nowMs);
  }

  /** Takes in the scheduled changes before this time. @returns Whether there were any. */
  #applyChangesBefore(nowMs: number): boolean {
    const pending = this.#pendingChangesMs;
    const { length } = pending;
    for (let atMs = pending.at(-1); atMs !== undefined && atMs < nowMs; atMs = pending.at(-1)) {
      pending.pop();
      this.#registerChange(atMs, atMs);
    }
    return pending.length < length;
  }

  #registerChange(faultMs: number, nowMs: number): void {
    this.#applyChangesBefore(nowMs);
    this.#changeMs = this.#hasRested ? faultMs : Math.min(faultMs, this.#changeMs ?? faultMs);
    this.#isAtRest = false;
    this.#hasRested = false;
  }

  #isOutOfService(node: NodeId): boolean {
    return this.#stopped.has(node) || (this.#liveness.get(node) ?? 'up') !== 'up';
  }

  #onOutage(node: NodeId, nowMs: number): void {
    if (!this.#isOutOfService(node)) this.#outages.set(node, this.#latestFaultOn(node, nowMs)?.startMs ?? null);
  }

  #incompleteFaultMs(partition: number, node: NodeId, nowMs: number): number | null {
    const outageMs = this.#isOutOfService(node) ? this.#outages.get(node) : undefined;
    return (
      this.#incomplete.get(`${partition} ${node}`) ?? outageMs ?? this.#latestFaultOn(node, nowMs)?.startMs ?? null
    );
  }

  /** The latest fault on a data node, or else on gateways or metadata: their faults can leave any replica behind. */
  #latestFaultOn(node: NodeId, nowMs: number): StruckFault | undefined {
    const struck = this.#script
      .windows()
      .filter(({ startMs }) => startMs <= Math.ceil(nowMs))
      .sort((a, b) => b.startMs - a.startMs);
    return (
      struck.find(({ targets }) => targets.includes(node)) ??
      struck.find(({ targets }) => targets.some((id) => !this.#liveness.has(id)))
    );
  }
}
