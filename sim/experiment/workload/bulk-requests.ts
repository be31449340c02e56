import { UserError } from '../../base/errors.ts';
import type { StoreClient } from '../../store/client/client.ts';
import type { Outcome } from '../../store/client/outcome.ts';
import type { StoredObject } from '../../traffic/request.ts';
import { syntheticBody } from './body.ts';
import { ConcurrentRequestRunner } from './bulk.ts';
import type { FillDeadlineWatch } from './fill-deadline.ts';

/** The most operations that one client has open at once. */
const WINDOW_PER_CLIENT = 16;

/**
 * The most attempts to put one object while filling the store. A put of 16 blocks takes 128 messages; if 2 % are lost
 * and the client never retries, only one put in 13 succeeds.
 */
const MAX_FILL_TRIES = 200;

/** Puts everything that must be stored before a run, through the clients like any other write. */
export function fillStore(
  clients: readonly StoreClient[],
  objects: Iterable<StoredObject>,
  bodyOf = syntheticBody,
  deadlines?: FillDeadlineWatch,
): ConcurrentRequestRunner<StoredObject> {
  let stamp = 0;
  return new ConcurrentRequestRunner(
    clients,
    objects,
    WINDOW_PER_CLIENT * clients.length,
    (client, object, handler, tag) => {
      stamp -= 1;
      const watched = deadlines?.watch(client, object, 'stored', handler) ?? handler;
      client.put(object.key, bodyOf(object.sizeBytes, stamp), watched, tag);
    },
    ({ key }, outcome) => {
      if (outcome.status === 'ok') return;
      const remedy =
        outcome.error === 'no-space'
          ? '; accepted: fewer objects (traffic.keys.count) or smaller ones, ' +
            'or more space: cluster.data.count or cluster.data.disk.capacity'
          : '';
      throw new UserError(`filling the store: '${key}' could not be stored (${outcome.error})${remedy}`);
    },
    MAX_FILL_TRIES,
  );
}

/** The result of reading a key back: generation 0 if there is no such key; undefined if it could not be read. */
export interface KeyReadBackResult {
  readonly key: string;
  readonly found: { readonly generation: number; readonly checksum: number } | undefined;
  /** Why the read failed. A timeout does not count as data loss. */
  readonly error: string;
}

/** Reads keys back after a run, unless no client is left. `found` is complete once `run` is done. */
export function prepareReadBack(
  clients: readonly StoreClient[],
  keys: Iterable<string>,
): { readonly run: ConcurrentRequestRunner<string>; readonly found: KeyReadBackResult[] } {
  const found: KeyReadBackResult[] = [];
  const run = new ConcurrentRequestRunner<string>(
    clients,
    clients.length === 0 ? [] : keys,
    WINDOW_PER_CLIENT * clients.length,
    (client, key, handler, tag) => {
      // A cached version may be stale, and a cached body would hide that the store has lost its blocks.
      client.cache?.outdate(key, 0);
      client.get(key, undefined, handler, tag, { staleWithinMs: 0 });
    },
    (key, outcome) =>
      found.push({ key, found: versionOf(outcome), error: outcome.status === 'ok' ? '' : outcome.error }),
  );
  return { run, found };
}

function versionOf(outcome: Outcome): KeyReadBackResult['found'] {
  if (outcome.status !== 'ok') return undefined;
  if (outcome.result.kind === 'object')
    return { generation: outcome.result.generation, checksum: outcome.result.checksum };
  return { generation: 0, checksum: 0 };
}
