import type { Result } from '../../store/client/outcome.ts';
import type { Attributes, Condition, VersionRef } from '../../store/model.ts';
import { S3Error } from './errors.ts';
import { newId, STAGED, timeOfId } from './layout.ts';
import { awaitedLater, expectResult, type Store } from './store.ts';

/** Largest body of one request, as in Amazon S3. */
export const MAX_BODY_BYTES = 5 * 1024 * 1024 * 1024;
const ABANDONED_MS = 24 * 3_600_000;

/** Makes the received body a version of `key`. It may be called again if the condition failed. */
type Commit = (key: string, attributes: Attributes, condition?: Condition) => Promise<Result>;

/**
 * Streams a body into the store, then has `finish` commit it. Each block is staged as an object of its own. So it has
 * its own deadline, is repaired and moved like any other, and is no orphan however long the upload takes. One entry of
 * the metadata log then joins the blocks under the real key. A body of at most one block is a plain put.
 */
export async function receive(
  store: Store,
  body: AsyncIterable<Uint8Array>,
  finish: (commit: Commit) => Promise<unknown>,
): Promise<void> {
  const prefix = `${STAGED}${newId(store.now())}/`;
  const staged: Promise<VersionRef>[] = [];
  try {
    for await (const { bytes, isLast } of blocksOf(body, store.blockBytes)) {
      if (isLast && staged.length === 0) {
        await finish((key, attributes, condition) => store.put(key, bytes, attributes, condition));
        return;
      }
      staged.push(awaitedLater(stage(store, prefix + staged.length, bytes)));
      // One block is stored while the next arrives.
      await staged.at(-2);
    }
    const sources = await Promise.all(staged);
    await finish(async (key, attributes, condition) => {
      const result = await store.compose(key, { sources, consume: true, attributes }, condition);
      if (result.kind === 'missing') throw new S3Error('RequestTimeout', 'The body took more than 24 hours to arrive.');
      return result;
    });
  } catch (error) {
    // This is safe beside a commit of unknown outcome, which takes all blocks or none. If it fails, the sweep deletes
    // them.
    if (staged.length > 0)
      Promise.allSettled(staged)
        .then(() => store.deleteUnder(prefix))
        .catch(() => {});
    throw error;
  }
}

/** Deletes the blocks that an endpoint had staged when it crashed. */
export async function sweepStaged(store: Store): Promise<void> {
  for await (const prefix of store.folders(STAGED)) {
    if (store.now().getTime() - timeOfId(prefix.slice(STAGED.length)).getTime() < ABANDONED_MS) return;
    await store.deleteUnder(prefix);
  }
}

async function stage(store: Store, key: string, bytes: Uint8Array): Promise<VersionRef> {
  return { key, generation: expectResult('stored', await store.put(key, bytes)).generation };
}

/** The last block comes only after the body has ended without an error. An empty body is one empty block. */
async function* blocksOf(body: AsyncIterable<Uint8Array>, blockBytes: number) {
  const pieces: Uint8Array[] = [];
  let freeBytes = blockBytes;
  for await (let piece of body) {
    while (piece.length > freeBytes) {
      pieces.push(piece.subarray(0, freeBytes));
      piece = piece.subarray(freeBytes);
      freeBytes = blockBytes;
      yield { bytes: Buffer.concat(pieces.splice(0)), isLast: false };
    }
    pieces.push(piece);
    freeBytes -= piece.length;
  }
  yield { bytes: Buffer.concat(pieces), isLast: true };
}
