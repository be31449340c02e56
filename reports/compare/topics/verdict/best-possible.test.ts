import { expect, it } from 'vitest';
import { comparing } from '../../../testdata/comparing.ts';
import { answerComparison } from '../../answer.ts';

function answerTo(values: Record<string, number[]>, bounds: Record<string, number>): string {
  const { comparison, records } = comparing({ ownedPeakToMean: values }, { answeredBy: ['ownedPeakToMean'] });
  const bounded = records.map((record) => {
    const { name } = record.variant;
    const value = values[name]?.[record.seed - 1] ?? null;
    const figure = { label: 'Data imbalance', unit: 'ratio', better: 'lower', value } as const;
    return { ...record, figures: { ownedPeakToMean: { ...figure, bestPossible: bounds[name] } } };
  });
  return answerComparison({ comparison, records: bounded }).sentence;
}

it.each([1, 2])('advises no more than %i seeds for variants at the best possible imbalance', (seeds) => {
  const values = { one: [1.12, 1.125].slice(0, seeds), other: [1.124, 1.119].slice(0, seeds) };
  const said = answerTo(values, { one: 1.11, other: 1.11 });
  expect(said).toMatch(/reach the best possible data imbalance.*1.11 is the best possible/s);
  expect(said).not.toContain('--seeds');
});

it('still advises them if the leader is far from the bound, or a rival has a lower one', () => {
  expect(answerTo({ one: [1.2], other: [1.3] }, { one: 1.11, other: 1.11 })).toContain('--seeds');
  expect(answerTo({ one: [1.12], other: [1.3] }, { one: 1.11 })).toContain('--seeds');
});

it('shows the bound beside the imbalance of an only variant', () => {
  expect(answerTo({ one: [1.26] }, { one: 1.11 })).toContain('1.26 (at best 1.11)');
});
