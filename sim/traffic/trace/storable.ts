import { createHash } from 'node:crypto';
import { MAX_KEY_BYTES } from '../limits.ts';
import type { TraceRecord } from '../readers/format.ts';

/** How much of an overlong key is kept. This leaves room for the digest and for a salt. */
const KEPT_BYTES = 960;

/**
 * Returns the record unchanged if the store accepts its key. Otherwise the key is cut short, which keeps its place in
 * the sort order, and gets a digest that keeps it distinct.
 */
export function withStorableKey(record: TraceRecord): TraceRecord {
  const { key, op } = record;
  // A UTF-16 unit makes at most three bytes.
  const isShort = 3 * key.length <= MAX_KEY_BYTES || Buffer.byteLength(key) <= MAX_KEY_BYTES;
  if (isShort && key.isWellFormed() && (key !== '' || op === 'list')) return record;
  const digest = createHash('sha256').update(key, 'utf16le').digest('hex').slice(0, 16);
  return { ...record, key: `${Buffer.from(key).toString('utf8', 0, KEPT_BYTES)}~${digest}` };
}
