import { createBucket, deleteBucket, listBuckets, requireBucket } from './buckets.ts';
import { S3Error } from './errors.ts';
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
import type { Payload } from './payload.ts';
import { appendObject, patchObject } from './range-writes.ts';
import { checkVersionId, getObject, getObjectTagging } from './reads.ts';
import type { Reply, S3Request } from './request.ts';
import type { Store } from './store.ts';
import { copyObject, deleteObject, deleteObjects, putObject } from './writes.ts';
import { xmlReply } from './xml.ts';

/** What the handler of an operation is given. */
export interface Call {
  readonly request: S3Request;
  readonly payload: Payload;
  readonly store: Store;
  readonly region: string;
}

/** By method, path, subresource, and the header that makes a PUT something else. */
const OPERATIONS: Readonly<Record<string, (call: Call) => Reply | Promise<Reply>>> = {
  'GET /': listBuckets,
  'PUT /bucket': createBucket,
  'HEAD /bucket': ({ region }) => ({ headers: { 'x-amz-bucket-region': region } }),
  'DELETE /bucket': deleteBucket,
  'GET /bucket': listObjects,
  'GET /bucket?list-type': listObjectsV2,
  'GET /bucket?versions': listObjectVersions,
  'GET /bucket?uploads': listUploads,
  'GET /bucket?location': ({ region }) =>
    xmlReply('LocationConstraint', { '#text': region === 'us-east-1' ? '' : region }),
  'GET /bucket?versioning': () => xmlReply('VersioningConfiguration', {}),
  'GET /bucket?object-lock': () => {
    throw new S3Error('ObjectLockConfigurationNotFoundError', 'Buckets have no object lock.');
  },
  'POST /bucket?delete': deleteObjects,
  'GET /bucket/key': getObject,
  'HEAD /bucket/key': getObject,
  'GET /bucket/key?partNumber': getObject,
  'HEAD /bucket/key?partNumber': getObject,
  'GET /bucket/key?tagging': getObjectTagging,
  'PUT /bucket/key': putObject,
  'PUT /bucket/key with x-amz-copy-source': copyObject,
  'PUT /bucket/key with x-amz-write-offset-bytes': appendObject,
  'PATCH /bucket/key': patchObject,
  'DELETE /bucket/key': deleteObject,
  'POST /bucket/key?uploads': createUpload,
  'PUT /bucket/key?partNumber&uploadId': uploadPart,
  'PUT /bucket/key?partNumber&uploadId with x-amz-copy-source': uploadPartCopy,
  'GET /bucket/key?uploadId': listParts,
  'POST /bucket/key?uploadId': completeUpload,
  'DELETE /bucket/key?uploadId': abortUpload,
};

/** Subresources that have a value. All others, such as `?acl`, are known by having none. */
const SELECTORS = ['list-type', 'partNumber', 'uploadId'];
/** Parameters that clients may send empty. */
const ARGUMENT =
  /^(prefix|delimiter|continuation-token|start-after|encoding-type|fetch-owner|versionId|.*marker|(max|response|x)-.*)$/i;
const SELECTING_HEADERS = ['x-amz-copy-source', 'x-amz-write-offset-bytes', 'content-range'];

/** Ignoring these would let a client believe that its object is encrypted, locked, tagged or shared. */
const UNSUPPORTED_HEADER =
  /^x-amz-(.*server-side-encryption|(bucket-)?object-lock|grant-|tagging$|acl$|website-redirect)/;
const HARMLESS_VALUES = ['', 'false', 'private', 'bucket-owner-full-control', 'bucket-owner-read'];

export async function route(call: Call): Promise<Reply> {
  const { request, store } = call;
  const name = operationName(request);
  const operation = OPERATIONS[name];
  if (operation === undefined) throw new S3Error('NotImplemented', `${name} is not supported.`);
  for (const [header, value] of [...request.headers, ...request.query]) {
    if (UNSUPPORTED_HEADER.test(header.toLowerCase()) && !HARMLESS_VALUES.includes(value.toLowerCase()))
      throw new S3Error('NotImplemented', `The header ${header} is not supported.`);
  }
  // Presigners move headers into the query. Taken for a plain PUT, such a copy or append would replace the object.
  const presigned = [...request.query].find(([parameter]) => SELECTING_HEADERS.includes(parameter.toLowerCase()));
  if (presigned !== undefined) throw new S3Error('NotImplemented', `${presigned[0]} is supported as a header only.`);
  checkVersionId(request.parameter('versionId'));
  if (operation !== listBuckets && operation !== createBucket) await requireBucket(store, request.bucket);
  return operation(call);
}

/** An unknown subresource is part of the name, so `PUT /bucket/key?acl` can never overwrite the object. */
function operationName({ method, bucket, key, query, headers }: S3Request): string {
  const path = key !== '' ? '/bucket/key' : bucket !== '' ? '/bucket' : '/';
  // A read may carry any further parameter with a value, as browsers add to get past a cache.
  const isRead = method === 'GET' || method === 'HEAD';
  const subresources = [...query]
    .filter(([name, value]) => !ARGUMENT.test(name) && (!isRead || value === '' || SELECTORS.includes(name)))
    .map(([name]) => name)
    .sort()
    .join('&');
  const selecting = method === 'PUT' ? SELECTING_HEADERS.filter((name) => headers.has(name)) : [];
  return [`${method} ${path}${subresources && `?${subresources}`}`, ...selecting].join(' with ');
}
