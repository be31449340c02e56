import type { Notice } from '../../notices/notice.ts';
import type { StoredObject } from '../request.ts';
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
  /** The number of records that were out of order in the file, and had to be sorted. */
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
   * The length of the trace, from its first request to the end of the last request's clock tick. For a part of a trace,
   * the length of that part.
   */
  readonly durationMs: number;
  /** The time of each request from 0, ascending. Requests with equal logged times are spread over their clock tick. */
  readonly timeMs: Float64Array;
  /** Index into `keys`. */
  readonly key: Uint32Array;
  /** Index into `operations`. */
  readonly op: Uint8Array;
  /** The object size that each request's line gives; -1 if it has none. */
  readonly sizeBytes: Float64Array;
  /** The client of each request, numbered in order of appearance; -1 if the line names none. */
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
  /** For each key, its first recorded size, or else the default size. */
  readonly keySizeBytes: Float64Array;
  /** For each key, 1 if the trace reads it before writing it, so that it must be stored beforehand. */
  readonly storedBefore: Uint8Array;
  /** Set if this is a part of a longer trace: the objects from before it whose first request in it is a put. */
  readonly overwritten?: readonly StoredObject[];
}
