import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { crc32c } from '../../algorithms/hashes/hash.ts';
import type { Condition } from '../model.ts';
import { WholeStore } from '../testdata/whole-store.ts';

const filled = (sizeBytes: number, value: number) => ({
  sizeBytes,
  bytes: Uint8Array.from({ length: sizeBytes }, (_, i) => value + i),
});
const put = (store: WholeStore, sizeBytes: number) =>
  store.perform((client, handler, tag) => client.put('k', filled(sizeBytes, 0), handler, tag, undefined, { a: 'b' }));
const write = (store: WholeStore, startBytes: number, sizeBytes: number, value: number, condition?: Condition) =>
  store.perform((client, handler, tag) =>
    client.putRange('k', { startBytes, body: filled(sizeBytes, value) }, handler, tag, condition),
  );

function versionOf(store: WholeStore) {
  const outcome = store.perform((client, handler, tag) => client.find('k', handler, tag));
  if (outcome.status !== 'ok' || outcome.result.kind !== 'found') throw new Error(JSON.stringify(outcome));
  return outcome.result;
}

describe('writing a range', () => {
  it('gives what the same writes give in an array, and keeps blocks full', async () => {
    const store = new WholeStore('ranges', 0, { blockBytes: 4, cacheBytes: 10_000 });
    const patches = fc.array(fc.tuple(fc.nat(), fc.integer({ min: 1, max: 9 }), fc.nat(200)), { maxLength: 4 });
    await fc.assert(
      fc.property(fc.nat(12), patches, (sizeBytes, all) => {
        put(store, sizeBytes);
        const model = [...filled(sizeBytes, 0).bytes];
        for (const [at, length, value] of all) {
          const startBytes = at % (model.length + 1);
          write(store, startBytes, length, value);
          model.splice(startBytes, length, ...filled(length, value).bytes);
          expect(store.read('k')).toEqual(Uint8Array.from(model));
        }
        expect(versionOf(store)).toMatchObject({ sizeBytes: model.length, attributes: { a: 'b' } });
        expect(versionOf(store).blocks).toHaveLength(Math.ceil(model.length / 4));
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  it('replaces only the blocks that it touches, and the others outlive the old version', () => {
    const store = new WholeStore();
    put(store, 4_000);
    const before = versionOf(store);
    write(store, 1_999, 2, 7);
    expect(versionOf(store).blocks.map(({ id }, i) => id === before.blocks[i]?.id)).toEqual([true, false, false, true]);
    const readOld = () =>
      store.perform((client, handler, tag) => client.read(before, { startBytes: 1_999, lengthBytes: 2 }, handler, tag));
    expect(readOld()).toMatchObject({ result: { body: filled(2, 1_999) } });
    store.run(70_000);
    expect(readOld()).toMatchObject({ error: 'absent' });
    expect(store.read('k')).toHaveLength(4_000);
  });

  it('loses none of several writes to one block at once', () => {
    const store = new WholeStore();
    put(store, 5);
    for (const startBytes of [0, 2, 4])
      store.begin((client, handler, tag) => client.putRange('k', { startBytes, body: filled(1, 9) }, handler, tag));
    store.run(2_000);
    expect(store.read('k')).toEqual(Uint8Array.of(9, 1, 9, 3, 9));
  });

  it('has every replica make the new block, without a read by the client, and leaves a copy as it was', () => {
    const store = new WholeStore();
    store.perform((client, handler, tag) => client.put('source', filled(3, 0), handler, tag));
    store.perform((client, handler, tag) => client.copy('source', 'k', handler, tag));
    store.run(100);
    store.events.length = 0;
    write(store, 1, 1, 9);
    store.run(100);
    expect(store.eventsOf('served')).toMatchObject(Array(3).fill({ op: 'write', sizeBytes: 3, ok: true }));
    expect([store.read('k'), store.read('source')]).toEqual([Uint8Array.of(0, 9, 2), Uint8Array.of(0, 1, 2)]);
  });

  it.each([
    { lacking: 2, status: 'ok', stored: 3 },
    { lacking: 3, status: 'failed', stored: 0 },
  ])('is $status if $lacking of 3 replicas lack the old block', ({ lacking, status, stored }) => {
    const store = new WholeStore();
    put(store, 3);
    store.run(100);
    const { host, epoch } = store.client;
    const deletion = { kind: 'block.delete', ...versionOf(store).blocks[0], epoch };
    const replicas = store.events.flatMap((event) => (event.kind === 'attempt' ? [event.backend] : []));
    for (const id of replicas.slice(0, lacking))
      host.network.call(id, deletion, 100, { onReply() {}, onCallFailed() {} }, 0);
    store.run(20);
    store.events.length = 0;
    expect(write(store, 1, 1, 9).status).toBe(status);
    store.run(20);
    const checksum = crc32c(Uint8Array.of(0, 9, 2));
    expect(store.eventsOf('block-accepted')).toMatchObject(Array(stored).fill({ checksum }));
  });

  it('needs the object, its condition, some bytes and no gap', () => {
    const store = new WholeStore();
    expect(write(store, 0, 1, 9)).toMatchObject({ result: { kind: 'missing' } });
    put(store, 2);
    expect(write(store, 0, 1, 9, { kind: 'if-generation', generation: 1 })).toMatchObject({
      result: { kind: 'precondition-failed' },
    });
    expect(write(store, 3, 1, 9)).toMatchObject({ status: 'failed', error: expect.stringContaining('at most 2') });
    expect(() => write(store, 0, 0, 9)).toThrow('lengthBytes');
    expect(store.read('k')).toEqual(Uint8Array.of(0, 1));
  });
});
