import type { Outcome } from '../../store/client/outcome.ts';
import type { VersionRef } from '../../store/model.ts';

type Then = (outcome: Outcome) => void;

/** The requests that an upload consists of. */
export interface UploadRequests {
  put(key: string, sizeBytes: number, then: Then): void;
  complete(parts: readonly VersionRef[], then: Then): void;
  delete(key: string): void;
}

/**
 * Uploads an object as the S3 endpoint does with a multipart upload or a streamed body: each block is put as an object
 * under `prefix`, then one metadata entry joins them. After a failure the parts are deleted.
 */
export function uploadInParts(
  requests: UploadRequests,
  prefix: string,
  sizeBytes: number,
  { blockBytes, parallelBlocks }: { readonly blockBytes: number; readonly parallelBlocks: number },
  done: (isStored: boolean) => void,
): void {
  const count = Math.ceil(sizeBytes / blockBytes);
  const parts: VersionRef[] = [];
  let sent = 0;
  let ended = 0;
  let hasFailed = false;
  const end = (isStored: boolean) => {
    if (!isStored) for (let position = 0; position < sent; position++) requests.delete(prefix + position);
    done(isStored);
  };
  const sendNext = () => {
    const position = sent++;
    const key = prefix + position;
    requests.put(key, Math.min(blockBytes, sizeBytes - position * blockBytes), (outcome) => {
      ended += 1;
      if (outcome.status === 'ok' && outcome.result.kind === 'stored')
        parts[position] = { key, generation: outcome.result.generation };
      else hasFailed = true;
      if (!hasFailed && sent < count) return sendNext();
      if (ended < sent) return;
      if (hasFailed) end(false);
      else requests.complete(parts, ({ status }) => end(status === 'ok'));
    });
  };
  while (sent < Math.min(count, parallelBlocks)) sendNext();
}
