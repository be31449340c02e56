import { randomUUID } from 'node:crypto';
import type { S3Request } from './request.ts';

/** A request that has ended, as log and metrics see it. It holds no credential and no signature. */
export interface Access {
  readonly id: string;
  readonly started: Date;
  readonly client: string | undefined;
  /**
   * The operation's name in the S3 API; `Unknown` if the request is not authenticated, or its operation is not
   * supported.
   */
  operation: string;
  bucket?: string;
  /** The objects that it names: several in DeleteObjects. */
  keys: readonly string[];
  /** The parameters that a replay needs. */
  query?: string;
  /** 499 if the client left before the answer began, as in nginx. */
  status: number;
  /** The code of the error, or `CutOff` if the answer is incomplete. */
  error?: string;
  /** The size of the whole object, even if only a range was read. */
  objectBytes?: number | undefined;
  receivedBytes: number;
  sentBytes: number;
  durationMs: number;
}

export function newAccess(started: Date, client: string | undefined): Access {
  const amounts = { receivedBytes: 0, sentBytes: 0, durationMs: 0 };
  return { id: randomUUID(), started, client, operation: 'Unknown', keys: [], status: 499, ...amounts };
}

const LOGGED_PARAMETERS = ['prefix', 'uploadId', 'partNumber'];

export function noteRequest(access: Access, { bucket, key, query }: S3Request): void {
  access.bucket = bucket;
  access.keys = key === '' ? [] : [key];
  access.query = [...query]
    .filter(([name]) => LOGGED_PARAMETERS.includes(name))
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join('&');
}
