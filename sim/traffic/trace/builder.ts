import { sumOf } from '../../base/collections.ts';
import { isoDay } from '../../input/calendar.ts';
import { noticeIf } from '../../input/notices.ts';
import type { Notice } from '../../notices/notice.ts';
import type { TraceFormat, TraceRecord } from '../readers/format.ts';
import { operations } from '../request.ts';
import { Column, sharedArray } from './column.ts';
import { NameTable } from './names.ts';
import type { ScannedTrace } from './scan-trace.ts';
import { firstWhere, sortedOrder } from './sorted-order.ts';
import { spreadTicks } from './spread.ts';
import type { Trace } from './trace.ts';

const putIndex = operations.indexOf('put');

/** Flags, stored in one byte with the index of a request's operation. */
const JOINED = 8;
const MISSING = 16;

/** The position of a line relative to the kept part. As a source of an object's size, the lowest value is preferred. */
const INSIDE = 0;
const BEFORE = 1;
const AFTER = 2;

/**
 * Collects records into columns: all of them, or those of a time range, which counts from the first request. Files may
 * be out of order, so the time of the first request is certain only at the end; until then it can only become earlier.
 */
export class TraceBuilder {
  readonly #fromMs: number;
  readonly #untilMs: number;
  readonly #timeMs = new Column(Float64Array);
  readonly #key = new Column(Int32Array);
  /** The operation's index, with the flags JOINED and MISSING. */
  readonly #kind = new Column(Uint8Array);
  readonly #sizeBytes = new Column(Float64Array);
  readonly #client = new Column(Int32Array);
  /** The columns of durations and ranges stay empty if no line has such a value. */
  readonly #tookMs = new Column(Float32Array);
  readonly #rangeBytes = new Column(Float64Array);
  readonly #firstByte = new Column(Float64Array);
  readonly #keys = new NameTable();
  readonly #clients = new NameTable();
  readonly #keyBytes = new Column(Float64Array);
  /** For each key, the time of the line that gave its size. */
  readonly #keyBytesMs = new Column(Float64Array);
  readonly #leastBytes = new Column(Float64Array);
  /** The number of keys whose size comes from a line in the kept part. */
  #sizedKeys = 0;
  #startMs: number;
  #lastMs = Number.NEGATIVE_INFINITY;
  #gridMs = 0;
  #outOfOrder = 0;
  /** Records before the kept part: their number, and the time of the latest. */
  #earlier = 0;
  #latestEarlierMs = Number.NEGATIVE_INFINITY;
  /** Time of the first record after the kept part. */
  #nextMs = Number.POSITIVE_INFINITY;
  /** True if a kept record follows, in the file, a record that lies after the kept part. */
  #isMixed = false;

  /** @param startMs the first request's time, if it is known */
  constructor(fromMs: number, untilMs: number, startMs = Number.POSITIVE_INFINITY) {
    this.#fromMs = fromMs;
    this.#untilMs = untilMs;
    this.#startMs = startMs;
  }

  get requests(): number {
    return this.#timeMs.length;
  }

  get keys(): number {
    return this.#keys.length;
  }

  /** The first request's time, once all of them were added. */
  get startMs(): number {
    return this.#startMs;
  }

  /** From the first request to the end of the last one's tick, over the whole file. */
  get wholeMs(): number {
    return this.#lastMs - this.#startMs + Math.max(this.#gridMs, 1);
  }

  /** True if requests were wrongly dropped as too early, since the first request came late in the file. */
  get missesRequests(): boolean {
    return this.#earlier > 0 && !this.#isBeforeKeptPart(this.#latestEarlierMs);
  }

  /** True if a dropped line may hold the size of a kept object: pass all lines to {@link addSize} then. */
  get missesSizes(): boolean {
    return (this.#earlier > 0 || this.#isMixed) && this.#sizedKeys < this.#keys.length;
  }

  add(record: TraceRecord, { gridMs }: TraceFormat): void {
    const { timeMs } = record;
    this.#gridMs = gridMs;
    if (timeMs < this.#startMs) this.#startMs = timeMs;
    if (timeMs < this.#lastMs) this.#outOfOrder++;
    else this.#lastMs = timeMs;
    if (this.#isBeforeKeptPart(timeMs)) {
      this.#earlier++;
      this.#latestEarlierMs = Math.max(this.#latestEarlierMs, timeMs);
      return;
    }
    if (timeMs >= this.#startMs + this.#untilMs) {
      this.#nextMs = Math.min(this.#nextMs, timeMs);
      this.addSize(record);
      return;
    }
    if (this.#nextMs < Number.POSITIVE_INFINITY) this.#isMixed = true;
    const key = this.#keys.numberOf(record.key);
    this.#updateSize(key, record);
    if (record.tookMs !== undefined) this.#tookMs.set(this.#timeMs.length, record.tookMs);
    if (record.rangeBytes !== undefined) this.#rangeBytes.set(this.#timeMs.length, record.rangeBytes);
    if (record.firstByte !== undefined) this.#firstByte.set(this.#timeMs.length, record.firstByte);
    this.#timeMs.push(timeMs);
    this.#key.push(key);
    this.#kind.push(operations.indexOf(record.op) + (record.joined ? JOINED : 0) + (record.missing ? MISSING : 0));
    this.#sizeBytes.push(record.sizeBytes ?? -1);
    this.#client.push(record.client === undefined ? -1 : this.#clients.numberOf(record.client));
  }

  /** Takes the size of a kept object from a record outside the kept part. */
  addSize(record: TraceRecord): void {
    const key = this.#keys.find(record.key);
    if (key >= 0) this.#updateSize(key, record);
  }

  /** The trace, sorted by time (records of one time keep their order), spread over the grid. Empties the builder. */
  build({ origin, format }: ScannedTrace, namedBytes?: number): Trace {
    const unknownSizeBytes = namedBytes ?? format.unknownSizeBytes;
    const putBytes = namedBytes ?? format.unknownPutBytes ?? unknownSizeBytes;
    const collected = this.#timeMs.length;
    const { timeMs, kind, rows } = this.#sortByTime();
    const client = this.#client.take(rows);
    const key = this.#key.take(rows);
    const isWhole = timeMs.length === collected;
    const clients = isWhole ? this.#clients : renumberUsedNames(this.#clients, client).names;
    const { names: keys, old } = isWhole ? { names: this.#keys } : renumberUsedNames(this.#keys, key);
    const { storedBefore, written } = readBeforeWritten(keys.length, key, kind);
    const keySizeBytes = sharedArray(Float64Array, keys.length);
    const isAssumed = new Uint8Array(keys.length);
    let objects = 0;
    for (let i = 0; i < keys.length; i++) {
      const number = old?.[i] ?? i;
      const recorded = this.#keyBytes.get(number);
      const assumedBytes = written[i] === 1 ? putBytes : unknownSizeBytes;
      keySizeBytes[i] = Math.max(recorded < 0 ? assumedBytes : recorded, this.#leastBytes.get(number));
      if (storedBefore[i] === 0 && written[i] === 0) continue;
      objects++;
      if (recorded < 0) isAssumed[i] = 1;
    }
    const assumed = isAssumed.reduce((sum, each) => sum + each, 0);
    const rangeBytes = this.#rangeBytes.length === 0 ? undefined : this.#rangeBytes.take(rows);
    for (const column of [this.#keyBytes, this.#keyBytesMs, this.#leastBytes]) column.clear();
    const facts = {
      objects: assumed,
      of: objects,
      bytes: unknownSizeBytes,
      ...(putBytes !== unknownSizeBytes && { putBytes }),
      requestShare: assumed === 0 ? 0 : shareOfUnsized({ key, kind, rangeBytes }, isAssumed, origin.notices),
    };
    const notices = noticeIf(assumed > 0 && namedBytes === undefined, 'sizes-assumed', facts);
    const startMs = this.#startMs + this.#fromMs;
    const date = format.hasEpoch ? { date: isoDay(startMs) } : {};
    return {
      origin: { ...origin, notices: [...origin.notices, ...notices], outOfOrder: this.#outOfOrder, startMs, ...date },
      count: timeMs.length,
      durationMs: Math.min(this.wholeMs, this.#untilMs) - this.#fromMs,
      timeMs,
      key: new Uint32Array(key.buffer),
      op: bitsOf(kind, JOINED - 1),
      sizeBytes: this.#sizeBytes.take(rows),
      client,
      clientCount: clients.length,
      keys: keys.close(),
      keySizeBytes,
      storedBefore,
      ...(this.#tookMs.length === 0 ? {} : { tookMs: this.#tookMs.take(rows) }),
      ...(rangeBytes && { rangeBytes }),
      ...(this.#firstByte.length === 0 ? {} : { firstByte: this.#firstByte.take(rows) }),
    };
  }

  /**
   * Sorts the kept records by time. Returns their times from 0, their kinds, and their rows in the other columns, or
   * just the number of rows if they were already in order.
   */
  #sortByTime(): { readonly timeMs: Float64Array; readonly kind: Uint8Array; readonly rows: Uint32Array | number } {
    const order = this.#outOfOrder > 0 ? sortedOrder(this.#timeMs.values) : undefined;
    const timeMs = this.#timeMs.take(order ?? this.#timeMs.length);
    for (let i = 0; i < timeMs.length; i++) timeMs[i] = (timeMs[i] ?? 0) - this.#startMs;
    const kind = this.#kind.take(order ?? timeMs.length);
    if (this.#gridMs > 0) {
      spreadTicks(timeMs, bitsOf(kind, JOINED), this.#gridMs, this.#earlier, this.#nextMs - this.#startMs);
    }
    const placeOf = (ms: number) => firstWhere(0, timeMs.length, (at) => (timeMs[at] ?? 0) >= ms);
    const from = placeOf(this.#fromMs);
    const until = placeOf(this.#untilMs);
    const isWhole = until - from === timeMs.length;
    const kept = isWhole ? timeMs : timeMs.subarray(from, until);
    if (this.#fromMs > 0) for (let i = 0; i < kept.length; i++) kept[i] = (kept[i] ?? 0) - this.#fromMs;
    if (isWhole) return { timeMs, kind, rows: order ?? timeMs.length };
    const rows = (order ?? Uint32Array.from(timeMs, (_, i) => i)).slice(from, until);
    return { timeMs: kept, kind: kind.slice(from, until), rows };
  }

  /** Whether a time lies before the kept part, even if its request is spread to the end of its clock tick. */
  #isBeforeKeptPart(timeMs: number): boolean {
    const fromMs = this.#startMs + this.#fromMs;
    return timeMs < fromMs && timeMs + this.#gridMs <= fromMs;
  }

  /**
   * Updates a key's size. The preferred source is its first line in the kept part, then its last line before it, then
   * its first line after it.
   */
  #updateSize(key: number, { timeMs, sizeBytes, leastBytes }: TraceRecord): void {
    if (leastBytes !== undefined && leastBytes > this.#leastBytes.get(key)) this.#leastBytes.set(key, leastBytes);
    if (sizeBytes === undefined) return;
    const part = this.#positionOf(timeMs);
    const knownMs = this.#keyBytesMs.get(key);
    const known = this.#keyBytes.get(key) < 0 ? undefined : this.#positionOf(knownMs);
    if (known !== undefined) {
      const isLater = timeMs >= knownMs;
      if (part === known ? isLater !== (part === BEFORE) : part > known) return;
    }
    if (part === INSIDE && known !== INSIDE) this.#sizedKeys++;
    this.#keyBytes.set(key, sizeBytes);
    this.#keyBytesMs.set(key, timeMs);
  }

  #positionOf(timeMs: number): number {
    if (timeMs < this.#startMs + this.#fromMs) return BEFORE;
    return timeMs < this.#startMs + this.#untilMs ? INSIDE : AFTER;
  }
}

/** Renumbers the names that are still used, and returns their old numbers. */
function renumberUsedNames(
  names: NameTable,
  numbers: Int32Array,
): { readonly names: NameTable; readonly old: Uint32Array } {
  const isLeft = new Uint8Array(names.length);
  for (const number of numbers) if (number >= 0) isLeft[number] = 1;
  const old = Uint32Array.from(isLeft.keys()).filter((number) => isLeft[number] === 1);
  const left = new NameTable();
  const fresh = new Int32Array(names.length);
  for (const number of old) fresh[number] = left.numberOf(names.at(number) ?? '');
  for (let i = 0; i < numbers.length; i++) numbers[i] = (numbers[i] ?? 0) < 0 ? -1 : (fresh[numbers[i] ?? 0] ?? 0);
  return { names: left, old };
}

function bitsOf(kind: Uint8Array, mask: number): Uint8Array {
  const bits = sharedArray(Uint8Array, kind.length);
  for (let i = 0; i < bits.length; i++) bits[i] = (kind[i] ?? 0) & mask;
  return bits;
}

/** Marks the keys that are read before their first put, and those that are put. */
function readBeforeWritten(
  keyCount: number,
  key: Int32Array,
  kind: Uint8Array,
): { readonly storedBefore: Uint8Array; readonly written: Uint8Array } {
  const storedBefore = sharedArray(Uint8Array, keyCount);
  const written = new Uint8Array(keyCount);
  for (let i = 0; i < key.length; i++) {
    const index = key[i] ?? 0;
    const each = kind[i] ?? 0;
    if (each % JOINED === putIndex) written[index] = 1;
    else if (written[index] === 0 && (each & MISSING) === 0) storedBefore[index] = 1;
  }
  return { storedBefore, written };
}

/** The share of the requests that read or write a whole object whose size is assumed. */
function shareOfUnsized(
  { key, kind, rangeBytes }: { key: Int32Array; kind: Uint8Array; rangeBytes: Float64Array | undefined },
  isAssumed: Uint8Array,
  notices: readonly Notice[],
): number {
  const counts = { get: { all: 0, unsized: 0 }, put: { all: 0, unsized: 0 } };
  for (let i = 0; i < key.length; i++) {
    const op = operations[(kind[i] ?? 0) % JOINED];
    if (op !== 'get' && op !== 'put') continue;
    counts[op].all++;
    if ((op === 'put' || (rangeBytes?.[i] ?? -1) < 0) && isAssumed[key[i] ?? 0] === 1) counts[op].unsized++;
  }
  // A read that failed or was redirected has no size, and moved no object.
  const unserved = sumOf(notices, ({ kind, facts }) =>
    kind === 'requests-differ' && facts.how === 'unserved' ? facts.count / facts.played : 0,
  );
  const { get, put } = counts;
  const shares = [(get.unsized - unserved * key.length) / Math.max(1, get.all), put.unsized / Math.max(1, put.all)];
  return Number(Math.max(0, ...shares).toPrecision(3));
}
