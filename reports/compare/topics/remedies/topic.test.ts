import { expect, it } from 'vitest';
import { comparingLong, withOutlays } from '../../../testdata/comparing-long.ts';
import { answerComparison } from '../../answer.ts';
import { describeRemedyCost } from './findings.ts';

function remedyLine(figure: string, fills: readonly (number | null)[]) {
  const measured = comparingLong('data', 'join', { [figure]: { only: [0.95, 0.95] } });
  const { comparison, records: all } = withOutlays(measured, {}, [{ figure, max: 0.9 }]);
  const disks = fills.map((before, i) => ({ id: `data-${i + 1}`, name: `d${i + 1}`, host: '', before, after: 0.9 }));
  const records = all.map((record) => ({ ...record, longRun: record.longRun && { ...record.longRun, disks } }));
  return answerComparison({ comparison, records }).lines.find(({ label }) => label === 'remedy')?.text;
}

it('says when one disk starts far fuller than the mean, if room is what lacks', () => {
  expect(remedyLine('fullestDisk', [0.5, 0.8, 0.5, null])).toMatch(
    /^on seed 1, the disk d2 starts 80 % full, against a mean of 60 %; add --remedies/,
  );
  expect(remedyLine('fullestDisk', [0.58, 0.64, 0.58, null])).toMatch(/^add --remedies/);
  expect(remedyLine('getP99Ms', [0.5, 0.8, 0.5])).toMatch(/^add --remedies/);
});

it.each([
  [0, 'nothing else gets worse'],
  // A long run stores far more data than its traffic uses.
  [0.1, 'memory for 10 % of the working set'],
])('words the price of a remedy that adds %s of cache and nothing else', (cacheShare, words) => {
  const price = { machines: { data: 0, gateway: 0, metadata: 0 }, cacheShare, figures: [] };
  const remedy = { changes: [], set: [], options: '', variant: '', figures: [], seeds: [], isNarrow: false, price };
  expect(describeRemedyCost(remedy, {})).toBe(words);
});
