import { expect, it } from 'vitest';
import { WholeStore } from '../../testdata/whole-store.ts';

/** Copies what data-2 held, one partition at a time. */
function restore(loss: 'disk' | 'node', bytesPerSecond: number) {
  const settings = { partitions: 64, replaceAfterMs: 10_000, transfers: { repairs: 1, bytesPerSecond } };
  const store = new WholeStore('follow-up', 0, {}, {}, undefined, settings);
  for (let i = 0; i < 100; i++) store.put(`k${i}`, 'content', 1_000);
  store.run(5_000);
  store.world.crash('data-2', { mode: 'machine' });
  store.world.wipeDisk('data-2');
  if (loss === 'disk') store.world.restart('data-2');
  const [firstMs = 0, lastMs = 0] = [1, 21].map((started) => {
    while (store.eventsOf('move-started').length < started && store.kernel.nowMs < 120_000) store.run(10);
    return store.kernel.nowMs;
  });
  return { tookMs: lastMs - firstMs, bytes: 1_000 * (store.eventsOf('copied').length - 1) };
}

it.each(['disk', 'node'] as const)('after a lost %s, a transfer waits for no heartbeat and no round', (loss) => {
  const { tookMs, bytes } = restore(loss, 1e9);
  expect(bytes).toBeGreaterThan(20_000);
  expect(tookMs / 20).toBeLessThan(125);
});

it('a series of short transfers keeps to the limit of each', () => {
  const { tookMs, bytes } = restore('disk', 2_000);
  expect((1_000 * bytes) / tookMs).toBeLessThanOrEqual(2_000);
  expect((1_000 * bytes) / tookMs).toBeGreaterThan(1_800);
});
