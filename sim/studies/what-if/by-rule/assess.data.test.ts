import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { evenkeel } from '../../../testdata/command-line.ts';
import { folderWith } from '../testdata/clusters.ts';

const CASES = 'sim/testdata/recorded/stores';

/** The error of the fullest fill in points, and the range of the real bytes moved over those said. */
it.each([
  { store: 'garage', changes: 11, points: 0.8, least: 0.98, most: 1.05 },
  { store: 'opensearch', changes: 4, points: 2.5, least: 1, most: 1.3 },
  { store: 'swift', changes: 7, points: 0.6, least: 1, most: 1.7 },
])('ends as $store did', async ({ store, changes, points, least, most }) => {
  const names = readdirSync(CASES).filter((name) => name.startsWith(store));
  expect(names.length).toBeGreaterThanOrEqual(changes);
  for (const name of names) {
    const read = (file: string) => readFileSync(`${CASES}/${name}/${file}`, 'utf8');
    const { question, awareness, real } = JSON.parse(read('expected.json'));
    const folder = folderWith({
      'listing.txt': read('listing.txt'),
      ...(awareness && { 'attributes.txt': read('cat-nodeattrs.txt') }),
    });
    const words = question.map((word: string) => word.replace('{case}', folder));
    const result = JSON.parse((await evenkeel(...words, '--json', '--out', folderWith())).stdout);
    expect(result, name).toMatchObject({ fits: real.fits, placement: 'rule' });
    expect(result.notices, name).not.toContainEqual(expect.objectContaining({ kind: 'start-unsettled' }));
    if (real.bytesMoved === undefined) continue;
    expect(Math.abs(result.fullest.percent - real.fullestPercent), name).toBeLessThan(points);
    expect(real.bytesMoved / result.bytesToMove, name).toBeGreaterThan(least - 0.001);
    expect(real.bytesMoved / result.bytesToMove, name).toBeLessThan(most);
    if (real.usableBytes) expect(result.usableBytes / real.usableBytes, name).toBeCloseTo(1, 3);
  }
});
