import { stripVTControlCharacters } from 'node:util';
import { expect, it } from 'vitest';
import { comparing } from '../../../reports/testdata/comparing.ts';
import { comparisonText } from './comparison.ts';

/** The ranking of 13 variants over 4 seeds, of which the last has only these values. */
function ranking(last: (number | null)[], verbose = true): string {
  const others = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`v${i}`, Array(4).fill(i + 1)]));
  const { comparison, records } = comparing({ getP99Ms: { ...others, last } });
  const text = comparisonText(
    '.',
    {
      comparison: { ...comparison, sequential: true },
      records: records.filter(({ variant, seed }) => variant.name !== 'last' || seed <= last.length),
      complete: true,
      folder: 'out',
      report: 'out/report.html',
    },
    { verbose },
  );
  return stripVTControlCharacters(text);
}

it('gives a ranking a column of seeds only if a variant stopped early', () => {
  expect(ranking([20, 20])).toMatch(/Seeds.*│ v1 +│ 4 +│.*│ last +│ 2 +│/s);
  expect(ranking([20, 20, 20, 20])).not.toContain('Seeds');
});

it('cuts a long table to its leaders', () => {
  expect(ranking([20, 20], false).match(/│ (v\d+|last)/g)).toHaveLength(5);
});

it('gives no number for a difference that may be chance, except with --verbose', () => {
  const input = comparing({ getP99Ms: { a: [100, 1500], b: [8, 6] } });
  const planned = { ...input, complete: true, folder: 'out', report: 'out/report.html' };
  const text = (verbose: boolean) => stripVTControlCharacters(comparisonText('.', planned, { verbose }));
  expect(text(false)).toMatch(/│ 7 ms {2}no clear difference/);
  expect(text(true)).toMatch(/ −99.1\s% \[[^│]*\? .*\? may be chance/s);
});

it('says if only some seeds gave a sample', () => {
  expect(ranking([null, 20, null, null]).match(/\d+.ms \(.*?\)/g)).toEqual([
    expect.stringMatching(/20.ms \(1 of 4 seeds/),
  ]);
});

it.each([1, 4, 9])('fits six variants with long names, %d figures and many notes on one screen', (length) => {
  const names = [...'abcdef'].map((letter) => `${letter}-variant-with-a-long-name`);
  const values = Object.fromEntries(names.map((name, i) => [name, [100, 111, 123].map((ms) => ms * (i + 1) + i)]));
  const answeredBy = Array.from({ length }, (_, i) => `figure number ${i}`);
  const slo = answeredBy.map((figure) => ({ figure, max: 150 }));
  const compared = comparing(Object.fromEntries(answeredBy.map((figure) => [figure, values])), { answeredBy, slo });
  const result = { ...compared, complete: true, folder: 'out', report: 'out/report.html' };
  const text = stripVTControlCharacters(comparisonText('.', result));
  const lines = text.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(25);
  expect(lines.filter((line) => line.length > 100)).toEqual([]);
  expect(text).toMatch(/^Use a-variant[^┌]*┌[^┌]*\nreport .*\n$/);
  expect(comparisonText('.', result, { verbose: true }).match(/The objective.*?at.worst/gs)).toHaveLength(length);
});
