import seedrandom from 'seedrandom';
import { expect, it } from 'vitest';
import { input, served, stage } from '../testdata/recorder-stage.ts';

/** 400 requests a second go to random nodes, 5 per node and bucket; this share of them asks data-0 for one key. */
function play(hotShare: number) {
  const { at, finish } = stage(input({}, { expectedRequests: 4_000, bucketWidthMs: 50 }));
  const random = seedrandom.alea('imbalance');
  for (let i = 0; i < 4_000; i++) {
    if (i % 100 < 100 * hotShare) at(2.5 * i, 'data-0', served('a hot key', 3));
    else at(2.5 * i, `data-${Math.floor(4 * random())}`, served(`key-${i}`, i % 3));
  }
  return finish();
}

it.each([
  [0, 1],
  [0.1, 1.3],
])('measures over windows in which chance is small: a hot share of %d gives %d', (share, expected) => {
  const { figures } = play(share);
  expect(Math.abs((figures['peakToMean']?.value ?? 0) - expected)).toBeLessThan(0.1);
  expect(figures['randomPeakToMean']?.value).toBeLessThan(1.08);
});

it('names the busiest key and partition of a node in each window', () => {
  const cells = (play(0.2).heat ?? []).flatMap(({ nodes }) => nodes.filter(({ id }) => id === 'data-0'));
  for (const { keys, partitions } of cells)
    expect(keys[0]).toEqual({ key: 'a hot key', ...partitions[0], workShare: expect.closeTo(0.5, 0) });
  expect(cells.reduce((sum, { keys }) => sum + (keys[0]?.requests ?? 0), 0)).toBe(800);
});
