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

/**
 * The request shapes, by their name in a mix. Only append to this list: its order decides which request a random draw
 * gives.
 */
export const shapes = {
  get: { op: 'get' },
  put: { op: 'put' },
  head: { op: 'head' },
  delete: { op: 'delete' },
  list: { op: 'list' },
  copy: copyShape(undefined),
  getRange: { op: 'get', detail: drawRange },
  putIfAbsent: { op: 'put', detail: () => ({ condition: 'if-absent' }) },
  putIfMatch: { op: 'put', detail: () => ({ condition: 'if-match' }) },
  deleteIfMatch: { op: 'delete', detail: () => ({ condition: 'if-match' }) },
  copyIfAbsent: copyShape('if-absent'),
  listFolders: { op: 'list', detail: () => ({ delimiter: '/' }) },
  listNext: {
    op: 'list',
    detail: ({ key }, _keys, stream) => ({ next: { after: key, limit: 1 + drawBelow(stream, MAX_SCAN_KEYS) } }),
  },
  readModifyWrite: { op: 'put', detail: () => ({ readFirst: true }) },
  insert: { op: 'put', fresh: true },
  putRange: { op: 'put', detail: drawRange },
  putMultipart: { op: 'put', detail: () => ({ multipart: true }) },
} as const satisfies Record<string, RequestShape>;

export type ShapeName = keyof typeof shapes;

export const shapeNames = Object.keys(shapes) as readonly ShapeName[];

/** A request that copies the drawn key to a random key. */
function copyShape(condition: RequestDetail['condition']): RequestShape {
  return {
    op: 'copy',
    detail(request, keys, stream) {
      const from = request.key;
      request.key = keys.name(drawBelow(stream, keys.count));
      return { from, condition };
    },
  };
}

/** A random range of at least one byte; none for an empty object. */
function drawRange({ sizeBytes }: TrafficRequest, _keys: KeySpace, stream: RandomStream): RequestDetail {
  if (sizeBytes === 0) return {};
  const startBytes = drawBelow(stream, sizeBytes);
  return { range: { startBytes, lengthBytes: 1 + drawBelow(stream, sizeBytes - startBytes) } };
}

/** Draws an integer below `bound`. Object sizes may exceed the range of the stream's own `below`. */
function drawBelow(stream: RandomStream, bound: number): number {
  return Math.floor(stream.next() * bound);
}
