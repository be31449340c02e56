import { TIME_TOLERANCE_MS, type Violation } from '../check.ts';
import { LinearizationFrontier, type OpenOperation, type SearchLimits } from './frontier.ts';
import { type KeyState, NEVER_WRITTEN, type StoreOp, sequentialKeyModel } from './store-model.ts';

export interface MonitorListener {
  /** Called for an operation that can be linearized. */
  fits(): void;
  /** Called for an operation that cannot be linearized. */
  violated(violation: Violation): void;
  /** Called with a number of operations that cannot be judged. */
  notJudged(operations: number): void;
}

export interface MonitorLimits {
  /** Operations that take longer may not be judged, since the history at their call has already been checked. */
  readonly longestMs: number;
  /** Maximum number of buffered operations. When it is reached, the older half is checked early. */
  readonly mostOperations: number;
  /** Maximum number of pending writes of unknown outcome. Beyond it, only the order of generations is checked. */
  readonly mostDoubts: number;
  readonly search: SearchLimits;
}

export const MONITOR_LIMITS: MonitorLimits = {
  longestMs: 10_000,
  mostOperations: 2_000,
  mostDoubts: 24,
  search: { configurations: 64, steps: 2_000 },
};

/** The minimum number of operations that are buffered and then checked as one batch. */
const BATCH = 16;

interface Reported {
  readonly op: StoreOp;
  readonly certain: boolean;
  readonly calledMs: number;
  readonly returnedMs: number;
  handle: OpenOperation<StoreOp> | undefined;
  /** The lowest generation that can be current at the operation's call. Adding 0.5 marks a generation as deleted. */
  floor: number;
  done: boolean;
}

/**
 * Checks one key's history for linearizability during the run, in bounded memory. Operations are reported when they
 * end, so they are buffered, and checked only up to a time before which no unfinished operation can have started.
 */
export class LinearizabilityMonitor {
  readonly #key: string;
  readonly #listener: MonitorListener;
  readonly #limits: MonitorLimits;
  readonly #frontier: LinearizationFrontier<KeyState, StoreOp>;
  /** The buffered operations, in the order in which they ended. */
  #reported: Reported[] = [];
  #look = BATCH;
  /** The history up to this time has been checked. */
  #settledMs: number;
  /** The lowest generation that can be current after all checked operations. Adding 0.5 marks it as deleted. */
  #floor = 0;
  /** True if the search has dropped some writes, so that an unexplained result proves nothing. */
  #incomplete = false;
  /** Results that only an unreported write can explain. They are violations unless such a write is reported later. */
  #unexplained: Violation[] = [];
  /** The newest reported generation, whose reads skip the search in {@link isPlain}; 0 if there is none. */
  #plainGeneration = 0;
  #plainChecksum = 0;
  #newest = 0;
  /** The last time at which a read found the key missing. Operations called before it cannot enable the fast path. */
  #missingUntilMs = Number.NEGATIVE_INFINITY;

  /** All operations on the key will be reported from `sinceMs` on, and `start` is the key's state at that time. */
  constructor(
    key: string,
    listener: MonitorListener,
    limits: MonitorLimits = MONITOR_LIMITS,
    start: KeyState = NEVER_WRITTEN,
    sinceMs: number = Number.NEGATIVE_INFINITY,
  ) {
    this.#key = key;
    this.#listener = listener;
    this.#limits = limits;
    this.#frontier = new LinearizationFrontier(sequentialKeyModel, limits.search, start);
    this.#settledMs = sinceMs;
    if (start.kind === 'version' && start.exact) {
      this.#plainGeneration = start.generation;
      this.#plainChecksum = start.checksum;
    }
  }

  /** True when the key is no longer monitored. */
  dropped = false;

  get kept(): number {
    return this.#reported.length;
  }

  /**
   * The fast path: accepts a read of the newest version reported so far, and returns false for any other read. Such a
   * read need not be buffered: it can be linearized right after the last report, since all open operations end later
   * and generations only rise. Nearly all reads take this path, which keeps the check cheap.
   */
  isPlain(generation: number, checksum: number): boolean {
    if (generation !== this.#plainGeneration || generation === 0) return false;
    if (checksum !== this.#plainChecksum && checksum !== 0) return false;
    this.#listener.fits();
    return true;
  }

  /** Records a finished operation. Operations must be reported in the order in which they ended. */
  report(op: StoreOp, certain: boolean, calledMs: number, returnedMs: number): void {
    const from = calledMs - TIME_TOLERANCE_MS;
    if (certain) this.#notePlain(op, from, returnedMs);
    if (from <= this.#settledMs) {
      this.#reportLate(op);
      return;
    }
    this.#reported.push({ op, certain, calledMs: from, returnedMs, handle: undefined, floor: 0, done: false });
    if (this.#reported.length < this.#look) return;
    this.#settle(returnedMs - this.#limits.longestMs);
    if (this.#reported.length >= this.#limits.mostOperations) {
      this.#settle(this.#reported[this.#reported.length >> 1]?.returnedMs ?? returnedMs);
    }
    this.#look = Math.min(
      this.#reported.length + Math.max(BATCH, this.#reported.length >> 1),
      this.#limits.mostOperations,
    );
  }

  /** Checks the remaining operations at the end of the run. `complete` says that every write has been reported. */
  close(complete: boolean): void {
    this.#settle(Number.POSITIVE_INFINITY);
    if (complete) for (const violation of this.#unexplained) this.#listener.violated(violation);
    else this.#listener.notJudged(this.#unexplained.length);
    this.#unexplained = [];
  }

  #notePlain(op: StoreOp, calledMs: number, returnedMs: number): void {
    if (op.kind === 'missing' || op.kind === 'delete') {
      this.#plainGeneration = 0;
      if (op.kind === 'missing') this.#missingUntilMs = returnedMs;
      this.#newest = Math.max(this.#newest, op.kind === 'delete' ? (op.generation ?? 0) : 0);
    } else if (op.kind !== 'refused' && op.generation !== undefined && op.generation >= this.#newest) {
      this.#newest = op.generation;
      const plain = calledMs > this.#missingUntilMs;
      this.#plainGeneration = plain ? op.generation : 0;
      this.#plainChecksum = op.checksum;
    }
  }

  #settle(untilMs: number): void {
    if (untilMs <= this.#settledMs) return;
    for (const { operation, isReturn } of eventsUntil(this.#reported, untilMs)) {
      if (operation.done) continue;
      if (isReturn) this.#return(operation);
      else this.#call(operation);
    }
    this.#settledMs = untilMs;
    this.#reported = this.#reported.filter(({ done }) => !done);
  }

  #call(operation: Reported): void {
    if (operation.certain) {
      operation.handle = this.#frontier.call(operation.op);
      operation.floor = this.#floor;
      return;
    }
    operation.done = true;
    this.#doubt(operation.op);
  }

  #return(operation: Reported): void {
    const { handle } = operation;
    if (handle === undefined) return;
    operation.done = true;
    const placed = this.#frontier.place(handle);
    this.#floor = Math.max(this.#floor, floorAfter(operation));
    if (placed === 'placed') {
      this.#listener.fits();
      return;
    }
    if (placed === 'refused') this.#refuse(operation);
    else this.#listener.notJudged(1);
    this.#startAfresh(operation.returnedMs, placed === 'undecided');
  }

  /**
   * Handles an operation that cannot be linearized. A generation that goes backwards is always a violation; anything
   * else may be explained by a write that has not been reported yet.
   */
  #refuse(operation: Reported): void {
    if (goesBack(operation)) this.#listener.violated(this.#explain(operation));
    else if (this.#incomplete) this.#listener.notJudged(1);
    else this.#unexplained.push(this.#explain(operation));
  }

  /** Restarts the search from an unknown state, so that one defect is reported only once. */
  #startAfresh(nowMs: number, forgetDoubts: boolean): void {
    this.#frontier.restart({ kind: 'anything', generation: this.#floor }, forgetDoubts);
    if (forgetDoubts) this.#becomeIncomplete();
    this.#settledMs = nowMs;
    for (const operation of this.#reported) {
      if (operation.done || operation.calledMs > nowMs) continue;
      operation.done = true;
      this.#leaveOut(operation.op);
    }
  }

  /**
   * Handles an operation that began before the already checked part of the history ended. A write that is reported this
   * late may explain earlier results.
   */
  #reportLate(op: StoreOp): void {
    this.#leaveOut(op);
    if (!sequentialKeyModel.isRead(op)) this.#forgive();
  }

  /** Skips an operation whose call lies in the already checked history. A write is kept as one of unknown outcome. */
  #leaveOut(op: StoreOp): void {
    this.#listener.notJudged(1);
    if (op.kind === 'write') this.#doubt({ kind: 'write', generation: undefined, checksum: op.checksum });
    else if (op.kind === 'delete') this.#doubt({ kind: 'delete', generation: undefined });
  }

  #doubt(op: StoreOp): void {
    if (this.#frontier.doubts < this.#limits.mostDoubts) this.#frontier.doubt(op);
    else this.#becomeIncomplete();
  }

  #becomeIncomplete(): void {
    this.#incomplete = true;
    this.#forgive();
  }

  #forgive(): void {
    this.#listener.notJudged(this.#unexplained.length);
    this.#unexplained = [];
  }

  #explain({ op, calledMs, returnedMs }: Reported): Violation {
    const states = this.#frontier.states();
    const known = states.slice(0, 3).join(' or ') + (states.length > 3 ? ' or …' : '');
    const writers = this.#reported.filter(
      (other) => !other.done && other.handle !== undefined && !sequentialKeyModel.isRead(other.op),
    );
    const beside = writers.slice(0, 3).map((other) => sequentialKeyModel.describe(other.op));
    const during = beside.length > 0 ? `, with ${beside.join(', ')} under way` : '';
    const key = this.#key;
    return {
      what: (at) =>
        `${key}: ${sequentialKeyModel.describe(op)}, ` +
        `from ${at(calledMs)} to ${at(returnedMs)}, fits nowhere: the key was ${known}${during}`,
      witness: { timeMs: returnedMs, key, event: op.kind === 'found' || op.kind === 'missing' ? 'get' : op.kind },
    };
  }
}

/** The lowest generation that can be current after an operation. Adding 0.5 marks a generation as deleted. */
function floorAfter({ op, floor }: Reported): number {
  if (op.kind === 'refused') return floor;
  if (op.kind === 'missing') return floor > 0 ? Math.floor(floor) + 0.5 : 0;
  return (op.generation ?? 0) + (op.kind === 'delete' ? 0.5 : 0);
}

/** Whether an operation reports a generation older than the one that was certain at its call. */
function goesBack({ op, floor }: Reported): boolean {
  if (op.kind === 'missing' || op.kind === 'refused' || op.generation === undefined) return false;
  return op.kind === 'found' ? op.generation < floor : op.generation <= floor;
}

interface WatchEvent {
  readonly atMs: number;
  readonly isReturn: boolean;
  readonly operation: Reported;
}

/** Returns the unchecked calls and returns up to `untilMs` in time order, with calls first on a tie. */
function eventsUntil(reported: readonly Reported[], untilMs: number): WatchEvent[] {
  const events: WatchEvent[] = [];
  for (const operation of reported) {
    const { calledMs, returnedMs, certain, handle } = operation;
    if (handle === undefined && calledMs <= untilMs) events.push({ atMs: calledMs, isReturn: false, operation });
    if (certain && returnedMs <= untilMs) events.push({ atMs: returnedMs, isReturn: true, operation });
  }
  return events.sort((a, b) => a.atMs - b.atMs || Number(a.isReturn) - Number(b.isReturn));
}
