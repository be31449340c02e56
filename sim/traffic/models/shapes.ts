import type { RandomStream } from '../../host.ts';
import type { Operation, RequestDetail, TrafficRequest } from '../request.ts';
import type { KeySpace } from './keys.ts';

/** A form of request that a mix can contain. */
export interface RequestShape {
  readonly op: Operation;
  /** Whether the key is new. */
  readonly fresh?: true;
  /** Draws the range, condition and the like, and may change the request's key. Absent for a plain request. */
  readonly detail?: (request: TrafficRequest, keys: KeySpace, stream: RandomStream) => RequestDetail;
}

/** Highest limit of a `listNext`: YCSB's `maxscanlength`. */
const MAX_SCAN_KEYS = 100;

/** By name in a mix. Weights are summed in this order, so it decides which request a draw gives: append only. */
export const shapes = {
  get: { op: 'get' },
  put: { op: 'put' },
  head: { op: 'head' },
  delete: { op: 'delete' },
  list: { op: 'list' },
  copy: copy(undefined),
  getRange: { op: 'get', detail: range },
  putIfAbsent: { op: 'put', detail: () => ({ condition: 'if-absent' }) },
  putIfMatch: { op: 'put', detail: () => ({ condition: 'if-match' }) },
  deleteIfMatch: { op: 'delete', detail: () => ({ condition: 'if-match' }) },
  copyIfAbsent: copy('if-absent'),
  listFolders: { op: 'list', detail: () => ({ delimiter: '/' }) },
  listNext: {
    op: 'list',
    detail: ({ key }, _keys, stream) => ({ next: { after: key, limit: 1 + below(stream, MAX_SCAN_KEYS) } }),
  },
  readModifyWrite: { op: 'put', detail: () => ({ readFirst: true }) },
  insert: { op: 'put', fresh: true },
  putRange: { op: 'put', detail: range },
  putMultipart: { op: 'put', detail: () => ({ multipart: true }) },
} as const satisfies Record<string, RequestShape>;

export type ShapeName = keyof typeof shapes;

export const shapeNames = Object.keys(shapes) as readonly ShapeName[];

/** Copies the drawn key to a random one. */
function copy(condition: RequestDetail['condition']): RequestShape {
  return {
    op: 'copy',
    detail(request, keys, stream) {
      const from = request.key;
      request.key = keys.name(below(stream, keys.count));
      return { from, condition };
    },
  };
}

/** A random range of at least one byte; none for an empty object. */
function range({ sizeBytes }: TrafficRequest, _keys: KeySpace, stream: RandomStream): RequestDetail {
  if (sizeBytes === 0) return {};
  const startBytes = below(stream, sizeBytes);
  return { range: { startBytes, lengthBytes: 1 + below(stream, sizeBytes - startBytes) } };
}

/** Object sizes may exceed the range of the stream's own `below`. */
function below(stream: RandomStream, bound: number): number {
  return Math.floor(stream.next() * bound);
}
