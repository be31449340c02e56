import { AsyncLocalStorage } from 'node:async_hooks';
import { stat } from 'node:fs/promises';
import { fileDigest } from '../../input/file-digest.ts';
import { isPipe } from '../../input/pipes.ts';

/** Keeps what was read from logs between commands. It returns structured clones. */
export interface LogStore {
  find(identity: string): Promise<unknown>;
  keep(identity: string, found: object): Promise<void>;
}

/** Calls of the API may overlap, and one without a cache must not write into that of another. */
const current = new AsyncLocalStorage<LogStore | undefined>();

/** Does work that keeps what it reads from logs in a store, and looks there first. */
export function withLogStore<T>(store: LogStore | undefined, work: () => T): T {
  return current.run(store, work);
}

/**
 * Reads a log, unless the store has the result. The store knows a log by its content, since a file's size and date can
 * be the same after an edit.
 *
 * @param how - All else that the result depends on.
 * @param revive - Gives back to a structured clone what it has lost.
 */
export async function readThroughStore<Found extends object>(
  file: string,
  how: readonly unknown[],
  read: () => Promise<Found>,
  revive = (clone: Found) => clone,
): Promise<Found> {
  const store = current.getStore();
  // A device may have no end, so it is left to the reader to refuse it.
  const hasEnd = store && (isPipe(file) || (await stat(file).catch(() => undefined))?.isFile());
  const digest = hasEnd ? await fileDigest(file) : null;
  if (store === undefined || digest === null) return read();
  const identity = JSON.stringify([digest, ...how]);
  const stored = (await store.find(identity)) as Found | undefined;
  if (stored !== undefined) return revive(stored);
  const found = await read();
  // The log may have grown meanwhile.
  if ((await fileDigest(file)) === digest) await store.keep(identity, found);
  return found;
}
