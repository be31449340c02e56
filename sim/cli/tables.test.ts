import { stripVTControlCharacters } from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { comparing } from '../../reports/testdata/comparing.ts';
import { printScorecard } from './tables.ts';

it.each([
  [2, /Seeds.*│ v1 +│ 4 +│.*│ v12 +│ 2 +│/s],
  [4, /^(?!.*Seeds).*│ v12 +│/s],
])('gives a ranking a column of seeds only if they differ: the last variant ran %i of 4', (ran, table) => {
  const getP99Ms = Object.fromEntries(Array.from({ length: 13 }, (_, i) => [`v${i}`, Array(4).fill(i + 1)]));
  const { comparison, records } = comparing({ getP99Ms });
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  printScorecard('.', {
    comparison: { ...comparison, sequential: true },
    records: records.filter(({ variant, seed }) => variant.name !== 'v12' || seed <= ran),
    complete: true,
    folder: 'out',
    report: 'out/report.html',
  });
  expect(stripVTControlCharacters(write.mock.calls.join(''))).toMatch(table);
});
