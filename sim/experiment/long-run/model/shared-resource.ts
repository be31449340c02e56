import { sumOf } from '../../../base/collections.ts';
import type { ResourceDemand } from '../../../simulator/flows/fair-rates.ts';
import type { TrafficStep } from './client-traffic.ts';
import { type Claim, keptRate, type Operation, shareOfTransfers, syncsOf, windowOf } from './queue.ts';

/** What a transfer asks of one resource. `factor` is in busy seconds per byte. */
export interface TransferDemand extends ResourceDemand<SharedResource> {
  /** The share that the transfer would take if nothing else held it back; absent for a limit that has no queue. */
  readonly claim?: Claim;
  /** On the receiver's disk: the appends that each byte needs. */
  readonly writesPerByte?: number;
}

/** Requests of one kind at one device. */
export interface Requests {
  perS: number;
  /** The share of the device's time that they ask for. */
  share: number;
}

/** What bounds the clients' requests in a queue. */
export interface ClientBounds {
  step: Pick<TrafficStep, 'closed' | 'perS'>;
  /** A data node refuses requests beyond these. */
  readonly maxInFlight: number;
  readonly gateways: number;
  /** Reads that wait this long go to other replicas: at once if the balancer sees queues, else when they time out. */
  readonly divertAfterS: number;
}

const NO_SYNC: Operation = { busyS: 0, latencyS: 0 };

/**
 * A resource that transfers share: a disk, its backfill rate or processors, or one direction of a link. Its capacity is
 * measured in busy seconds per second.
 */
export class SharedResource {
  readonly kind: 'disk' | 'link' | 'uplink' | 'backfillRate' | 'cpu';
  readonly name: string;
  readonly direction: 'in' | 'out' | undefined;
  /** The reads that another replica could spare it. */
  readonly reads: Requests = { perS: 0, share: 0 };
  /** All other requests: on a disk, the writes. */
  readonly fixed: Requests = { perS: 0, share: 0 };
  sync = NO_SYNC;
  /** The disks to which the balancer would divert its reads, each with the reads that it could take. */
  peers: ReadonlyMap<SharedResource, number> = new Map();
  /** The share that the open transfers can get. */
  capacity = 1;
  /** The share that transfers are expected to take, while their rates are being found. */
  copying = 0;
  readonly #bounds: ClientBounds;
  #ofClients: number | undefined;
  #dividedFor: readonly TransferDemand[] = [];

  constructor(bounds: ClientBounds, kind: SharedResource['kind'], name: string, direction?: 'in' | 'out') {
    this.#bounds = bounds;
    this.direction = direction;
    this.kind = kind;
    this.name = name;
  }

  /** False for a mere ceiling on the transfers' rate, whose clients and queue are not modelled. */
  get hasQueue(): boolean {
    return this.kind !== 'backfillRate' && this.kind !== 'cpu';
  }

  /** The share of its time that the clients alone ask for; above 1 if they overload it. */
  get clientShare(): number {
    return this.#withSyncs(this.#clientWork, 0);
  }

  /** Adds requests of clients, or takes them away again. */
  add(kind: 'reads' | 'fixed', { perS, share }: Requests, sign: 1 | -1): void {
    this[kind].perS += sign * perS;
    this[kind].share += sign * share;
    this.#ofClients = undefined;
    this.#dividedFor = [];
  }

  /** Sets the capacity for these transfers, unless neither they nor the clients have changed. */
  divide(demands: readonly TransferDemand[]): void {
    const isSame =
      demands.length === this.#dividedFor.length && demands.every((each, i) => each === this.#dividedFor[i]);
    if (isSame && this.copying === 0) return;
    const isReceiver = demands.some(({ writesPerByte }) => writesPerByte !== undefined);
    const syncs = syncsOf(isReceiver ? Infinity : this.fixed.perS, this.sync);
    const transfers: Claim = (waitS) => sumOf(demands, ({ claim }) => claim?.(waitS) ?? 0);
    this.capacity = shareOfTransfers(transfers, [syncs, ...this.#clientClaims()]);
    this.#dividedFor = this.copying === 0 ? demands : [];
  }

  /** How busy it is with the clients and with transfers that take this share and make so many writes. */
  busyShareWith(copying: number, writesPerS: number): number {
    return Math.min(1, this.#withSyncs(this.#clientWork + copying, writesPerS));
  }

  /** Whether transfers that take this share push reads to other disks. */
  divertsReadsAt(copying: number): boolean {
    return this.peers.size > 0 && this.reads.share > 0 && this.reads.share + this.fixed.share + copying > 1;
  }

  get #clientWork(): number {
    this.#ofClients ??= sumOf(this.#clientClaims(), (claim) => claim(0));
    return this.#ofClients;
  }

  /** Syncs never overload a disk: the busier it is, the more writes share one. */
  #withSyncs(work: number, writesPerS: number): number {
    if (work >= 1 || this.sync === NO_SYNC || this.fixed.perS + writesPerS <= 0) return work;
    // Other work stretches each sync by 1 / (1 − work).
    return work + syncsOf(this.fixed.perS + writesPerS, this.sync)((this.sync.busyS * work) / (1 - work));
  }

  /** The disks whose reads it carries. Gateways count their open reads for each by itself. */
  get #disksBehind(): number {
    if (this.kind === 'disk') return 1;
    const ofPeers = sumOf([...this.peers.values()], (perS) => perS);
    return ofPeers > 0 && this.reads.perS > 0 ? (this.reads.perS * this.peers.size) / ofPeers : 1;
  }

  #clientClaims(): Claim[] {
    return [this.#claimOf(this.reads, this.#readsAtPeers()), this.#claimOf(this.fixed, Infinity)];
  }

  /**
   * Each user of a closed loop has one request open. A gateway that diverts reads has at most one more here than at the
   * other replicas, which have `queuedElsewhere` from all gateways. Other requests queue until they are refused.
   */
  #claimOf({ perS, share }: Requests, queuedElsewhere: number): Claim {
    if (perS <= 0 || share <= 0) return () => 0;
    const { step, maxInFlight, gateways, divertAfterS } = this.#bounds;
    const { closed } = step;
    const disks = this.#disksBehind;
    const serviceS = share / perS;
    const admitted = windowOf(maxInFlight, { busyS: serviceS, latencyS: serviceS });
    return (waitS) => {
      const ofUsers = closed.share && closed.share * keptRate(closed.users, closed.share * perS, waitS);
      const delayS = waitS + serviceS - Math.max(divertAfterS, (disks * queuedElsewhere) / perS);
      const undiverted = keptRate(disks * (gateways + queuedElsewhere), perS, delayS);
      return Math.min(share * (1 - closed.share + ofUsers), share * undiverted, admitted(waitS));
    };
  }

  /** The mean number of reads at a peer, taken as an M/M/1 queue; infinite if the peers have no time for more. */
  #readsAtPeers(): number {
    const { closed, perS } = this.#bounds.step;
    const askedOf = (disk: SharedResource) => disk.#withSyncs(disk.reads.share + disk.fixed.share + disk.copying, 0);
    const total = { weight: 0, reads: 0, asked: 0 };
    for (const [peer, weight] of this.peers) {
      total.weight += weight;
      total.reads += weight * peer.reads.share;
      total.asked += weight * askedOf(peer);
    }
    if (total.weight === 0) return Infinity;
    const ownReads = total.reads / total.weight;
    // What this device cannot serve adds to the peers' load, at their own cost of a read.
    const divertedShare = Math.min(1, Math.max(0, askedOf(this) - 1) / this.reads.share);
    const diverted = (divertedShare * this.#disksBehind * ownReads) / this.peers.size;
    const reads = ownReads + diverted;
    const busy = total.asked / total.weight + diverted;
    const queuedAt = (part: number) => (part * busy < 1 ? (part * reads) / (1 - part * busy) : Infinity);
    return Math.min(
      queuedAt(1),
      queuedAt(1 - closed.share) + (closed.users * this.reads.perS) / perS / this.#disksBehind,
    );
  }
}
