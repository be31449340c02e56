import { findBucket } from './buckets.ts';
import { S3Error } from './errors.ts';
import type { S3Request } from './request.ts';
import type { Store } from './store.ts';

const LIST_BUCKETS_PARAMETER = /^(x-.+|max-buckets|bucket-region)$/i;
/** These clients mark each put of an object, by `x-id`, a digest or a content type. curl does not. */
const SDK = /aws-|boto|minio|rclone/i;
const OBJECT_HEADER = /^x-amz-(checksum-.+|trailer|meta-.+|copy-source)$/;

/**
 * `NAME.localhost` may be a bucket's virtual host, or the endpoint's own name. It is the latter if there is no such
 * bucket, and the request makes sense with the bucket in its path.
 *
 * @param request - Read as path style.
 */
export async function isPathStyle(request: S3Request, name: string, store: Store): Promise<boolean> {
  const { method, bucket, key } = request;
  if (request.lacksKey || (await findBucket(store, name)) !== undefined) return false;
  if (bucket === '') return method === 'GET' && isListBuckets(request);
  if (method !== 'PUT' || key !== '') return (await findBucket(store, bucket)) !== undefined;
  if (!isCreateBucket(request)) return false;
  if (bucket !== name) return true;
  throw new S3Error('InvalidRequest', `This bucket would take over ${name}.localhost. Set s3.domain to that name.`);
}

/** The JavaScript SDK names this operation, and lists objects without any parameter. */
function isListBuckets({ headers, query }: S3Request): boolean {
  if (query.get('x-id') === 'ListBuckets') return true;
  if (headers.get('user-agent')?.includes('aws-sdk-js/3')) return false;
  return [...query.keys()].every((name) => LIST_BUCKETS_PARAMETER.test(name));
}

/** The put of an empty object into a missing bucket looks much the same, and must not be acknowledged. */
function isCreateBucket({ headers }: S3Request): boolean {
  if (!SDK.test(headers.get('user-agent') ?? '')) return false;
  if ([...headers.keys()].some((name) => OBJECT_HEADER.test(name))) return false;
  // `createBucket` refuses any body but a configuration.
  if (Number(headers.get('content-length')) > 0) return true;
  return !headers.has('content-md5') && [undefined, 'application/xml'].includes(headers.get('content-type'));
}
