import type { Notice } from '../../notices/notice.ts';
import type { Names } from './names.ts';

/** Origin of a trace, and what was found while reading it. */
export interface TraceOrigin {
  readonly path: string;
  /** Name of the format. */
  readonly format: string;
  readonly bytes: number;
  /** SHA-256 of the file as stored on disk, in hex. */
  readonly sha256: string;
  readonly lines: number;
  /** Malformed lines that were skipped. */
  readonly badLines: number;
  /** Well-formed lines that are not requests for an object, such as a header. */
  readonly otherLines: number;
  /** What was assumed about the file, or left out. */
  readonly notices: readonly Notice[];
  /** Records that followed a later one in the file, and were sorted. */
  readonly outOfOrder: number;
  /** Time 0 of the trace, in ms, from the format's own origin. */
  readonly startMs: number;
  /** Day of time 0 in UTC, `1995-08-01`, if the format's clock counts from 1970. */
  readonly date?: string;
}

/**
 * A recorded trace, or a part of one, in memory: one typed array a column, one element a request, sorted by time. Never
 * mutated.
 */
export interface Trace {
  readonly origin: TraceOrigin;
  readonly count: number;
  /**
   * From time 0, which is the first request or the beginning of the part, to the end of the last one's tick of the
   * clock or of the part.
   */
  readonly durationMs: number;
  /** From time 0, ascending; spread inside the format's grid. */
  readonly timeMs: Float64Array;
  /** Index into `keys`. */
  readonly key: Uint32Array;
  /** Index into `operations`. */
  readonly op: Uint8Array;
  /** As recorded; -1 if the line has none. */
  readonly sizeBytes: Float64Array;
  /** From 0 in order of appearance; -1 if the line names none. */
  readonly client: Int32Array;
  /** Response time; -1 if the line has none. Absent if no line has one. */
  readonly tookMs?: Float32Array;
  /** Length and start of the range that a get read; -1 if the line has none. Absent if no line has one. */
  readonly rangeBytes?: Float64Array;
  readonly firstByte?: Float64Array;
  /** Number of distinct clients. */
  readonly clientCount: number;
  /** Key names, in order of appearance. */
  readonly keys: Names;
  /** By key: the first recorded size, else the default. */
  readonly keySizeBytes: Float64Array;
  /** By key: 1 if the trace reads it before writing it. */
  readonly storedBefore: Uint8Array;
}
