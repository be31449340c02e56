/**
 * The ports: the only interfaces through which the store's code reaches the outside world.
 *
 * `sim/simulator` implements them on virtual time, `sim/live` on sockets, files and the wall clock. One conformance
 * suite (`sim/simulator/`) states what each port promises and runs against both.
 *
 * Completions arrive by handler and tag, never by promise or closure: an operation that spans several messages is a
 * small class with named states that implements the handlers, so it can be listed, inspected and cancelled, and costs
 * no allocation per step.
 */

/**
 * Name of a node, unique in a cluster: `data-3`, `gateway-1`, `metadata-1`, `client-2`.
 *
 * @example `const node: NodeId = 'data-3'`
 */
export type NodeId = string;

/**
 * The content of a block or an object, scaled down to save memory: network, disk and capacity are charged for
 * `sizeBytes`; checksums, corruption, repair and read-back work on `bytes`, which may be shorter.
 */
export interface Body {
  /** Declared size, in bytes: what the body costs to send and to store. */
  readonly sizeBytes: number;
  /** The bytes that are actually stored. They are never longer than `sizeBytes`, and never mutated once handed over. */
  readonly bytes: Uint8Array;
}

/**
 * A message between nodes. Concrete messages are discriminated unions on `kind` (`sim/store/messages/`). Plain data
 * only: the live host writes it as JSON beside the body's bytes.
 */
export interface Message {
  readonly kind: string;
  /** The message's payload. The network is charged for its declared size, plus a fixed header. */
  readonly body?: Body | undefined;
  /** Size of bulky control data (a map, a listing, an inventory), charged like a body. */
  readonly controlBytes?: number | undefined;
}

/** A node's clocks. All times are in milliseconds, and may have fractions. */
export interface Clock {
  /** Returns monotonic time, which never jumps. Values are comparable only within one run of one node's process. */
  nowMs(): number;
  /** Wall clock, in ms since the Unix epoch; may be skewed, may drift, may jump. */
  wallMs(): number;
  /**
   * Returns the time as the report shows it, for authors of algorithms. It exists only in a simulation, from time 0 on.
   */
  reportMs?(): number | undefined;
}

/** Identifies a pending timer; never 0. */
export type TimerId = number;

export interface TimerHandler {
  onTimer(tag: number): void;
}

export interface Timers {
  /** Calls `handler.onTimer(tag)` once, `delayMs` from now (0 or more), unless cancelled or the process ends. */
  after(delayMs: number, handler: TimerHandler, tag: number): TimerId;
  /** Cancels a timer. It does nothing if the timer has fired or was cancelled, or if the id is 0. */
  cancel(timer: TimerId): void;
}

/**
 * A sequence of random draws with a name of its own, so that a draw added elsewhere moves none here.
 *
 * @example `const die = (random: RandomStream) => 1 + random.below(6)`
 */
export interface RandomStream {
  /** Uniform in [0, 1). */
  next(): number;
  /** Uniform integer in [0, bound); `bound` ≥ 1. */
  below(bound: number): number;
  /** Exponential with the given mean. */
  exponential(mean: number): number;
  /** Standard normal. */
  normal(): number;
}

export interface Random {
  /** Returns the node's random stream for one purpose. The same purpose always gives the same stream. */
  stream(purpose: string): RandomStream;
}

/**
 * Why a call has no reply: `timeout` (nothing came in time; the request may have been carried out),
 * `refused` (no process is listening there; it was not carried out), `reset` (the peer's process ended
 * while the call was open; it may have been carried out).
 */
export type CallFailure = 'timeout' | 'refused' | 'reset';

export interface CallHandler {
  /** Receives the reply to the call made with `tag`. Each call gets at most one `onReply` or `onCallFailed`. */
  onReply(tag: number, response: Message): void;
  onCallFailed(tag: number, failure: CallFailure): void;
}

/** Identifies an open call; never 0. */
export type CallId = number;

/** The server's side of one call. */
export interface Exchange {
  readonly from: NodeId;
  /** The time at which the caller will give up, on this node's monotonic clock. */
  readonly deadlineMs: number;
  /** True once the caller has cancelled or its process has ended: work for it may stop. */
  readonly aborted: boolean;
  /** Registers a handler that is called once if the caller cancels before the call is answered. */
  onAbort(handler: AbortHandler): void;
  /** Answers the call. A second answer is a programming error and throws. */
  reply(response: Message): void;
}

export interface AbortHandler {
  onAborted(): void;
}

export interface Service {
  /** A call arrived. It must be answered once, now or later. */
  onRequest(request: Message, exchange: Exchange): void;
  /** A one-way message arrived. */
  onMessage(message: Message, from: NodeId): void;
}

export interface Network {
  /** Sends a one-way message, which may be lost without the sender knowing. */
  send(to: NodeId, message: Message): void;
  /** Sends a request and waits at most `timeoutMs` for its reply. The handler is never called before this returns. */
  call(to: NodeId, request: Message, timeoutMs: number, handler: CallHandler, tag: number): CallId;
  /** Cancels the call: neither handler is called, and the server's exchange is aborted when the notice reaches it. */
  cancel(call: CallId): void;
  /** Starts to accept calls and messages. Until then, calls to this node are refused. */
  serve(service: Service): void;
}

/**
 * Why a disk operation failed. `no-space` leaves the file as it was, and appends that wait behind it may fail likewise.
 * After `io-error` on sync the file is not to be trusted.
 */
export type DiskError = 'no-space' | 'io-error' | 'not-found' | 'out-of-range';

export interface FileInfo {
  readonly name: string;
  /** The number of bytes that the file really holds, and that can be read. */
  readonly lengthBytes: number;
  /** The disk space that the file is charged for: the sum of the declared sizes of its data. */
  readonly chargedBytes: number;
}

export type DiskResult =
  | {
      readonly ok: true;
      readonly bytes?: Uint8Array;
      readonly files?: readonly FileInfo[];
      /** True if the host knows that the read was served from a cache in memory. */
      readonly isCached?: boolean;
    }
  | { readonly ok: false; readonly error: DiskError };

export interface DiskHandler {
  /** A hint for caches: the total size of the client's get or put that this disk operation is part of. */
  readonly requestBytes?: number | undefined;
  /** A hint for caches: the read is a scrub, which only verifies stored data. */
  readonly isScrub?: boolean;
  /** A hint for caches: the read tests the device itself. */
  readonly bypassesCache?: boolean;
  onDisk(tag: number, result: DiskResult): void;
}

/** One of several records in an append. */
export interface DiskRecord {
  readonly lengthBytes: number;
  readonly chargedBytes: number;
}

/**
 * A flat directory of files that only grow, are cut at the end, or are removed. Operations on one file
 * take effect in the order in which they were issued. What was appended and not synced may be lost, or
 * torn at any byte, when the process crashes; a synced prefix survives.
 */
export interface Disk {
  /**
   * Appends to `file`, creating it, and returns at once the offset of the bytes. `chargedBytes` is the declared size
   * that costs time and space. The handler is called when a later read would see it (not yet durable).
   *
   * @param records - Divides the charged size among records, so that a truncation frees exactly the space of the
   * records that it removes. By default the charge is spread evenly over the bytes.
   */
  append(
    file: string,
    bytes: Uint8Array,
    chargedBytes: number,
    handler: DiskHandler,
    tag: number,
    records?: readonly DiskRecord[],
  ): number;
  /**
   * Reads `lengthBytes` at `offset` (`out-of-range` if it ends beyond the file); time is charged for `chargedBytes`.
   *
   * @param chargedFromBytes - If only a range of one record is charged: where it begins among the declared bytes.
   */
  read(
    file: string,
    offset: number,
    lengthBytes: number,
    chargedBytes: number,
    handler: DiskHandler,
    tag: number,
    chargedFromBytes?: number,
  ): void;
  /** Makes everything appended to `file` before this call durable. */
  sync(file: string, handler: DiskHandler, tag: number): void;
  /** Truncates `file` to `lengthBytes`. Durable when the handler is called. */
  truncate(file: string, lengthBytes: number, handler: DiskHandler, tag: number): void;
  /** Lists all files by name, ascending. */
  list(handler: DiskHandler, tag: number): void;
  /** Removes `file`. Durable when the handler is called; removing what is not there succeeds. */
  remove(file: string, handler: DiskHandler, tag: number): void;
  readonly usedBytes: number;
  readonly capacityBytes: number;
  /**
   * The underlying file system, if the disk is a real folder. Other programs may fill it before `capacityBytes` is
   * reached.
   */
  readonly fileSystem?: FileSystemSpace | undefined;
}

export interface Resources {
  /** Returns the total busy time of each resource, such as CPU and disk. Time with half the cores busy counts half. */
  busyMs(): readonly number[];
}

export interface FileSystemSpace {
  readonly sizeBytes: number;
  readonly freeBytes: number;
}

/** A structured event for the recorder; concrete events are a discriminated union in `sim/store/events.ts`. */
export interface TraceEvent {
  readonly kind: string;
}

export interface Trace {
  emit(event: TraceEvent): void;
}

/** One incarnation of one node's process, as that process sees the world. */
export interface Host {
  readonly id: NodeId;
  /** Counts the starts of this node's process, from 1. The count is not stored on the disk, so it survives its loss. */
  readonly incarnation: number;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  readonly network: Network;
  readonly disk: Disk;
  readonly trace: Trace;
  /** Reports how busy the machine's resources are; undefined if the machine cannot measure that. */
  readonly resources?: Resources | undefined;
  /**
   * Crashes this process at once, as after a failed sync or a broken invariant. None of its handlers runs afterwards.
   */
  abort(reason: string): void;
}

/**
 * Starts a process on a host: builds the component, which is then driven by its handlers. Called at every (re)start.
 */
export type Boot = (host: Host) => void;
