import type { Heartbeat, NodeDescription, PartitionTraffic, TransferReport } from '../../../store/messages/node.ts';
import type { Disk } from '../start/disks.ts';

/** As many as a real data node reports. */
const MAX_REPORTED_PARTITIONS = 64;

/** A data node that knows which partitions it holds, and no blocks. */
export class ModelNode {
  readonly disk: Disk;
  readonly held: Set<number>;
  /** Metadata has one limit for all disks, so one with a lower limit reports itself smaller. */
  readonly reportedBytes: number;
  process: 'stopped' | 'registering' | 'serving';
  incarnation = 1;
  /** News for the next heartbeat. */
  readonly doneCommands: number[] = [];
  readonly endedTransfers: TransferReport[] = [];
  traffic: readonly PartitionTraffic[] = [];
  readonly #replicaBytes: number;
  readonly #initialReplicas: number;
  /** The part of an imported fill that whole replicas do not account for. It leaves with them. */
  #oddBytes: number;
  #wipes = 0;

  constructor(disk: Disk, held: readonly number[], replicaBytes: number, usedBytes: number, usableShare = 1) {
    this.disk = disk;
    this.reportedBytes = Math.round(usableShare * disk.spec.capacityBytes);
    this.held = new Set(held);
    this.process = disk.standby ? 'stopped' : 'serving';
    this.#replicaBytes = replicaBytes;
    this.#initialReplicas = held.length;
    this.#oddBytes = usedBytes - disk.otherBytes - held.length * replicaBytes;
  }

  get usedBytes(): number {
    const { size } = this.held;
    const keptShare = size < this.#initialReplicas ? size / this.#initialReplicas : 1;
    return Math.round(this.disk.otherBytes + size * this.#replicaBytes + this.#oddBytes * keptShare);
  }

  get wasWiped(): boolean {
    return this.#wipes > 0;
  }

  get fill(): number {
    return this.usedBytes / this.disk.spec.capacityBytes;
  }

  get description(): NodeDescription {
    const { id, zone, rack, host, weight, spec } = this.disk;
    const identity = { id, diskId: `${id}.${this.#wipes}`, incarnation: this.incarnation };
    return { ...identity, zone, rack, host, weight, capacityBytes: spec.capacityBytes };
  }

  serves(partition: number): boolean {
    return this.process === 'serving' && this.held.has(partition);
  }

  stop(): void {
    this.process = 'stopped';
    this.doneCommands.length = 0;
    this.endedTransfers.length = 0;
  }

  wipe(): void {
    this.held.clear();
    this.#oddBytes = 0;
    this.#wipes += 1;
  }

  /** Takes the news along. */
  heartbeat(epoch: number): Heartbeat {
    return {
      kind: 'node.heartbeat',
      id: this.disk.id,
      incarnation: this.incarnation,
      epoch,
      controlBytes: 0,
      usedBytes: this.usedBytes,
      capacityBytes: this.reportedBytes,
      readOnly: false,
      inFlight: 0,
      diskErrors: 0,
      diskFailing: false,
      quarantined: 0,
      unreachable: [],
      corrupt: [],
      digests: undefined,
      transfers: this.endedTransfers.splice(0),
      doneCommands: this.doneCommands.splice(0),
      traffic: this.traffic,
    };
  }

  setTraffic(traffic: PartitionTraffic[]): void {
    this.traffic = traffic.sort((a, b) => b.requestsPerS - a.requestsPerS).slice(0, MAX_REPORTED_PARTITIONS);
  }
}
