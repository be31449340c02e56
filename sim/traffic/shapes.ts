import type { Operation, RequestDetail } from './request.ts';

/** A form of request that a mix can contain. */
export interface RequestShape {
  readonly op: Operation;
  /** False if the request has details, which take further draws. */
  readonly plain: boolean;
  /** A get or put of a byte range. */
  readonly ranged: boolean;
  readonly condition: RequestDetail['condition'];
  /** A list of folders, over all its pages. */
  readonly grouped: boolean;
  /** A list of the next keys after one. */
  readonly next: boolean;
  /** A write after a read of the same key. */
  readonly readFirst: boolean;
  /** A put in parts. */
  readonly multipart: boolean;
  /** The key is new. */
  readonly fresh: boolean;
}

const plain = (op: Operation): RequestShape => ({
  op,
  plain: true,
  ranged: false,
  condition: undefined,
  grouped: false,
  next: false,
  readFirst: false,
  multipart: false,
  fresh: false,
});
const detailed = (op: Operation, detail: Partial<RequestShape> = {}): RequestShape => ({
  ...plain(op),
  plain: false,
  ...detail,
});

/** By name in a mix. Weights are summed in this order, so it decides which request a draw gives: append only. */
export const shapes = {
  get: plain('get'),
  put: plain('put'),
  head: plain('head'),
  delete: plain('delete'),
  list: plain('list'),
  copy: detailed('copy'),
  getRange: detailed('get', { ranged: true }),
  putIfAbsent: detailed('put', { condition: 'if-absent' }),
  putIfMatch: detailed('put', { condition: 'if-match' }),
  deleteIfMatch: detailed('delete', { condition: 'if-match' }),
  copyIfAbsent: detailed('copy', { condition: 'if-absent' }),
  listFolders: detailed('list', { grouped: true }),
  listNext: detailed('list', { next: true }),
  readModifyWrite: detailed('put', { readFirst: true }),
  insert: { ...plain('put'), fresh: true },
  putRange: detailed('put', { ranged: true }),
  putMultipart: detailed('put', { multipart: true }),
} as const satisfies Record<string, RequestShape>;

export type ShapeName = keyof typeof shapes;

/** In the order of the table. */
export const shapeNames = Object.keys(shapes) as readonly ShapeName[];
