import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { TimeBuckets } from '../buckets.ts';
import { exactOrLowerBound, type FigureValue, ONGOING_LOWER_BOUND_REASON } from '../figure-value.ts';
import { TRANSFER_RACE_REASON } from '../moves/late-race.ts';
import { roundTime, roundValue } from '../round.ts';
import { MOVE_CAUSES, type MoveCause, type RunRecord, type TransferRecord } from '../schema.ts';
import { CappedList } from './capped-list.ts';
import { TransferFlowTracker } from './flows.ts';

type Started = Extract<StoreEvent, { kind: 'move-started' }>;
type Ended = Extract<StoreEvent, { kind: 'move-ended' }>;
type Copied = Extract<StoreEvent, { kind: 'copied' }>;
type Move = { readonly entry: TransferRecord; readonly before: number | null };

/** Records moves and repairs. The first 2,000 are listed one by one, and the totals count all of them. */
export class TransferLedger {
  readonly #buckets: TimeBuckets;
  readonly #measureImbalance: () => number | null;
  #imbalance: { readonly second: number; readonly value: number | null } | undefined;
  /** Moves that have completed since the last cluster map arrived. */
  readonly #justDone: Move[] = [];
  readonly #entries = new CappedList<TransferRecord>(2_000);
  readonly #open = new Map<number, Move>();
  readonly #movedBytes = new Map<MoveCause, number[]>();
  readonly #flows = new TransferFlowTracker();
  /** Bytes that repairs have read. Rebuilding a shard counts the reads from all its sources. */
  readonly #repairReads = { inTraffic: 0, later: 0 };
  #bytesBetweenZones = 0;
  #hasCopiedLate = false;
  readonly #zoneOf: (node: NodeId) => string;

  /** @param measureImbalance - Returns the current data imbalance, which shows whether a move helped. */
  constructor(buckets: TimeBuckets, measureImbalance: () => number | null, zoneOf: (node: NodeId) => string) {
    this.#zoneOf = zoneOf;
    this.#buckets = buckets;
    this.#measureImbalance = measureImbalance;
  }

  start(event: Started, nowMs: number): void {
    const { cause, partition, from, to, blocks, why } = event;
    const entry: TransferRecord = {
      cause,
      partition,
      from,
      to,
      bytes: 0,
      blocks,
      startMs: roundTime(nowMs),
      endMs: null,
      outcome: 'open',
      why,
      helped: null,
    };
    if (this.#entries.add(entry)) this.#open.set(event.transferId, { entry, before: this.#imbalanceAt(nowMs) });
  }

  setMap(map: ClusterMap, nowMs: number): void {
    this.#flows.setMap(map);
    this.#imbalance = undefined;
    // Metadata announces the end of a move before the map that shows it.
    for (const move of this.#justDone.splice(0))
      if (move.entry.endMs === roundTime(nowMs)) this.#recordImbalanceChange(move, nowMs);
  }

  repairBytesRead(lowerBoundReason: string | undefined, hasRaced: boolean): FigureValue {
    const { inTraffic, later } = this.#repairReads;
    return hasRaced
      ? exactOrLowerBound(inTraffic, TRANSFER_RACE_REASON)
      : exactOrLowerBound(inTraffic + later, lowerBoundReason);
  }

  /** Counts only while the traffic runs. Later transfers go at another pace, and so would get other senders. */
  bytesMovedBetweenZones(lowerBoundReason: string | undefined): FigureValue {
    const whyLate = this.#hasCopiedLate ? ONGOING_LOWER_BOUND_REASON : undefined;
    return exactOrLowerBound(this.#bytesBetweenZones, lowerBoundReason ?? whyLate);
  }

  /** Records that a transfer has delivered bytes to node `to`. */
  copied(event: Copied, to: NodeId, nowMs: number): void {
    this.#flows.copied(event, to);
    const isLate = nowMs >= this.#buckets.count * this.#buckets.widthMs;
    if (event.cause === 'repair')
      this.#repairReads[isLate ? 'later' : 'inTraffic'] += event.readBytes ?? event.sizeBytes;
    const open = this.#open.get(event.transferId);
    if (open !== undefined) open.entry.bytes += event.sizeBytes;
    this.#hasCopiedLate ||= isLate;
    if (isLate) return;
    for (const sender of event.senders ?? [event.from])
      if (this.#zoneOf(sender) !== this.#zoneOf(to)) this.#bytesBetweenZones += event.sizeBytes;
    const series = this.#movedBytes.get(event.cause) ?? this.#buckets.zeros();
    const bucket = this.#buckets.at(nowMs);
    series[bucket] = (series[bucket] ?? 0) + event.sizeBytes;
    this.#movedBytes.set(event.cause, series);
  }

  end(event: Ended, nowMs: number): void {
    const open = this.#open.get(event.transferId);
    if (open === undefined) return;
    this.#open.delete(event.transferId);
    const { entry } = open;
    entry.bytes = event.bytes;
    entry.blocks = event.blocks;
    entry.endMs = roundTime(nowMs);
    entry.outcome = event.outcome;
    if (event.why !== '') entry.why = `${entry.why}; ${event.why}`;
    if (event.outcome !== 'done') return;
    this.#recordImbalanceChange(open, nowMs);
    this.#justDone.push(open);
  }

  /**
   * Measuring the imbalance scans the whole map, so a result is reused until the map changes or the next second begins.
   */
  #imbalanceAt(nowMs: number): number | null {
    const second = Math.floor(nowMs / 1_000);
    if (this.#imbalance?.second !== second) this.#imbalance = { second, value: this.#measureImbalance() };
    return this.#imbalance.value;
  }

  #recordImbalanceChange({ entry, before }: Move, nowMs: number): void {
    const after = this.#imbalanceAt(nowMs);
    if (before !== null && after !== null) entry.helped = { before: roundValue(before), after: roundValue(after) };
  }

  finish(leastBytes: number | null): RunRecord['ledger'] {
    const movedBytes: Record<string, number[]> = {};
    for (const cause of MOVE_CAUSES) {
      const series = this.#movedBytes.get(cause);
      if (series !== undefined) movedBytes[cause] = series;
    }
    return { ...this.#entries, movedBytes, ...this.#flows.finish(), leastBytes };
  }
}
