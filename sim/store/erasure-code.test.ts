import { describe, expect, it } from 'vitest';
import { codeOf } from '../algorithms/codes/code.ts';
import { partitionOf } from '../algorithms/hashes/hash.ts';
import type { ByteRange } from './messages/block.ts';
import { bytesOf } from './testdata/test-blocks.ts';
import { WholeStore } from './testdata/whole-store.ts';

const BYTES = bytesOf('content', 998);

/** One block of real bytes in 3+2, and its holders by position. */
function stored(ofGateways: object = {}) {
  const store = new WholeStore('coded', 0, {}, ofGateways, codeOf(3, 2));
  store.put('key', 'content', BYTES.length);
  store.run(2_000);
  const { map } = store.events.findLast((event) => event.kind === 'epoch') ?? {};
  const holders = map?.partitions[partitionOf('key', 16)]?.replicas ?? [];
  const get = (range?: ByteRange) => {
    store.events.length = 0;
    const startMs = store.kernel.nowMs;
    const outcome = store.perform((client, handler, tag) => client.get('key', range, handler, tag));
    return {
      bytes: outcome.status === 'ok' && outcome.result.kind === 'object' ? outcome.result.body.bytes : undefined,
      asked: store.events.flatMap((event) => (event.kind === 'attempt' ? holders.indexOf(event.backend) : [])).sort(),
      degraded: store.events.some((event) => event.kind === 'stripe-read' && event.degraded),
      ms: store.kernel.nowMs - startMs,
    };
  };
  return { store, get, holder: (position: number) => holders[position] ?? '' };
}

describe('a store with the code 3+2', () => {
  it('reads only the data shards of a range', () => {
    const { get } = stored();
    expect(get()).toMatchObject({ bytes: BYTES, asked: [0, 1, 2], degraded: false });
    expect(get({ startBytes: 333, lengthBytes: 333 })).toMatchObject({ bytes: BYTES.slice(333, 666), asked: [1] });
  });

  it('reads without any two holders, and fails without three', () => {
    for (let second = 1; second < 5; second++) {
      for (let first = 0; first < second; first++) {
        const { store, get, holder } = stored();
        for (const position of [first, second]) store.world.pause(holder(position));
        expect(get()).toMatchObject({ bytes: BYTES, degraded: first < 3 });
        expect(get({ startBytes: 300, lengthBytes: 50 }).bytes).toEqual(BYTES.slice(300, 350));
        store.world.pause(holder([0, 1, 2].find((each) => each !== first && each !== second) ?? 0));
        expect(get().bytes).toBeUndefined();
      }
    }
  });

  it.each([
    [{}, 1_000, true],
    [{ hedgeAfterMs: 200 }, 200, true],
    [{ extra: 1 }, 0, false],
  ])('with %j waits %i ms for a silent holder', (shardReads, waitMs, degraded) => {
    const { store, get, holder } = stored({ shardReads });
    store.world.pause(holder(1));
    expect(get()).toMatchObject({ bytes: BYTES, degraded, ms: expect.closeTo(waitMs, -2) });
  });

  it('writes a range with k + 1 holders, and nothing with k', () => {
    const { store, get, holder } = stored();
    const patch = { startBytes: 990, body: { sizeBytes: 10, bytes: bytesOf('patch', 10) } };
    const write = () => store.perform((client, handler, tag) => client.putRange('key', patch, handler, tag)).status;
    store.world.pause(holder(0));
    expect(write()).toBe('ok');
    store.world.pause(holder(2));
    expect(write()).toBe('failed');
    expect(get().bytes).toEqual(Uint8Array.of(...BYTES.slice(0, 990), ...patch.body.bytes));
  });
});
