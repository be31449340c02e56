import type { RandomStream } from '../host.ts';
/** The operations that recorded traces distinguish. */
export type RecordedOperation = 'get' | 'put' | 'head' | 'delete' | 'list';

/** An operation of a client. The `key` of a `list` is its prefix, that of a `copy` its target. */
export type Operation = RecordedOperation | 'copy';

/** The operations of recorded traces, in the order in which columns and tables hold them. */
export const operations: readonly RecordedOperation[] = ['get', 'put', 'head', 'delete', 'list'];

/** One request, as a client issues it. */
export interface TrafficRequest {
  /** When the client issues it, in ms from the start of the traffic. */
  atMs: number;
  op: Operation;
  key: string;
  /** Size of the object in bytes: as last put, or, for a put, the new size. 0 for a list. */
  sizeBytes: number;
  /** Number of the client (session) that issues it, from 0. */
  client: number;
  /** Absent for a plain request. */
  detail?: RequestDetail | undefined;
}

/** Range, condition and the like, which a plain request lacks. */
export interface RequestDetail {
  /** The byte range of a get or put. */
  readonly range?: { readonly startBytes: number; readonly lengthBytes: number } | undefined;
  /** A write's condition: the key is absent, or has the version that the client knows. */
  readonly condition?: 'if-absent' | 'if-match' | undefined;
  /** The source of a copy; by default the written key itself. */
  readonly from?: string | undefined;
  /** The client reads the key first, and writes when the read has returned. */
  readonly readFirst?: true | undefined;
  /** Whether a put uploads the object in parts. */
  readonly multipart?: true | undefined;
  /** A list returns only the next `limit` keys after `after`. */
  readonly next?: { readonly after: string; readonly limit: number } | undefined;
  /** A list groups keys up to the delimiter, and fetches all pages. */
  readonly delimiter?: string | undefined;
}

/** An object that must be stored before the traffic starts, since the traffic reads before it writes. */
export interface StoredObject {
  readonly key: string;
  readonly sizeBytes: number;
}

/**
 * Requests in order of `atMs`, pulled one by one. A source does not see answers. Synchronous: files are
 * read before the run.
 */
export interface TrafficSource {
  /**
   * The next request; undefined after the last. The next call overwrites the returned object.
   *
   * @param nowMs - Time of the request in a closed loop; in an open loop the source decides it.
   */
  next(nowMs?: number): TrafficRequest | undefined;
}

/**
 * Returns the random stream for a purpose. Arrivals, keys, operations and clients draw from separate
 * streams, so that a change to one leaves the others as they are (common random numbers).
 */
export type Streams = (purpose: string) => RandomStream;
