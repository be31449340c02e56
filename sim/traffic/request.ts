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
  /** Of a get or put: the bytes that are read or written. */
  readonly range?: { readonly startBytes: number; readonly lengthBytes: number } | undefined;
  /** Of a write: only if the key has no version, or only over the version that the client knows. */
  readonly condition?: 'if-absent' | 'if-match' | undefined;
  /** Of a copy: the key whose newest version is copied; by default the written key itself. */
  readonly from?: string | undefined;
  /** Of a write: the client reads the key first, and writes when the read has returned. */
  readonly readFirst?: true | undefined;
  /** Of a put: the object is uploaded in parts. */
  readonly multipart?: true | undefined;
  /** Of a list: only the next `limit` keys after `after`. */
  readonly next?: { readonly after: string; readonly limit: number } | undefined;
  /** Of a list: keys are grouped up to it, and all pages are fetched, not only the first. */
  readonly delimiter?: string | undefined;
}

/** An object that must be stored before the traffic starts, since the traffic reads before it writes. */
export interface StoredObject {
  readonly key: string;
  readonly sizeBytes: number;
}
