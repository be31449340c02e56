import type { EventRecord } from './event-records.ts';

/** Up to this many events, one sorted list is fastest. */
const FEW = 12;
/** Walking past this many near events is as cheap as using a bucket. */
const EASY_STEPS = 12;
/** A bucket with more events is sorted by a general sort. */
const FULL_BUCKET = 64;
/** With this many events per bucket a new calendar is built at once. */
const CROWDED = 4;
/** Laying out costs about this many steps for each event. */
const LAYOUT_STEPS = 32;
/** The calendar's proportions. For either, 1 to 2 is about equally fast from 100 to a million events. */
const GAPS_PER_BUCKET = 2;
const BUCKETS_PER_EVENT = 2;
/** In a small cluster most pending events are distant timers, and each turn of the calendar looks at all of them. */
const MIN_BUCKETS = 1_024;
const LOG_MOST_BUCKETS = 24;
const MIN_GAP = 1e-280;

/** The first record of a linked list. */
type List = EventRecord | undefined;

/**
 * The pending events in order of (time, sequence): a two-level calendar queue.
 *
 * Near events are in a sorted list. While there are few events, that is all. When inserting into the list becomes too
 * much work, the time ahead is cut into equal buckets, each for about two events, twice as many as there are pending
 * events. Events beyond the last bucket wait unsorted in `far`, so delays of microseconds and minutes can mix: a
 * distant event costs one look for each turn of the calendar. A bucket is sorted when its time comes. When all buckets
 * are used up, a new calendar is built from `far`, with a bucket width of two gaps between the events of the last one,
 * so the queue adapts to the load.
 *
 * Calendar queue: Brown (1988). Sorting only near events: the lazy queue of Rönngren et al. (1991), the ladder queue of
 * Tang, Goh and Thng (2005).
 */
export class EventQueue {
  size = 0;
  private near: List = undefined;
  /** The last record of `near`; valid only while that list is not empty. */
  private lastNear: List = undefined;
  private far: List = undefined;

  /**
   * Bucket b covers `origin + [b, b + 1) / bucketsPerMs`. Comparing bucket numbers, never times, keeps rounding
   * harmless.
   */
  private originMs = 0;
  private bucketsPerMs = 0;
  /** The next bucket to empty into `near`. Without a calendar, all times fall before it. */
  private cursor = 1;
  private buckets: List[] = [];
  private inBuckets = 0;

  /** Events taken since the calendar was laid out. */
  private taken = 0;
  /** Steps that a better calendar would have saved. */
  private strain = 0;

  /** Adds a record that has its time and sequence. */
  push(record: EventRecord): void {
    this.size++;
    const position = (record.timeMs - this.originMs) * this.bucketsPerMs;
    if (position >= this.cursor) this.link(record, position);
    else {
      const steps = this.insertNear(record);
      if (steps > EASY_STEPS) this.strained(steps);
    }
  }

  /** Removes and returns the earliest record, if it is due at or before `limitMs`. */
  popUntil(limitMs: number): EventRecord | undefined {
    const first = this.near ?? this.refill();
    if (first === undefined || first.timeMs > limitMs) return undefined;
    this.near = first.next;
    this.size--;
    this.taken++;
    return first;
  }

  /** All records, in no order. */
  records(): EventRecord[] {
    const records = toArray(this.far, toArray(this.near));
    for (const bucket of this.buckets) toArray(bucket, records);
    return records;
  }

  /** Removes the records for which `isStale` holds and builds a new calendar from the rest. */
  sweep(isStale: (record: EventRecord) => boolean): void {
    const kept = this.records().filter((record) => !isStale(record));
    this.size = kept.length;
    if (this.bucketsPerMs > 0) this.layOut(kept, 1 / (this.bucketsPerMs * GAPS_PER_BUCKET));
    else this.replaceNear(kept);
  }

  /** Inserts a record into the sorted list, and returns how many events it walked past. */
  private insertNear(record: EventRecord): number {
    const first = this.near;
    if (first === undefined) this.lastNear = record;
    else if (precedes(first, record)) return this.insertBehind(first, record);
    record.next = first;
    this.near = record;
    return 0;
  }

  private insertBehind(first: EventRecord, record: EventRecord): number {
    const last = this.lastNear ?? first;
    let before = first;
    let steps = 0;
    if (last === first || precedes(last, record)) {
      before = last;
      this.lastNear = record;
    } else {
      for (; before.next !== undefined && precedes(before.next, record); before = before.next) steps++;
    }
    record.next = before.next;
    before.next = record;
    return steps;
  }

  private replaceNear(records: EventRecord[]): void {
    this.near = undefined;
    for (const record of records.sort((a, b) => a.timeMs - b.timeMs || a.sequence - b.sequence))
      this.insertNear(record);
  }

  private link(record: EventRecord, position: number): void {
    const { buckets } = this;
    if (position < buckets.length) {
      record.next = buckets[position | 0];
      buckets[position | 0] = record;
      this.inBuckets++;
    } else {
      record.next = this.far;
      this.far = record;
    }
  }

  /** Fills the empty `near` from the next bucket in use, or from a new calendar. */
  private refill(): List {
    if (this.inBuckets > 0) this.takeBucket();
    else this.turnCalendar();
    return this.near;
  }

  private takeBucket(): void {
    const { buckets } = this;
    let at = this.cursor;
    let record = buckets[at];
    while (record === undefined) record = buckets[++at];
    buckets[at] = undefined;
    this.cursor = at + 1;
    for (let count = 0; record !== undefined && count < FULL_BUCKET; count++) {
      const older: List = record.next;
      this.inBuckets--;
      this.insertNear(record);
      record = older;
    }
    if (record !== undefined) this.takeFullBucket(toArray(record));
  }

  private takeFullBucket(rest: EventRecord[]): void {
    this.inBuckets -= rest.length;
    const all = toArray(this.near, rest);
    this.replaceNear(all);
    // More buckets would not separate events of one time.
    if (this.near?.timeMs === this.lastNear?.timeMs) return;
    this.strained(this.isCrowded ? Number.POSITIVE_INFINITY : all.length * FULL_BUCKET);
  }

  private get isCrowded(): boolean {
    return this.size > CROWDED * this.buckets.length;
  }

  /** Counts wasted steps. When a rebuild pays off, builds a calendar for events as dense as those in `near`. */
  private strained(steps: number): void {
    this.strain += steps;
    if (this.strain <= LAYOUT_STEPS * this.size) return;
    this.strain = 0;
    const gapMs = meanGap(toArray(this.near));
    // The current gap gives 1 / GAPS_PER_BUCKET, or a rounding error less: the same calendar would be laid out forever.
    const isBetter = gapMs * this.bucketsPerMs < 0.99 / GAPS_PER_BUCKET || this.isCrowded;
    // Events before the current bucket all go to `near`, however narrow the buckets are.
    const isAhead = ((this.near?.timeMs ?? 0) - this.originMs) * this.bucketsPerMs < this.cursor - 1;
    if (gapMs > 0 && (isBetter || isAhead)) this.layOut(this.records(), gapMs);
  }

  private turnCalendar(): void {
    const records = toArray(this.far);
    this.layOut(records, (earliest(records) - this.originMs) / Math.max(1, this.taken));
  }

  /** Replaces the content by `records`, in a calendar for events `gapMs` apart. A few are just sorted. */
  private layOut(records: EventRecord[], gapMs: number): void {
    this.near = undefined;
    this.far = undefined;
    this.inBuckets = 0;
    this.taken = 0;
    this.strain = 0;
    if (records.length <= FEW) {
      this.bucketsPerMs = 0;
      this.cursor = 1;
      this.buckets = [];
      this.replaceNear(records);
      return;
    }
    const wanted = Math.max(MIN_BUCKETS, records.length * BUCKETS_PER_EVENT);
    const count = 1 << Math.min(LOG_MOST_BUCKETS, 32 - Math.clz32(wanted - 1));
    if (this.buckets.length !== count) this.buckets = new Array(count);
    this.buckets.fill(undefined);
    this.originMs = earliest(records);
    this.bucketsPerMs = 1 / (GAPS_PER_BUCKET * usefulGap(gapMs, this.originMs));
    this.cursor = 0;
    for (const record of records) this.link(record, (record.timeMs - this.originMs) * this.bucketsPerMs);
    this.takeBucket();
  }
}

function precedes(a: EventRecord, b: EventRecord): boolean {
  return a.timeMs < b.timeMs || (a.timeMs === b.timeMs && a.sequence < b.sequence);
}

function toArray(list: List, into: EventRecord[] = []): EventRecord[] {
  for (let record = list; record !== undefined; record = record.next) into.push(record);
  return into;
}

function earliest(records: readonly EventRecord[]): number {
  let firstMs = Number.POSITIVE_INFINITY;
  for (const { timeMs } of records) if (timeMs < firstMs) firstMs = timeMs;
  return firstMs;
}

/** The mean gap in the first third of the sorted events. If that is 0, it tries two thirds, and then all. */
function meanGap(sorted: readonly EventRecord[]): number {
  const count = sorted.length;
  const firstMs = sorted[0]?.timeMs ?? 0;
  for (const end of [Math.floor(count / 3), Math.floor((2 * count) / 3), count - 1]) {
    const gapMs = ((sorted[end]?.timeMs ?? 0) - firstMs) / end;
    if (gapMs > 0) return usefulGap(gapMs, firstMs);
  }
  return 0;
}

/** Buckets narrower than the steps between doubles would be of no use. */
function usefulGap(gapMs: number, atMs: number): number {
  return Math.max(gapMs, atMs * Number.EPSILON, MIN_GAP);
}
