import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { InputError } from '../../input/input-error.ts';
import { readText } from '../../input/read-text.ts';
import { listed } from '../notes.ts';

const MAX_FILES = 200;
const MAX_FILE_BYTES = 32 * 1024 * 1024;
const CEPH_DUMP = /"(?:crush_weight|tunables|pg_stats|fsid|total_avail_bytes)"|^\s*epoch \d+\s+fsid |\bREWEIGHT\b/m;

/**
 * The path of the one listing in a folder; undefined if the folder has any of Ceph's dumps, or nothing that is known.
 *
 * @throws InputError if it has several listings, or only such as `isListing` refuses
 */
export async function listingIn(folder: string, isListing: (text: string) => boolean): Promise<string | undefined> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  const files = entries.filter((entry) => (entry.isFile() || entry.isSymbolicLink()) && !entry.name.startsWith('.'));
  const names = files.map(({ name }) => name).sort();
  const found: string[] = [];
  const refusals: string[] = [];
  for (const name of names.slice(0, MAX_FILES)) {
    const text = await readText(join(folder, name), MAX_FILE_BYTES).catch(() => '');
    if (CEPH_DUMP.test(text)) return undefined;
    try {
      if (text !== '' && isListing(text)) found.push(name);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      refusals.push(error.about(name));
    }
  }
  const [only, second] = found;
  if (second !== undefined) throw new InputError(`has several listings; accepted: one of its files ${listed(found)}`);
  if (only === undefined && refusals.length > 0) throw new InputError(`has no listing: ${refusals[0]}`);
  return only && join(folder, only);
}
