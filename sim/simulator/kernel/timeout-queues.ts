import type { EventQueue } from './event-queue.ts';
import { EventRecord } from './event-records.ts';

const MAX_DELAYS = 16;

/**
 * Timers that are nearly always cancelled, kept out of the event queue.
 *
 * All timeouts of one delay expire in the order in which they were set, so each distinct delay has a first-in first-out
 * list, and setting and cancelling cost a few stores. In the event queue each list has one proxy, with the time and
 * sequence that its head had when the proxy was pushed. If that head is cancelled, the proxy moves on to the present
 * head when it comes up: about once per delay, not once per timeout.
 */
export class TimeoutQueues {
  private readonly queue: EventQueue;
  private readonly lists: TimeoutList[] = [];

  constructor(queue: EventQueue) {
    this.queue = queue;
  }

  /** Adds a record that has its time and sequence. If too many delays are in use, it goes to the event queue. */
  push(record: EventRecord, delayMs: number): void {
    const list = this.listOf(delayMs);
    if (list === undefined) {
      this.queue.push(record);
      return;
    }
    const { ring } = list;
    const last = ring.previous ?? ring;
    record.previous = last;
    record.next = ring;
    last.next = record;
    ring.previous = record;
    // A proxy that is still pending stands at an earlier time, and will move on by itself.
    if (!list.isPending) this.pushProxy(list);
  }

  /** Takes a record out; false if it is in no list. */
  remove(record: EventRecord): boolean {
    const { previous, next } = record;
    if (previous === undefined || next === undefined) return false;
    previous.next = next;
    next.previous = previous;
    record.previous = undefined;
    return true;
  }

  /** Counts the waiting timeouts one by one. */
  count(): number {
    let waiting = 0;
    for (const { ring } of this.lists) for (let record = ring.next; record !== ring; record = record?.next) waiting++;
    return waiting;
  }

  /** A proxy has come up. Takes out and returns the timeout that is due, unless that was cancelled. */
  expire(proxy: EventRecord): EventRecord | undefined {
    const list = this.lists[~proxy.slot];
    if (list === undefined) return undefined;
    const due = list.head?.sequence === proxy.sequence ? list.head : undefined;
    if (due !== undefined) this.remove(due);
    this.pushProxy(list);
    return due;
  }

  private pushProxy(list: TimeoutList): void {
    const { head, proxy } = list;
    list.isPending = head !== undefined;
    if (head === undefined) return;
    proxy.timeMs = head.timeMs;
    proxy.sequence = head.sequence;
    this.queue.push(proxy);
  }

  /** Returns the list for a delay. A new delay gets a new list, or reuses an idle one. */
  private listOf(delayMs: number): TimeoutList | undefined {
    for (const list of this.lists) if (list.delayMs === delayMs) return list;
    return this.open(delayMs);
  }

  private open(delayMs: number): TimeoutList | undefined {
    const lists = this.lists;
    if (lists.length < MAX_DELAYS) lists.push(new TimeoutList(lists.length));
    const list = lists.findLast(({ isPending }) => !isPending);
    if (list !== undefined) list.delayMs = delayMs;
    return list;
  }
}

class TimeoutList {
  delayMs = 0;
  /** Whether the proxy is in the event queue. */
  isPending = false;
  readonly proxy: EventRecord;
  /** The sentinel of a circular list. */
  readonly ring = new EventRecord(-1);

  constructor(index: number) {
    this.proxy = new EventRecord(~index);
    this.ring.next = this.ring;
  }

  get head(): EventRecord | undefined {
    return this.ring.next === this.ring ? undefined : this.ring.next;
  }
}
