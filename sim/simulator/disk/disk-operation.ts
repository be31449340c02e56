import type { DiskError, DiskHandler, DiskResult } from '../../host.ts';
import type { EventHandler } from '../kernel/kernel.ts';
import type { PauseGate } from '../queueing/pause-gate.ts';
import { takeStopwatch } from '../queueing/stopwatch.ts';
import type { SimulatedFile, TruncatedTail } from './simulated-file.ts';

export type DiskOperationKind = 'append' | 'read' | 'sync' | 'truncate' | 'list' | 'remove';

/** A fault's effect on disk operations. */
export interface DiskOverlay {
  /** Looks at an operation as it goes into service: may change its times, its result or, for a read, the bytes. */
  apply(operation: DiskOperation): void;
  /** Set if the fault makes a share of the reads fail. */
  readonly failedReads?: { readonly share: number; readonly isPermanent: boolean } | undefined;
  /** Set if the fault makes every read of some places fail. */
  readonly badSectors?: {
    readonly isPermanent: boolean;
    includes(file: SimulatedFile, offset: number, lengthBytes: number): boolean;
  };
  /** When the fault first made an operation fail. */
  readonly firstFailureMs?: number | undefined;
}

/** The result of operations that succeed and return nothing. */
export const OK_RESULT: DiskResult = Object.freeze({ ok: true });
/** The results of operations that fail. */
export const ERROR_RESULTS: { readonly [error in DiskError]: DiskResult } = {
  'no-space': Object.freeze({ ok: false, error: 'no-space' }),
  'io-error': Object.freeze({ ok: false, error: 'io-error' }),
  'not-found': Object.freeze({ ok: false, error: 'not-found' }),
  'out-of-range': Object.freeze({ ok: false, error: 'out-of-range' }),
};

/** Events of an operation: its service is over; a read has finished seeking. */
export const SERVICE_DONE = 0;
export const SEEK_DONE = 2;
/** The event of a result that needs no disk time: it was cached, or has waited for a paused process. */
export const RESULT_READY = 1;

/** The disk that serves an operation. */
interface OperationServer {
  readonly round: number;
  readonly gate: PauseGate;
  accessed(operation: DiskOperation): void;
  served(operation: DiskOperation): void;
}

/** One operation on its way through a disk. */
export class DiskOperation implements EventHandler {
  readonly kind: DiskOperationKind;
  readonly fileName: string;
  readonly file: SimulatedFile | undefined;
  /** The access time before the transfer. Access times of different operations overlap. */
  accessMs: number;
  /** The transfer time on the disk's single channel, which serves one operation at a time. */
  transferMs: number;
  /** How many times longer the operation takes than on a healthy disk. */
  slowdown = 1;
  /** The part of `accessMs` that is only a wait, as for the end of a stall. A slow disk does not stretch it. */
  heldMs = 0;
  result: DiskResult;
  /** Where a read begins, or a truncation cuts. */
  offset = 0;
  /** For a read: how many bytes it asks for. */
  lengthBytes = 0;
  /** For a sync: the prefix that it makes durable. */
  syncedBytes = 0;
  /** For a truncation: what it cut off. */
  cut: TruncatedTail | undefined;
  readonly stopwatch = takeStopwatch();
  readonly #server: OperationServer;
  readonly #round: number;
  readonly #handler: DiskHandler;
  readonly #tag: number;

  constructor(
    server: OperationServer,
    kind: DiskOperationKind,
    fileName: string,
    file: SimulatedFile | undefined,
    accessMs: number,
    transferMs: number,
    result: DiskResult,
    handler: DiskHandler,
    tag: number,
  ) {
    this.#server = server;
    this.#round = server.round;
    this.kind = kind;
    this.fileName = fileName;
    this.file = file;
    this.accessMs = accessMs;
    this.transferMs = transferMs;
    this.result = result;
    this.#handler = handler;
    this.#tag = tag;
  }

  at(offset: number, lengthBytes = 0): this {
    this.offset = offset;
    this.lengthBytes = lengthBytes;
    return this;
  }

  hold(ms: number): void {
    this.accessMs += ms;
    this.heldMs += ms;
  }

  onEvent(op: number): void {
    if (this.#round !== this.#server.round) return;
    if (op === SEEK_DONE) {
      this.#server.accessed(this);
      return;
    }
    if (op === SERVICE_DONE) this.#server.served(this);
    // The disk continues while the process is stopped; the process gets the result later.
    if (this.#server.gate.closed) this.#server.gate.defer(this, RESULT_READY);
    else this.#handler.onDisk(this.#tag, this.result);
  }
}
