import {
  createBucket,
  deleteBucket,
  getBucketLocation,
  getBucketVersioning,
  getObjectLockConfiguration,
  headBucket,
  listBuckets,
  requireBucket,
} from './buckets.ts';
import type { Call } from './call.ts';
import { S3Error } from './errors.ts';
import { checkHeaders, HEADERS } from './header-rules.ts';
import { listObjects, listObjectsV2, listObjectVersions } from './listing.ts';
import {
  abortUpload,
  completeUpload,
  createUpload,
  listParts,
  listUploads,
  uploadPart,
  uploadPartCopy,
} from './multipart.ts';
import { appendObject, patchObject } from './range-writes.ts';
import { checkVersionId, getObject, getObjectTagging } from './reads.ts';
import type { Reply, S3Request } from './request.ts';
import { copyObject, deleteObject, deleteObjects, putObject } from './writes.ts';

interface Operation {
  /** The operation's name in the S3 API reference. */
  readonly name: string;
  readonly handle: (call: Call) => Reply | Promise<Reply>;
  readonly takesBody: boolean;
  /** The headers that it honours, beyond those of all operations. */
  readonly headers: readonly RegExp[];
}

function plain(name: string, handle: Operation['handle'], ...headers: RegExp[]): Operation {
  return { name, handle, headers, takesBody: false };
}

function withBody(name: string, handle: Operation['handle'], ...headers: RegExp[]): Operation {
  return { name, handle, headers, takesBody: true };
}

const { checksum, etagConditions, copySource } = HEADERS;

/** The supported operations, by method, path, subresource, and the header that makes a PUT something else. */
const OPERATIONS: Readonly<Record<string, Operation>> = {
  'GET /': plain('ListBuckets', listBuckets),
  'PUT /bucket': withBody('CreateBucket', createBucket),
  'HEAD /bucket': plain('HeadBucket', headBucket),
  'DELETE /bucket': plain('DeleteBucket', deleteBucket),
  'GET /bucket': plain('ListObjects', listObjects),
  'GET /bucket?list-type': plain('ListObjectsV2', listObjectsV2),
  'GET /bucket?versions': plain('ListObjectVersions', listObjectVersions),
  'GET /bucket?uploads': plain('ListMultipartUploads', listUploads),
  'GET /bucket?location': plain('GetBucketLocation', getBucketLocation),
  'GET /bucket?versioning': plain('GetBucketVersioning', getBucketVersioning),
  'GET /bucket?object-lock': plain('GetObjectLockConfiguration', getObjectLockConfiguration),
  'POST /bucket?delete': withBody('DeleteObjects', deleteObjects, checksum),
  'GET /bucket/key': plain('GetObject', getObject),
  'HEAD /bucket/key': plain('HeadObject', getObject),
  'GET /bucket/key?partNumber': plain('GetObject', getObject),
  'HEAD /bucket/key?partNumber': plain('HeadObject', getObject),
  'GET /bucket/key?tagging': plain('GetObjectTagging', getObjectTagging),
  'PUT /bucket/key': withBody('PutObject', putObject, checksum, etagConditions),
  'PUT /bucket/key with x-amz-copy-source': plain('CopyObject', copyObject, copySource, etagConditions),
  'PUT /bucket/key with x-amz-write-offset-bytes': withBody(
    'AppendObject',
    appendObject,
    checksum,
    etagConditions,
    HEADERS.writeOffset,
  ),
  'PATCH /bucket/key': withBody('PatchObject', patchObject, checksum, etagConditions, HEADERS.contentRange),
  'DELETE /bucket/key': plain('DeleteObject', deleteObject, HEADERS.deleteConditions),
  'POST /bucket/key?uploads': plain('CreateMultipartUpload', createUpload),
  'PUT /bucket/key?partNumber&uploadId': withBody('UploadPart', uploadPart, checksum),
  'PUT /bucket/key?partNumber&uploadId with x-amz-copy-source': plain(
    'UploadPartCopy',
    uploadPartCopy,
    copySource,
    HEADERS.copyRange,
  ),
  'GET /bucket/key?uploadId': plain('ListParts', listParts),
  'POST /bucket/key?uploadId': withBody(
    'CompleteMultipartUpload',
    completeUpload,
    checksum,
    etagConditions,
    HEADERS.objectSize,
  ),
  'DELETE /bucket/key?uploadId': plain('AbortMultipartUpload', abortUpload, HEADERS.abortCondition),
};

/** Subresources that have a value. All others, such as `?acl`, are known by having none. */
const SELECTORS = ['list-type', 'partNumber', 'uploadId'];
/** Parameters of all operations. Those that begin with `x-amz-` count as headers. */
const COMMON_ARGUMENT = /^(versionId$|[xX]-)/;
/** Parameters of reads that clients may send empty. */
const READ_ARGUMENT =
  /^(prefix|delimiter|continuation-token|start-after|encoding-type|fetch-owner|.*marker|(max|response|bucket)-.*)$/i;
const SELECTING_HEADERS = ['x-amz-copy-source', 'x-amz-write-offset-bytes'];

export function operationOf(request: S3Request): Operation {
  if (request.lacksKey)
    throw new S3Error(
      'InvalidRequest',
      'An object needs bucket and key. For a bucket in the host name, set s3.domain.',
    );
  const route = routeOf(request);
  const operation = OPERATIONS[route];
  if (operation === undefined) throw new S3Error('NotImplemented', `${route} is not supported.`);
  return operation;
}

export async function perform({ name, handle, headers, takesBody }: Operation, call: Call): Promise<Reply> {
  const { request, store, payload } = call;
  checkHeaders(request, name, headers);
  checkVersionId(request.parameter('versionId'));
  if (!takesBody) await payload.requireEmpty(name);
  if (handle !== listBuckets && handle !== createBucket) await requireBucket(store, request.bucket);
  return handle(call);
}

/** An unknown subresource is part of the name, so `PUT /bucket/key?acl` can never overwrite the object. */
function routeOf({ method, isRead, bucket, key, query, headers }: S3Request): string {
  const path = key !== '' ? '/bucket/key' : bucket !== '' ? '/bucket' : '/';
  // A read may carry any further parameter with a value, as browsers add to get past a cache.
  const isReadArgument = (name: string, value: string) =>
    READ_ARGUMENT.test(name) || (value !== '' && !SELECTORS.includes(name));
  const subresources = [...query]
    .filter(([name, value]) => !COMMON_ARGUMENT.test(name) && !(isRead && isReadArgument(name, value)))
    .map(([name]) => name)
    .sort()
    .join('&');
  const selecting = method === 'PUT' ? SELECTING_HEADERS.filter((name) => headers.has(name)) : [];
  return [`${method} ${path}${subresources && `?${subresources}`}`, ...selecting].join(' with ');
}
