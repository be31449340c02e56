import { createHash } from 'node:crypto';
import { z } from 'zod';
import { byName } from '../../base/names.ts';
import type { ByteRange } from '../../store/messages/block.ts';
import type { ListEntry } from '../../store/messages/metadata.ts';
import { type Attributes, MAX_COMPOSED_BLOCKS, type ObjectVersion } from '../../store/model.ts';
import { attribute, checksumElement, etagOf, LISTED, metadataIn, metadataOf, modifiedOf, OWNER } from './attributes.ts';
import { keepInBucket } from './bucket-mark.ts';
import type { Call } from './call.ts';
import { CHECKSUM_ALGORITHM, CHECKSUM_TYPE, CHECKSUMS } from './checksums.ts';
import { retryConflicts, unquoted, writeIfAllowed } from './conditions.ts';
import { invalid, S3Error } from './errors.ts';
import { newId, PARTS, storeKey, timeOfId, UPLOADS } from './layout.ts';
import { encoded, pageLimit } from './listing.ts';
import { Content, checkSize } from './payload.ts';
import { copySource } from './reads.ts';
import type { Reply, S3Request } from './request.ts';
import { MAX_BODY_BYTES, receive } from './staging.ts';
import type { Store } from './store.ts';
import { algorithmOf, checkDeclaredChecksum, checksumOfParts, checksumWanted } from './upload-checksum.ts';
import { element, readXml, xmlReply } from './xml.ts';

/** Multipart uploads. An upload and its parts are objects of the store (layout.ts), so any endpoint can continue it. */

const MAX_PARTS = 10_000;
const MIN_PART_BYTES = 5 * 1024 * 1024;
const PART_ATTRIBUTES = [...LISTED, ...CHECKSUMS.map(({ header }) => header)];
const OWNERSHIP = { Initiator: OWNER, Owner: OWNER, StorageClass: 'STANDARD' };

export async function createUpload({ store, request }: Call): Promise<Reply> {
  const id = newId(store.now());
  const checksum = checksumWanted(request);
  const attributes = { ...metadataIn(request), ...checksum, target: storeKey(request) };
  await store.put(`${UPLOADS}${request.bucket}/${id}`, new Uint8Array(0), attributes);
  return xmlReply(
    'InitiateMultipartUploadResult',
    { Bucket: request.bucket, Key: request.key, UploadId: id },
    { headers: checksum },
  );
}

export async function uploadPart(call: Call): Promise<Reply> {
  const content = call.payload.content(MAX_BODY_BYTES, algorithmOf(await requireUpload(call)));
  await storePart(call, content);
  return { headers: content.digests };
}

/** The bytes pass through the endpoint, because the part needs their MD5. */
export async function uploadPartCopy(call: Call): Promise<Reply> {
  const upload = await requireUpload(call);
  const source = await copySource(call);
  const range = copiedRange(call.request, source);
  checkSize(range.lengthBytes, MAX_BODY_BYTES);
  const content = new Content(call.store.read(source, range), algorithmOf(upload));
  const modified = await storePart(call, content);
  return xmlReply('CopyPartResult', {
    ETag: content.digests.etag,
    LastModified: modified,
    ...checksumElement(content.digests),
  });
}

const partSchema = z.looseObject({ PartNumber: z.coerce.number().int(), ETag: z.string() });
const completionSchema = z.object({ CompleteMultipartUpload: element({ Part: z.array(partSchema).max(MAX_PARTS) }) });

interface Completed {
  readonly attributes: Attributes;
  readonly sizeBytes: number;
}

export async function completeUpload(call: Call): Promise<Reply> {
  const { store, request } = call;
  const key = storeKey(request);
  const wanted = (await readXml(call.payload, completionSchema)).CompleteMultipartUpload.Part;
  const md5s = Buffer.from(wanted.map(({ ETag }) => unquoted(ETag)).join(''), 'hex');
  const etag = `"${createHash('md5').update(md5s).digest('hex')}-${wanted.length}"`;
  const completed = await retryConflicts<Completed>(async () => {
    // The parts are read first: if the upload is still open after that, no other completion has taken them.
    const stored = await store.entries(partsPrefix(request), PART_ATTRIBUTES);
    const upload = await findUpload(call);
    if (upload === undefined) return completedBefore(call, etag);
    const parts = chooseParts(call, wanted, stored);
    const attributes = {
      ...metadataOf(upload.attributes),
      ...checksumOfParts(request, upload, parts),
      etag,
      modified: store.now().toISOString(),
      upload: uploadId(request),
      parts: parts.map(({ sizeBytes }) => sizeBytes).join(','),
    };
    const object = { attributes, sizeBytes: parts.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) };
    checkDeclared(request, object);
    // The upload's own empty object is a source too, so the same log entry closes the upload.
    const sources = [upload, ...parts].map(({ key, generation }) => ({ key, generation }));
    const result = await writeIfAllowed(store, request, (condition) =>
      store.compose(key, { sources, consume: true, attributes }, condition),
    );
    return result.kind === 'missing' ? undefined : object;
  });
  // The object is there whether or not this works; the sweep deletes unused parts otherwise.
  await store.deleteUnder(partsPrefix(request)).catch(() => {});
  const reply = xmlReply('CompleteMultipartUploadResult', {
    Location: call.origin + request.rawPath,
    Bucket: request.bucket,
    Key: request.key,
    ETag: etag,
    ...checksumElement(completed.attributes),
    ChecksumType: completed.attributes[CHECKSUM_TYPE],
  });
  return { ...reply, objectBytes: completed.sizeBytes };
}

export async function abortUpload(call: Call): Promise<Reply> {
  const upload = await requireUpload(call);
  const name = 'x-amz-if-match-initiated-time';
  const expected = call.request.headers.get(name);
  const initiated = timeOfId(uploadId(call.request)).toUTCString();
  if (expected !== undefined && new Date(expected).toUTCString() !== initiated)
    throw invalid('PreconditionFailed', name, expected, initiated);
  const result = await call.store.delete(upload.key);
  if (result.kind === 'deleted' && !result.existed) throw noSuchUpload(call.request);
  await call.store.deleteUnder(partsPrefix(call.request));
  return { status: 204 };
}

export async function listParts(call: Call): Promise<Reply> {
  const { store, request } = call;
  const upload = await requireUpload(call);
  const prefix = partsPrefix(request);
  const limit = pageLimit(request, 'max-parts');
  const marker = request.count('part-number-marker') ?? 0;
  const page = await store.page({
    prefix,
    after: partKey(request, Math.min(marker, MAX_PARTS)),
    limit,
    attributes: PART_ATTRIBUTES,
  });
  const parts = page.entries.map((part) => ({
    PartNumber: Number(part.key.slice(prefix.length)),
    LastModified: modifiedOf(part),
    ETag: etagOf(part),
    Size: part.sizeBytes,
    ...checksumElement(part.attributes),
  }));
  return xmlReply('ListPartsResult', {
    Bucket: request.bucket,
    Key: request.key,
    UploadId: uploadId(request),
    ...OWNERSHIP,
    ChecksumAlgorithm: attribute(upload, CHECKSUM_ALGORITHM),
    ChecksumType: attribute(upload, CHECKSUM_TYPE),
    PartNumberMarker: marker,
    NextPartNumberMarker: parts.at(-1)?.PartNumber,
    MaxParts: limit,
    IsTruncated: page.next !== undefined,
    Part: parts,
  });
}

export async function listUploads({ store, request }: Call): Promise<Reply> {
  const [prefix = '', delimiter = '', keyMarker = '', idMarker = ''] = [
    'prefix',
    'delimiter',
    'key-marker',
    'upload-id-marker',
  ].map((name) => request.parameter(name));
  const root = `${UPLOADS}${request.bucket}/`;
  // A common prefix is an item without an id.
  const items = (await store.entries(root, ['target']))
    .map((entry) => ({
      key: attribute(entry, 'target')?.slice(request.bucket.length + 1) ?? '',
      id: entry.key.slice(root.length),
    }))
    .filter(({ key }) => key.startsWith(prefix))
    .map(({ key, id }) => {
      const at = delimiter === '' ? -1 : key.indexOf(delimiter, prefix.length);
      return at < 0 ? { key, id } : { key: key.slice(0, at + delimiter.length), id: '' };
    })
    .filter(({ key, id }) => key > keyMarker || (key === keyMarker && idMarker !== '' && id > idMarker))
    .sort((a, b) => byName(a.key, b.key))
    .filter(({ key, id }, position, all) => id !== '' || key !== all[position - 1]?.key);
  const limit = pageLimit(request, 'max-uploads');
  const shown = items.slice(0, limit);
  return xmlReply('ListMultipartUploadsResult', {
    Bucket: request.bucket,
    Prefix: encoded(request, prefix),
    Delimiter: encoded(request, delimiter || undefined),
    EncodingType: request.parameter('encoding-type'),
    KeyMarker: encoded(request, keyMarker),
    UploadIdMarker: idMarker,
    NextKeyMarker: encoded(request, shown.at(-1)?.key),
    NextUploadIdMarker: shown.at(-1)?.id,
    MaxUploads: limit,
    IsTruncated: limit > 0 && items.length > limit,
    Upload: shown
      .filter(({ id }) => id !== '')
      .map(({ key, id }) => ({
        Key: encoded(request, key),
        UploadId: id,
        Initiated: timeOfId(id).toISOString(),
        ...OWNERSHIP,
      })),
    CommonPrefixes: shown.filter(({ id }) => id === '').map(({ key }) => ({ Prefix: encoded(request, key) })),
  });
}

/** Deletes parts whose upload is closed: they arrived late, or an endpoint crashed before it had deleted them. */
export async function sweepParts(store: Store): Promise<void> {
  for await (const bucket of store.folders(PARTS)) {
    for await (const parts of store.folders(bucket)) {
      if ((await store.find(UPLOADS + parts.slice(PARTS.length, -1))) === undefined) await store.deleteUnder(parts);
    }
  }
}

/** @returns the part's time. */
async function storePart(call: Call, content: Content): Promise<string> {
  const { store, request } = call;
  const number = request.count('partNumber');
  if (!number || number > MAX_PARTS) throw invalid('InvalidArgument', 'partNumber', number, `1 to ${MAX_PARTS}`);
  const modified = store.now().toISOString();
  await receive(store, content, async (commit) => {
    await requireUpload(call);
    await commit(partKey(request, number), { ...content.digests, modified });
  });
  return modified;
}

function chooseParts(
  { store, request }: Call,
  wanted: readonly z.infer<typeof partSchema>[],
  stored: readonly ListEntry[],
): ListEntry[] {
  const byKey = new Map(stored.map((part) => [part.key, part]));
  for (const [position, { PartNumber }] of wanted.entries()) {
    const before = wanted[position - 1]?.PartNumber ?? 0;
    if (PartNumber <= before) throw invalid('InvalidPartOrder', 'PartNumber', PartNumber, `a number above ${before}`);
  }
  const parts = wanted.map(({ PartNumber, ETag, ...checksums }, position) => {
    const part = byKey.get(partKey(request, PartNumber));
    if (part === undefined || unquoted(ETag) !== unquoted(etagOf(part)))
      throw new S3Error('InvalidPart', `The upload has no part ${PartNumber} with the ETag ${ETag}.`);
    const known = checksumElement(part.attributes);
    if (
      Object.entries(checksums).some(([name, value]) => name.startsWith('Checksum') && value && value !== known[name])
    )
      throw new S3Error('InvalidPart', `Part ${PartNumber} was uploaded with another checksum.`);
    if (position < wanted.length - 1 && part.sizeBytes < MIN_PART_BYTES)
      throw invalid(
        'EntityTooSmall',
        `size of part ${PartNumber}`,
        part.sizeBytes,
        `at least ${MIN_PART_BYTES} bytes, except in the last part`,
      );
    return part;
  });
  const blocks = parts.reduce((sum, { sizeBytes }) => sum + Math.ceil(sizeBytes / store.blockBytes), 0);
  if (blocks > MAX_COMPOSED_BLOCKS)
    throw invalid(
      'EntityTooLarge',
      'blocks of the object',
      blocks,
      `at most ${MAX_COMPOSED_BLOCKS} of ${store.blockBytes} bytes`,
    );
  return parts;
}

/** A client that has lost the answer repeats its request, and gets the same answer. */
async function completedBefore({ store, request }: Call, etag: string): Promise<Completed> {
  const object = await store.find(storeKey(request));
  if (object === undefined || attribute(object, 'upload') !== uploadId(request) || etagOf(object) !== etag)
    throw noSuchUpload(request);
  const completed = { attributes: object.attributes ?? {}, sizeBytes: object.sizeBytes };
  checkDeclared(request, completed);
  // The first completion may have crashed before it got this far.
  await keepInBucket(store, request, object.generation);
  return completed;
}

function checkDeclared(request: S3Request, { attributes, sizeBytes }: Completed): void {
  const name = 'x-amz-mp-object-size';
  const declaredBytes = request.countHeader(name) ?? sizeBytes;
  if (declaredBytes !== sizeBytes)
    throw invalid('InvalidRequest', name, declaredBytes, `that of the parts, ${sizeBytes}`);
  checkDeclaredChecksum(request, attributes);
}

function copiedRange({ headers }: S3Request, { sizeBytes }: ObjectVersion): ByteRange {
  const name = 'x-amz-copy-source-range';
  const header = headers.get(name);
  if (header === undefined) return { startBytes: 0, lengthBytes: sizeBytes };
  const [, first = 0, last = -1] = /^bytes=(\d+)-(\d+)$/.exec(header)?.map(Number) ?? [];
  if (first > last) throw invalid('InvalidArgument', name, header, 'bytes=FIRST-LAST');
  if (last >= sizeBytes) throw invalid('InvalidRange', name, header, `a range within the source's ${sizeBytes} bytes`);
  return { startBytes: first, lengthBytes: last - first + 1 };
}

async function findUpload({ store, request }: Call): Promise<ObjectVersion | undefined> {
  const upload = await store.find(`${UPLOADS}${request.bucket}/${uploadId(request)}`);
  return upload !== undefined && attribute(upload, 'target') === storeKey(request) ? upload : undefined;
}

async function requireUpload(call: Call): Promise<ObjectVersion> {
  const upload = await findUpload(call);
  if (upload === undefined) throw noSuchUpload(call.request);
  return upload;
}

function noSuchUpload(request: S3Request): S3Error {
  return new S3Error('NoSuchUpload', `The key '${request.key}' has no open upload '${uploadId(request)}'.`);
}

function uploadId(request: S3Request): string {
  return request.parameter('uploadId') ?? '';
}

function partsPrefix(request: S3Request): string {
  return `${PARTS}${request.bucket}/${uploadId(request)}/`;
}

function partKey(request: S3Request, number: number): string {
  return partsPrefix(request) + String(number).padStart(5, '0');
}
