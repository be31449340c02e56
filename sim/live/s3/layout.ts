import { randomBytes } from 'node:crypto';
import { MAX_KEY_BYTES } from '../../store/client/validate.ts';
import { invalid } from './errors.ts';

/**
 * Where the endpoint keeps things in the store. No bucket's name begins with a dot, so no request can name these keys.
 */

/** `BUCKET`: an empty object for each bucket. */
export const BUCKETS = '.s3/buckets/';
/** `BUCKET/ID`: an empty object for each open multipart upload, with the attributes of the object to come. */
export const UPLOADS = '.s3/uploads/';
/** `BUCKET/ID/NUMBER`: its parts. */
export const PARTS = '.s3/parts/';
/** `ID/NUMBER`: the blocks of a body that is still arriving. */
export const STAGED = '.s3/staged/';

export interface ObjectName {
  readonly bucket: string;
  readonly key: string;
}

export function storeKey({ bucket, key }: ObjectName): string {
  const keyBytes = Buffer.byteLength(key);
  const maxBytes = MAX_KEY_BYTES - bucket.length - 1;
  if (keyBytes > maxBytes)
    throw invalid('KeyTooLongError', 'length of the key', keyBytes, `at most ${maxBytes} bytes in this bucket`);
  return `${bucket}/${key}`;
}

export function isBucketName(name: string): boolean {
  return /^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(name) && !/\.\.|\.-|-\.|^\d+(\.\d+){3}$/.test(name);
}

/** Ids sort by their time. */
export function newId(now: Date): string {
  return now.getTime().toString(16).padStart(12, '0') + randomBytes(10).toString('hex');
}

export function timeOfId(id: string): Date {
  return new Date(Number.parseInt(id.slice(0, 12), 16));
}
