import { createHash } from 'node:crypto';
import { MAX_KEY_BYTES } from '../limits.ts';
import type { TraceRecord } from '../readers/format.ts';

/** Leaves room for the digest, and for a salt. */
const KEPT_BYTES = 960;

/**
 * The record itself if the store takes its key. Otherwise the key keeps its beginning, which gives its place among
 * ordered keys, and ends in a digest that keeps it distinct.
 */
export function storable(record: TraceRecord): TraceRecord {
  const { key, op } = record;
  // A UTF-16 unit makes at most three bytes.
  const isShort = 3 * key.length <= MAX_KEY_BYTES || Buffer.byteLength(key) <= MAX_KEY_BYTES;
  if (isShort && key.isWellFormed() && (key !== '' || op === 'list')) return record;
  const digest = createHash('sha256').update(key, 'utf16le').digest('hex').slice(0, 16);
  return { ...record, key: `${Buffer.from(key).toString('utf8', 0, KEPT_BYTES)}~${digest}` };
}
