import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import { isForBalance } from '../../algorithms/cluster-map.ts';
import { addTo } from '../../base/collections.ts';
import type { NodeId } from '../../host.ts';
import type { TransferBottleneckTimes } from '../../record/moves/move-time.ts';
import type { NodeLossRepair } from '../../record/moves/timeline.ts';
import type { Recorder } from '../../record/recorder.ts';
import type { TransferBottleneck } from '../../record/schema.ts';
import type { World } from '../../simulator/world.ts';
import type { StoreEvent } from '../../store/events.ts';
import { type MetadataSettings, metadataConfigSchema } from '../../store/metadata/config.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { BottleneckLedger, type DiskWork } from './bottleneck-ledger.ts';
import { type TransferPathResource, transferPathResources } from './copy-devices.ts';

type EventOf<Kind> = Extract<StoreEvent, { kind: Kind }>;

/** A transfer counts as rate-limited if it copies at least this share of the bytes that its rate allows. */
const MIN_PACED_SHARE = 0.8;
/** A device counts as a transfer's bottleneck if it is busy for this share of the transfer's time. */
const MIN_BUSY_SHARE = 0.7;
/** A transfer counts as throttled by the latency limit if its rate is below this share of the configured rate. */
const MIN_UNTHROTTLED_SHARE = 0.9;

/** Running totals since time 0. The difference between two snapshots gives the amounts for one transfer. */
interface Progress {
  readonly atMs: number;
  /** The bytes that the rate limit has allowed a single transfer to copy. */
  readonly allowedBytes: number;
  /** Elapsed time, with each interval divided by the number of transfers that were open during it. */
  readonly sharedMs: number;
  readonly sharedInTrafficMs: number;
}

interface OpenCopy {
  readonly pool: 'repairs' | 'moves';
  readonly isRebalance: boolean;
  readonly to: NodeId;
  readonly loss: NodeLossRepair | undefined;
  readonly start: Progress;
  /** For each possible source node, the devices on the path to the receiver and their busy times at the start. */
  readonly paths: ReadonlyMap<NodeId, readonly { readonly device: TransferPathResource; readonly busyMs: number }[]>;
  readonly sources: Set<NodeId>;
  lastByte: Progress;
  bytes: number;
  /** The time of the event that its latest bytes were for; null if no fault caused them. */
  eventMs: number | null;
}

/** Finds the bottleneck of each data transfer in an ordinary trial: its rate limit, or else its busiest device. */
export class TransferBottleneckTracker {
  readonly #world: World;
  readonly #limits: MetadataSettings['transfers'];
  readonly #isAtBackfillRate: boolean;
  readonly #recorder: Recorder;
  readonly #open = new Map<number, OpenCopy>();
  readonly #limitedMs = new Map<TransferBottleneck, number>();
  readonly #byLoss = new Map<NodeLossRepair, Map<TransferBottleneck, number>>();
  /** What the transfers of each event were limited by, also after the traffic. */
  readonly #ledger = new BottleneckLedger<TransferBottleneck>();
  /** The disk's total busy time when this work was last added to. */
  readonly #countedMs = new Map<DiskWork, number>();
  /** For each device, the minimum time that it needs for all blocks copied through it. */
  readonly #leastMs = new Map<unknown, number>();
  #now: Progress = { atMs: 0, allowedBytes: 0, sharedMs: 0, sharedInTrafficMs: 0 };
  #bytesPerSecond: number;

  constructor(world: World, { settings, backfillRate }: ClusterSpec, recorder: Recorder) {
    this.#world = world;
    this.#limits = metadataConfigSchema.shape.transfers.parse(settings.metadata['transfers']);
    this.#isAtBackfillRate = this.#limits.bytesPerSecond === backfillRate;
    this.#recorder = recorder;
    this.#bytesPerSecond = this.#limits.bytesPerSecond;
  }

  setRate(bytesPerSecond: number, nowMs: number): void {
    this.#advance(nowMs);
    this.#bytesPerSecond = bytesPerSecond;
  }

  /** Tracks the start, progress and end of transfers. The recorder must receive each event first. */
  onEvent(event: StoreEvent, map: ClusterMap | undefined, nowMs: number): void {
    if (event.kind === 'move-started') this.#begin(event, map, nowMs);
    else if (event.kind === 'copied') this.#onCopied(event, nowMs);
    else if (event.kind === 'move-ended') this.#end(event.transferId, nowMs);
  }

  finish(nowMs: number): TransferBottleneckTimes {
    for (const transferId of this.#open.keys()) this.#end(transferId, nowMs);
    return {
      limitedMs: this.#limitedMs,
      boundMs: Math.max(0, ...this.#leastMs.values()),
      untilMs: this.#recorder.trafficEndMs,
      byLoss: this.#byLoss,
      byStep: this.#ledger.longestByStep(),
    };
  }

  #advance(nowMs: number): Progress {
    const { atMs, allowedBytes, sharedMs, sharedInTrafficMs } = this.#now;
    const sharers = Math.max(1, this.#open.size);
    const inTrafficMs = Math.max(0, Math.min(nowMs, this.#recorder.trafficEndMs) - atMs);
    this.#now = {
      atMs: nowMs,
      allowedBytes: allowedBytes + (this.#bytesPerSecond * (nowMs - atMs)) / 1_000,
      sharedMs: sharedMs + (nowMs - atMs) / sharers,
      sharedInTrafficMs: sharedInTrafficMs + inTrafficMs / sharers,
    };
    return this.#now;
  }

  #begin(move: EventOf<'move-started'>, map: ClusterMap | undefined, nowMs: number): void {
    const { transferId, cause, partition, to, blocks } = move;
    const start = this.#advance(nowMs);
    const holders = blocks === 0 ? [] : (map?.partitions[partition]?.replicas ?? []);
    const pathFrom = (from: NodeId) =>
      transferPathResources(this.#world, from, to).map((device) => ({ device, busyMs: device.busyMs() }));
    const paths = new Map(holders.map((from) => [from, pathFrom(from)]));
    const pool = cause === 'repair' ? 'repairs' : 'moves';
    const loss = this.#recorder.openTransfer(transferId)?.loss;
    const copy = { pool, isRebalance: isForBalance(cause), to, loss, start, paths } as const;
    this.#open.set(transferId, { ...copy, sources: new Set(), lastByte: start, bytes: 0, eventMs: null });
  }

  #onCopied({ transferId, from, sizeBytes, readBytes }: EventOf<'copied'>, nowMs: number): void {
    const copy = this.#open.get(transferId);
    const eventMs = this.#recorder.openTransfer(transferId)?.delivery?.eventMs;
    if (copy === undefined || eventMs === undefined) return;
    copy.eventMs = eventMs;
    this.#ledger.workOf(eventMs, from).sentBytes += sizeBytes;
    this.#ledger.workOf(eventMs, copy.to).receivedBytes += sizeBytes;
    copy.lastByte = this.#advance(nowMs);
    copy.bytes += sizeBytes;
    // The event for a rebuilt shard names only one of its sources, so all possible sources count.
    for (const source of readBytes === undefined ? [from] : copy.paths.keys()) copy.sources.add(source);
    if (!this.#isTimed(copy) || nowMs > this.#recorder.trafficEndMs) return;
    for (const { device } of copy.paths.get(from) ?? []) addTo(this.#leastMs, device.key, device.leastMs(sizeBytes));
  }

  /** In a run with faults, the time to balance leaves out the transfers that no fault caused. */
  #isTimed({ eventMs }: OpenCopy): boolean {
    return !this.#recorder.timeline.hasFaults || eventMs !== null;
  }

  #end(transferId: number, nowMs: number): void {
    const copy = this.#open.get(transferId);
    this.#advance(nowMs);
    if (copy !== undefined && copy.bytes > 0) this.#charge(copy);
    this.#open.delete(transferId);
  }

  #charge(copy: OpenCopy): void {
    const { start, lastByte, bytes } = copy;
    this.#addBusyTimes(copy);
    const usedShareAt = ({ allowedBytes }: Progress) => Math.min(1, bytes / (allowedBytes - start.allowedBytes));
    if (usedShareAt(lastByte) < MIN_PACED_SHARE) {
      this.#addShare(copy, this.#saturatedDevice(copy) ?? 'round-trips', 1);
      return;
    }
    const pacedShare = usedShareAt(this.#now);
    this.#addShare(copy, this.#bindingSetting(copy), pacedShare);
    this.#addShare(copy, 'round-trips', 1 - pacedShare);
  }

  #addShare(copy: OpenCopy, by: TransferBottleneck, share: number): void {
    const { start, loss, eventMs } = copy;
    const ms = share * (this.#now.sharedMs - start.sharedMs);
    this.#ledger.book(eventMs, ms, { by });
    if (!this.#isTimed(copy)) return;
    addTo(this.#limitedMs, by, share * (this.#now.sharedInTrafficMs - start.sharedInTrafficMs));
    if (loss === undefined) return;
    const limitedMs = this.#byLoss.get(loss) ?? new Map<TransferBottleneck, number>();
    addTo(limitedMs, by, ms);
    this.#byLoss.set(loss, limitedMs);
  }

  /** Adds the time for which the disks of an ended transfer were busy. Transfers that overlap count it once. */
  #addBusyTimes({ eventMs, sources, paths }: OpenCopy): void {
    for (const { device, busyMs } of [...sources].flatMap((source) => paths.get(source) ?? [])) {
      if (device.kind !== 'disk' || device.node === undefined) continue;
      const work = this.#ledger.workOf(eventMs, device.node, device.key);
      const nowBusyMs = device.busyMs();
      work.busyMs = work.busyMs + nowBusyMs - Math.max(busyMs, this.#countedMs.get(work) ?? 0);
      this.#countedMs.set(work, nowBusyMs);
    }
  }

  #saturatedDevice({ start, paths, sources }: OpenCopy): TransferBottleneck | undefined {
    const [busiest] = [...sources]
      .flatMap((source) => paths.get(source) ?? [])
      .map(({ device, busyMs }) => ({ kind: device.kind, ms: device.busyMs() - busyMs }))
      .sort((a, b) => b.ms - a.ms);
    return busiest && busiest.ms >= MIN_BUSY_SHARE * (this.#now.atMs - start.atMs) ? busiest.kind : undefined;
  }

  #bindingSetting({ start, pool, isRebalance, to, sources }: OpenCopy): TransferBottleneck {
    const limits = this.#limits;
    const meanRate = (1_000 * (this.#now.allowedBytes - start.allowedBytes)) / (this.#now.atMs - start.atMs);
    if (meanRate < MIN_UNTHROTTLED_SHARE * limits.bytesPerSecond) return 'latency';
    if (this.#isAtBackfillRate) return 'backfillRate';
    const open = [...this.#open.values()];
    const rebalances = open.filter((other) => other.isRebalance).length;
    if (isRebalance && rebalances >= (limits.rebalances ?? Infinity)) return 'rebalances';
    if (open.filter((other) => other.pool === pool).length >= limits[pool]) return pool;
    const openAt = (node: NodeId) => open.filter((other) => other.to === node || other.sources.has(node)).length;
    return [to, ...sources].some((node) => openAt(node) >= limits.perNode) ? 'perNode' : 'bytesPerSecond';
  }
}
