import { stripVTControlCharacters } from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { comparing } from '../../../reports/testdata/comparing.ts';
import { printScorecard } from './tables.ts';

/** The ranking of 13 variants over 4 seeds, of which the last has only these values. */
function ranking(last: (number | null)[]): string {
  const others = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`v${i}`, Array(4).fill(i + 1)]));
  const { comparison, records } = comparing({ getP99Ms: { ...others, last } });
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true).mockClear();
  onTestFinished(() => write.mockRestore());
  printScorecard('.', {
    comparison: { ...comparison, sequential: true },
    records: records.filter(({ variant, seed }) => variant.name !== 'last' || seed <= last.length),
    complete: true,
    folder: 'out',
    report: 'out/report.html',
  });
  return stripVTControlCharacters(write.mock.calls.join(''));
}

it('gives a ranking a column of seeds only if a variant stopped early', () => {
  expect(ranking([20, 20])).toMatch(/Seeds.*│ v1 +│ 4 +│.*│ last +│ 2 +│/s);
  expect(ranking([20, 20, 20, 20])).not.toContain('Seeds');
});

it('says if only some seeds gave a sample', () => {
  expect(ranking([null, 20, null, null]).match(/\d+.ms \(.*?\)/g)).toEqual([
    expect.stringMatching(/20.ms \(1 of 4 seeds/),
  ]);
});
