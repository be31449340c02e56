import { seedOf } from './hash.ts';
import { MAX_KEY_BYTES } from './limits.ts';
import type { LoadPlan } from './load-plan.ts';
import { selectObjects } from './load-plan.ts';
import { previewStream } from './preview-stream.ts';
import type { StoredObject, TrafficRequest, TrafficSource } from './request.ts';
import { TrafficError } from './traffic-error.ts';

/**
 * Puts one of `salt` prefixes before each key, chosen by the key's hash. In return, a list must query every prefix.
 *
 * @throws TrafficError if a key gets too long, or for lists in a closed loop, whose users send one request at a time.
 */
export function withSalt(plan: LoadPlan, salt = 1): LoadPlan {
  if (salt === 1) return plan;
  const { durationMs, keyCount, closedLoop, replay, notices = [] } = plan;
  const roomBytes = MAX_KEY_BYTES - `${salt - 1}/`.length;
  const { lists, keyBytes } = scanListsAndKeys(plan.source(previewStream), roomBytes);
  if (lists > 0 && closedLoop !== undefined)
    throw new TrafficError('found a closed loop with lists; accepted: an open loop, or no lists', {
      path: 'traffic.salt',
    });
  const prefixes = Array.from({ length: salt }, (_, i) => `${String(i).padStart(String(salt - 1).length, '0')}/`);
  if (keyBytes > roomBytes)
    throw new TrafficError(`found a key of ${keyBytes} bytes; accepted with this salt: ${roomBytes}`, {
      path: 'traffic.salt',
    });
  return {
    durationMs,
    keyCount,
    closedLoop,
    replay,
    notices,
    expectedRequests: plan.expectedRequests + (salt - 1) * lists,
    keySpace: {
      [Symbol.iterator]: () => saltedObjects(plan.keySpace, prefixes),
      select(keys, leading) {
        const plain = new Set(Array.from(keys, (key) => key.slice(key.indexOf('/') + 1)));
        return saltedObjects(selectObjects(plan.keySpace, plain, leading), prefixes);
      },
    },
    source: (streams) => saltedSource(plan.source(streams), prefixes),
    describe: () => `${plan.describe()}; keys salted with ${salt} prefixes`,
  };
}

function* saltedObjects(objects: Iterable<StoredObject>, prefixes: readonly string[]): Generator<StoredObject> {
  for (const { key, sizeBytes } of objects) yield { key: saltKey(key, prefixes), sizeBytes };
}

function saltKey(key: string, prefixes: readonly string[]): string {
  return [prefixes[seedOf(key) % prefixes.length], key].join('');
}

function scanListsAndKeys(source: TrafficSource, roomBytes: number) {
  let lists = 0;
  let keyBytes = 0;
  for (let request = source.next(); request !== undefined; request = source.next()) {
    if (request.op === 'list') lists++;
    // A character takes at most three bytes, and encoding every key would be slow.
    if (3 * request.key.length > roomBytes) keyBytes = Math.max(keyBytes, new TextEncoder().encode(request.key).length);
  }
  return { lists, keyBytes };
}

function saltedSource(source: TrafficSource, prefixes: readonly string[]): TrafficSource {
  let lists: TrafficRequest[] = [];
  return {
    next(nowMs) {
      if (lists.length > 0) return lists.shift();
      const request = source.next(nowMs);
      if (request === undefined) return undefined;
      if (request.op === 'list') {
        lists = prefixes.map((prefix) => listUnder(prefix, request));
        return lists.shift();
      }
      const { atMs, op, key, sizeBytes, client, detail } = request;
      const copy = detail?.from === undefined ? detail : { ...detail, from: saltKey(detail.from, prefixes) };
      return { atMs, op, key: saltKey(key, prefixes), sizeBytes, client, detail: copy };
    },
  };
}

function listUnder(prefix: string, { key, detail, ...request }: TrafficRequest): TrafficRequest {
  const next = detail?.next && { ...detail.next, after: prefix + detail.next.after };
  return { ...request, key: prefix + key, detail: detail && { ...detail, next } };
}
