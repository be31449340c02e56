import type { TimerHandler } from '../../host.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { Outcome, OutcomeHandler } from '../../store/client/outcome.ts';

/** Starts the operation for one item of a bulk run on a client. */
export type BulkItemOperation<Item> = (client: StoreClient, item: Item, handler: OutcomeHandler, tag: number) => void;

/**
 * Works through a list with a bounded number of operations open: fills the store before a run and reads it back after
 * one. An item is retried up to `maxTries` times, since a fault may still be healing; an error that outlasts this is
 * treated as permanent for all items. Each failure halves the number in flight and each success adds one (AIMD), so
 * that a store with short timeouts is not overloaded by the bulk run itself.
 */
export class ConcurrentRequestRunner<Item> implements OutcomeHandler, TimerHandler {
  readonly #clients: readonly StoreClient[];
  readonly #items: Iterator<Item>;
  readonly #step: BulkItemOperation<Item>;
  /** The most operations that may be open at once, including those that wait for a retry. */
  readonly #maxWindow: number;
  readonly #maxTries: number;
  readonly #onDone: (item: Item, outcome: Outcome) => void;
  readonly #open = new Map<number, { item: Item; tries: number; succeededThen?: number }>();
  readonly #permanentErrors = new Set<string>();
  /** Retries that wait for a free slot. */
  readonly #due: number[] = [];
  #inFlight = 0;
  #window: number;
  #started = 0;
  #succeeded = 0;
  #exhausted = false;
  #isAbandoned = false;

  constructor(
    clients: readonly StoreClient[],
    items: Iterable<Item>,
    window: number,
    step: BulkItemOperation<Item>,
    onDone: (item: Item, outcome: Outcome) => void,
    maxTries = MAX_TRIES,
  ) {
    this.#maxTries = maxTries;
    this.#clients = clients;
    this.#items = items[Symbol.iterator]();
    this.#maxWindow = Math.max(1, window);
    this.#window = this.#maxWindow;
    this.#step = step;
    this.#onDone = onDone;
  }

  start(): void {
    this.#fill();
  }

  get succeeded(): number {
    return this.#succeeded;
  }

  /** The unfinished items that have failed at least once. */
  get retried(): Item[] {
    return [...this.#open.values()].filter(({ tries }) => tries > 1).map(({ item }) => item);
  }

  get done(): boolean {
    return this.#exhausted && this.#open.size === 0;
  }

  onOutcome(tag: number, outcome: Outcome): void {
    const work = this.#open.get(tag);
    if (work === undefined) throw new Error(`bulk run: an outcome for ${tag}, which is not open`);
    this.#inFlight -= 1;
    this.#window =
      outcome.status === 'ok' ? Math.min(this.#maxWindow, this.#window + 1) : Math.max(1, this.#window >> 1);
    if (outcome.status === 'ok') this.#succeeded += 1;
    else if (!this.#permanentErrors.has(outcome.error)) {
      // An item gets more tries while other items still succeed, since they may merely have crowded it out.
      if (work.tries === this.#maxTries && work.succeededThen !== this.#succeeded) work.tries = this.#maxTries / 2;
      if (work.tries === this.#maxTries / 2) work.succeededThen = this.#succeeded;
      if (work.tries < this.#maxTries) {
        work.tries += 1;
        this.#clientOf(tag).host.timers.after(RETRY_MS, this, tag);
        this.#fill();
        return;
      }
      this.#permanentErrors.add(outcome.error);
    }
    this.#open.delete(tag);
    this.#onDone(work.item, outcome);
    this.#fill();
  }

  /** Stops the bulk run, and returns the unfinished items. */
  abandon(): Item[] {
    const left = [...this.#open.values()].map(({ item }) => item);
    for (let next = this.#items.next(); next.done !== true; next = this.#items.next()) left.push(next.value);
    this.#isAbandoned = true;
    return left;
  }

  onTimer(tag: number): void {
    this.#due.push(tag);
    this.#fill();
  }

  /** Sends operations until the concurrency window is full, retries first. */
  #fill(): void {
    while (!this.#isAbandoned && this.#inFlight < this.#window) {
      const tag = this.#due.shift();
      const work = tag === undefined ? undefined : this.#open.get(tag);
      if (tag !== undefined && work !== undefined) this.#send(tag, work.item);
      else if (this.#open.size < this.#maxWindow && !this.#exhausted) this.#next();
      else return;
    }
  }

  #next(): void {
    const next = this.#items.next();
    if (next.done === true) {
      this.#exhausted = true;
      return;
    }
    const tag = this.#started;
    this.#started += 1;
    this.#open.set(tag, { item: next.value, tries: 1 });
    this.#send(tag, next.value);
  }

  #send(tag: number, item: Item): void {
    this.#inFlight += 1;
    this.#step(this.#clientOf(tag), item, this, tag);
  }

  #clientOf(tag: number): StoreClient {
    const client = this.#clients[tag % this.#clients.length];
    if (client === undefined) throw new RangeError('bulk run: no clients');
    return client;
  }
}

const RETRY_MS = 250;
const MAX_TRIES = 40;
