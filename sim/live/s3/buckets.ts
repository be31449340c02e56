import { LISTED, modifiedOf, OWNER } from './attributes.ts';
import { invalid, S3Error } from './errors.ts';
import { BUCKETS, isBucketName, PARTS, UPLOADS } from './layout.ts';
import type { Reply } from './request.ts';
import type { Call } from './router.ts';
import type { Store } from './store.ts';
import { xmlReply } from './xml.ts';

export async function requireBucket(store: Store, bucket: string): Promise<void> {
  if (!isBucketName(bucket) || (await store.find(BUCKETS + bucket)) === undefined)
    throw new S3Error('NoSuchBucket', `The bucket '${bucket}' does not exist.`);
}

/** Creating a bucket that exists changes nothing and succeeds, as in Amazon's us-east-1. */
export async function createBucket({ store, request: { bucket } }: Call): Promise<Reply> {
  if (!isBucketName(bucket))
    throw invalid(
      'InvalidBucketName',
      'bucket',
      bucket,
      'a DNS name of 3 to 63 lower-case letters, digits, dots and hyphens',
    );
  await store.put(BUCKETS + bucket, new Uint8Array(0), { modified: store.now().toISOString() }, { kind: 'if-absent' });
  return { headers: { location: `/${bucket}` } };
}

export async function deleteBucket({ store, request: { bucket } }: Call): Promise<Reply> {
  const { entries } = await store.page({ prefix: `${bucket}/`, limit: 1 });
  if (entries.length > 0) throw new S3Error('BucketNotEmpty', `The bucket '${bucket}' still has objects.`);
  await store.deleteUnder(`${UPLOADS}${bucket}/`);
  await store.deleteUnder(`${PARTS}${bucket}/`);
  await store.delete(BUCKETS + bucket);
  return { status: 204 };
}

export async function listBuckets({ store, request }: Call): Promise<Reply> {
  const prefix = request.parameter('prefix');
  const all = (await store.entries(BUCKETS + (prefix ?? ''), LISTED))
    .map((entry) => ({ Name: entry.key.slice(BUCKETS.length), CreationDate: modifiedOf(entry) }))
    .filter(({ Name }) => Name > (request.parameter('continuation-token') ?? ''));
  const shown = all.slice(0, request.count('max-buckets'));
  return xmlReply('ListAllMyBucketsResult', {
    Owner: OWNER,
    Buckets: { Bucket: shown },
    Prefix: prefix,
    ContinuationToken: shown.length < all.length ? shown.at(-1)?.Name : undefined,
  });
}
