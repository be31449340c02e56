import { z } from 'zod';
import { attribute, checksumOf, etagOf, metadataIn, metadataOf } from './attributes.ts';
import { requireBucket } from './buckets.ts';
import {
  compareAndSet,
  lastModified,
  matches,
  preconditionFailed,
  retryConflicts,
  writeIfAllowed,
} from './conditions.ts';
import { invalid, S3Error } from './errors.ts';
import { storeKey } from './layout.ts';
import { checkVersionId, copySource } from './reads.ts';
import type { Reply } from './request.ts';
import type { Call } from './router.ts';
import { MAX_BODY_BYTES, receive } from './staging.ts';
import { readXml, xmlReply } from './xml.ts';

export async function putObject({ store, request, payload }: Call): Promise<Reply> {
  const key = storeKey(request);
  const metadata = metadataIn(request);
  const content = payload.content(MAX_BODY_BYTES);
  await receive(store, content, async (commit) => {
    // The bucket may have been deleted while the body arrived.
    await requireBucket(store, request.bucket);
    const attributes = { ...metadata, ...content.digests, modified: store.now().toISOString() };
    await writeIfAllowed(store, request, (condition) => commit(key, attributes, condition));
  });
  return { headers: content.digests };
}

/** The copy shares the blocks of its source, so no data moves. */
export function copyObject(call: Call): Promise<Reply> {
  const { store, request } = call;
  const key = storeKey(request);
  const directive = request.headers.get('x-amz-metadata-directive') ?? 'COPY';
  if (directive !== 'COPY' && directive !== 'REPLACE')
    throw invalid('InvalidArgument', 'x-amz-metadata-directive', directive, 'COPY, REPLACE');
  return retryConflicts(async () => {
    const source = await copySource(call);
    if (source.key === key && directive === 'COPY')
      throw new S3Error('InvalidRequest', 'A copy of an object onto itself needs x-amz-metadata-directive: REPLACE.');
    const parts = attribute(source, 'parts');
    const attributes = {
      ...(directive === 'COPY' ? metadataOf(source.attributes) : metadataIn(request)),
      ...checksumOf(source.attributes),
      ...(parts !== undefined && { parts }),
      etag: etagOf(source),
      modified: store.now().toISOString(),
    };
    const composition = { sources: [{ key: source.key, generation: source.generation }], consume: false, attributes };
    const result = await writeIfAllowed(store, request, (condition) => store.compose(key, composition, condition));
    if (result.kind === 'missing') return undefined;
    return xmlReply('CopyObjectResult', { ETag: attributes.etag, LastModified: attributes.modified });
  });
}

const optional = z.string().optional();
/** A key to delete, and what its object must match. */
const deletionSchema = z.object({
  Key: z.string().min(1),
  VersionId: optional,
  ETag: optional,
  Size: optional,
  LastModifiedTime: optional,
});
const deleteSchema = z.object({ Delete: z.object({ Object: z.array(deletionSchema).max(1_000), Quiet: optional }) });

export async function deleteObject(call: Call): Promise<Reply> {
  const { key, headers } = call.request;
  await remove(call, {
    Key: key,
    ETag: headers.get('if-match'),
    Size: headers.get('x-amz-if-match-size'),
    LastModifiedTime: headers.get('x-amz-if-match-last-modified-time'),
  });
  return { status: 204 };
}

export async function deleteObjects(call: Call): Promise<Reply> {
  const { Delete } = await readXml(call.payload, deleteSchema);
  const results = await Promise.all(
    Delete.Object.map(async (deletion) => {
      const { Key, VersionId } = deletion;
      try {
        await remove(call, deletion);
        return { Key, VersionId };
      } catch (error) {
        if (!(error instanceof S3Error)) throw error;
        return { Key, VersionId, Code: error.code, Message: error.message };
      }
    }),
  );
  return xmlReply('DeleteResult', {
    Deleted: Delete.Quiet?.trim() === 'true' ? [] : results.filter(({ Code }) => Code === undefined),
    Error: results.filter(({ Code }) => Code !== undefined),
  });
}

function remove({ store, request }: Call, deletion: z.infer<typeof deletionSchema>): Promise<unknown> {
  const { Key, VersionId, ETag, Size, LastModifiedTime } = deletion;
  const name = { bucket: request.bucket, key: Key };
  checkVersionId(VersionId);
  if ((ETag ?? Size ?? LastModifiedTime) === undefined) return store.delete(storeKey(name));
  return compareAndSet(store, name, async (current, unchanged) => {
    if (current === undefined) return { kind: 'missing' };
    const holds =
      matches(ETag ?? '*', current) &&
      (Size === undefined || Number(Size) === current.sizeBytes) &&
      (LastModifiedTime === undefined || new Date(LastModifiedTime).toUTCString() === lastModified(current));
    if (!holds) throw preconditionFailed(current);
    return store.delete(current.key, unchanged);
  });
}
