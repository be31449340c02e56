import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { type LogStore, withLogStore } from '../../traffic/trace/log-store.ts';
import { builtProgramDigests, bundleForEntry } from './program.ts';
import { TrialCache } from './trial-cache.ts';
import { WORKER_ENTRY_PATH } from './worker-pool.ts';

/** A larger part of a log, of about four million requests, would push too many records out of the cache. */
const MAX_ENTRY_BYTES = 128 * 1024 * 1024;

/** An entry has all keys of a log, which other users of the machine may not be allowed to read. */
const PRIVATE_MODE = 0o600;

/** Does work that keeps what it reads from logs in the trial cache, for as long as evenkeel's code is unchanged. */
export function withCachedLogs<T>(root: string, cache: string | false, work: () => T): T {
  return withLogStore(cache === false ? undefined : logStoreIn(resolve(root, cache)), work);
}

function logStoreIn(folder: string): LogStore {
  // The trials warn of a cache that cannot be written.
  const cache = new TrialCache(folder, () => {});
  const keyOf = async (identity: string) => {
    const { digest } = await bundleForEntry(WORKER_ENTRY_PATH);
    const code = [digest, await builtProgramDigests(), process.versions.v8];
    return createHash('sha256')
      .update(JSON.stringify([code, identity]))
      .digest('hex');
  };
  return {
    async find(identity) {
      const bytes = await cache.findBytes(await keyOf(identity));
      return bytes && deserialize(bytes);
    },
    async keep(identity, found) {
      // The columns are measured first, since copying those of a huge log could exhaust the memory.
      const columnBytes = Object.values(found).reduce(
        (sum, each) => sum + (ArrayBuffer.isView(each) ? each.byteLength : 0),
        0,
      );
      const bytes = columnBytes <= MAX_ENTRY_BYTES ? serialize(found) : undefined;
      if (bytes !== undefined && bytes.length <= MAX_ENTRY_BYTES)
        await cache.keep([[await keyOf(identity), bytes]], PRIVATE_MODE);
    },
  };
}
