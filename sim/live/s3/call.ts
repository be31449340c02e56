import type { RequestBody } from './payload.ts';
import type { S3Request } from './request.ts';
import type { Store } from './store.ts';

/** What the handler of an operation is given. */
export interface Call {
  readonly request: S3Request;
  readonly payload: RequestBody;
  readonly store: Store;
  readonly region: string;
  /** Scheme and host, as the client called them. */
  readonly origin: string;
}
