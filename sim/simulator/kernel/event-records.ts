import type { EventHandler, EventId } from './event.ts';

/** An id is slot + generation × SLOTS, which a double holds exactly. */
const SLOTS = 0x1000000;
const LAST_GENERATION = 0x1fffffff;

/** A scheduled event. It is in one linked list at a time: of the queue, of timeouts, or of free records. */
export class EventRecord {
  /** The initial value is no integer, or V8 would convert all records and recompile at the first fraction. */
  timeMs = Number.POSITIVE_INFINITY;
  /** The order of scheduling, which breaks ties. */
  sequence = 0;
  /** Undefined once the event has run or was cancelled. */
  handler: EventHandler | undefined = undefined;
  op = 0;
  arg: unknown = undefined;
  next: EventRecord | undefined = undefined;
  /** The previous record, set in lists of timeouts only. */
  previous: EventRecord | undefined = undefined;
  generation = 1;
  /** The record's index in the pool; negative for a sentinel or a proxy. */
  readonly slot: number = 0;

  constructor(slot: number) {
    this.slot = slot;
  }

  get id(): EventId {
    return this.slot + this.generation * SLOTS;
  }
}

/**
 * The pool of records. The last one freed is used first, so a steady simulation allocates nothing and stays in the
 * cache.
 */
export class EventRecordPool {
  private readonly all: EventRecord[] = [];
  private free: EventRecord | undefined = undefined;

  acquire(): EventRecord {
    const record = this.free ?? this.create();
    this.free = record.next;
    return record;
  }

  release(record: EventRecord): void {
    // A record whose generations are used up is retired, so that no id ever comes again.
    if (++record.generation > LAST_GENERATION) return;
    record.next = this.free;
    this.free = record;
  }

  /** Returns a pending event's record; undefined if the event is no longer pending, or never was. */
  find(id: EventId): EventRecord | undefined {
    const record = this.all[id & (SLOTS - 1)];
    return record?.handler !== undefined && record.id === id ? record : undefined;
  }

  private create(): EventRecord {
    if (this.all.length === SLOTS) throw new RangeError(`at most ${SLOTS} events can pend at a time`);
    const record = new EventRecord(this.all.length);
    this.all.push(record);
    return record;
  }
}
