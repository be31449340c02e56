import { createHash } from 'node:crypto';
import { deserialize, serialize } from 'node:v8';
import type { LogStore } from '../../traffic/trace/trace-cache.ts';
import { bundleForEntry } from './program.ts';
import { TrialCache } from './trial-cache.ts';
import { WORKER_ENTRY_PATH } from './worker-pool.ts';

/** A larger part of a log, of about four million requests, would push too many records out of the cache. */
const MAX_ENTRY_BYTES = 128 * 1024 * 1024;

/** Keeps what was read from logs in the trial cache, for as long as evenkeel's code is unchanged. */
export function logStoreIn(folder: string): LogStore {
  // The trials warn of a cache that cannot be written.
  const cache = new TrialCache(folder, () => {});
  const keyOf = async (identity: string) => {
    const { digest } = await bundleForEntry(WORKER_ENTRY_PATH);
    return createHash('sha256').update(`${digest} ${process.versions.v8} ${identity}`).digest('hex');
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
      if (bytes !== undefined && bytes.length <= MAX_ENTRY_BYTES) await cache.keep([[await keyOf(identity), bytes]]);
    },
  };
}
