import { describe, expect, it } from 'vitest';
import type { Figure } from '../../../sim/record/schema.ts';
import { comparing, cutShort } from '../../testdata/comparing.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { scorecard } from '../statistics/scorecard.ts';
import { placeOf, rankManyVariants, remarkOnVariant } from './standings.ts';
import { describeVerdict } from './verdict.ts';

const p99 = { label: 'Get, p99', unit: 'ms', better: 'lower' } as const;
const evenness = { label: 'Load, peak to mean', unit: 'ratio', better: 'lower' } as const;

/** Fourteen variants, `mine` first; the value of each follows from its number and the seed. */
function fourteen(seeds: number, figures: (variant: number, seed: number) => Readonly<Record<string, Figure>>) {
  const variants = ['mine', ...Array.from({ length: 13 }, (_, i) => `v${i + 1}`)];
  const { comparison, records } = syntheticComparison({ variants, seeds, dataNodes: 3, buckets: 4, calm: true });
  return scorecard(
    comparison,
    records.map((record) => ({
      ...record,
      scenario: { ...record.scenario, slo: [] },
      figures: figures(variants.indexOf(record.variant.name), record.seed),
    })),
  );
}

/** `mine` lies between v6 and v7, without a significant difference to either. */
const amidst = (variant: number, seed: number) => {
  const noise = (seed % 2 === 0 ? 1 : -1) * (variant === 0 ? 0 : 1);
  return { getP99Ms: { ...p99, value: (variant === 0 ? 65 : 10 * variant) + noise * 8 } };
};

describe('standings', () => {
  it('are not needed for a few', () => {
    const { comparison, records } = syntheticComparison({ seeds: 2, buckets: 4 });
    expect(rankManyVariants(scorecard(comparison, records))).toBeNull();
  });

  it('rank many, and choose whom to look at: the baseline, its neighbours, the first and the last', () => {
    const ranks = rankManyVariants(fourteen(4, amidst));
    expect(ranks?.order).toEqual([
      'v1',
      'v2',
      'v3',
      'v4',
      'v5',
      'v6',
      'mine',
      'v7',
      'v8',
      'v9',
      'v10',
      'v11',
      'v12',
      'v13',
    ]);
    expect(ranks?.closer).toEqual(['mine', 'v1', 'v6', 'v7', 'v13']);
  });

  it('also show the variants that the answer recommends', () => {
    expect(rankManyVariants(fourteen(4, amidst), ['v2', 'v3'])?.closer).toEqual([
      'mine',
      'v1',
      'v2',
      'v3',
      'v6',
      'v7',
      'v13',
    ]);
  });

  it('place a variant that stopped early by the seeds that it shares with the others', () => {
    const mine = [10, 11, 30, 31];
    const double = [20, 22, 60, 62];
    const { comparison, records } = comparing(
      { getP99Ms: { mine, double, equal: mine, worse: [15, 16.5, 45, 46.5], odd: [9, 10, 900, 900] } },
      { own: ['mine'], slo: [{ figure: 'getP99Ms', max: 100 }] },
    );
    const ran = records.filter(({ variant, seed }) => seed <= 2 || !['equal', 'worse'].includes(variant.name));
    const card = scorecard({ ...comparison, sequential: true }, ran);
    const [row] = card.rows;
    expect(row?.cells.map(({ mean }) => mean)).toEqual([20.5, 41, 10.5, 15.75, 454.75]);
    expect(row?.cells.map((cell) => placeOf(cell, row))).toEqual([1, 4, 1, 3, 5]);
    expect(card.variants.map((name) => remarkOnVariant(name, card))).toEqual([
      '',
      '',
      '2 seeds',
      '2 seeds',
      'missed an objective',
    ]);
  });

  it('let no variant lead that missed an objective', () => {
    const getP99Ms = { mine: [60, 61, 62, 63], good: [50, 51, 52, 53], risky: [1, 1, 1, 101] };
    const { comparison, records } = comparing({ getP99Ms }, { own: ['mine'], slo: [{ figure: 'getP99Ms', max: 100 }] });
    expect(describeVerdict(scorecard(comparison, records))[0]).toMatch(
      /place 3 of 3.*of those that did their job, good leads/,
    );
  });

  it('let no variant lead with a lower bound', () => {
    const getP99Ms = { mine: [60, 61, 62, 63], good: [50, 51, 52, 53], open: [1, 2, 1, 2] };
    const { comparison, records } = comparing({ getP99Ms }, { own: ['mine'] });
    expect(describeVerdict(scorecard(comparison, cutShort(records, 'open')))[0]).toMatch(/can be compared, good leads/);
  });

  it('rank by the first figure that separates most of them', () => {
    const card = fourteen(4, (variant, seed) => ({
      getP99Ms: { ...p99, value: 20 + (variant % 2) * (seed - 2.5) },
      loadPeakToMean: { ...evenness, value: 3 - variant / 10 + seed / 100 },
    }));
    expect(rankManyVariants(card)?.figures.map(({ figure }) => figure)).toEqual(['loadPeakToMean', 'getP99Ms']);
    expect(rankManyVariants(card)?.order[0]).toBe('v13');
  });

  it('say where the baseline stands, and how surely', () => {
    expect(describeVerdict(fourteen(4, amidst))).toEqual([
      'On get p99, mine takes place 7 of 14, 65 ms: better than 4 others; no significant difference to 9 others; v1 leads with 10 ms',
    ]);
    expect(describeVerdict(fourteen(1, amidst))).toEqual([
      'On get p99, mine takes place 8 of 14, 65 ms; v1 leads with 2 ms',
      'One seed gives no interval: all of this may be chance',
    ]);
  });

  it('are given for a few rivals too, by name, where the baseline is of the user’s own', () => {
    const variants = ['mine', 'random', 'prequal', 'c3'];
    const { comparison, records } = syntheticComparison({ variants, seeds: 4, dataNodes: 3, buckets: 4, calm: true });
    const sentences = (own: string[]) =>
      describeVerdict(
        scorecard(
          { ...comparison, own },
          records.map((record) => {
            const noise = record.seed % 2 === 0 ? 1 : -1;
            const value = [20, 90 + noise, 21 + 9 * noise, 10 + noise][variants.indexOf(record.variant.name)] ?? 0;
            return { ...record, figures: { getP99Ms: { ...p99, value } } };
          }),
        ),
      );
    expect(sentences(['mine'])).toEqual([
      'On get p99, mine takes place 2 of 4, 20 ms: better than random; worse than c3; no significant difference to prequal; c3 leads with 10 ms',
    ]);
    expect(sentences([])[0]).toMatch(/^c3 beats mine on get p99 by /);
  });

  it('report a shared place, and a missing sample', () => {
    const equal = (value: number | null) =>
      fourteen(2, (variant) => ({ getP99Ms: { ...p99, value: variant === 0 ? value : 5 } }));
    expect(describeVerdict(equal(5)).slice(0, 1)).toEqual([
      'On get p99, mine shares place 1 of 14 with 13 others, 5 ms',
    ]);
    expect(describeVerdict(equal(null)).slice(0, 1)).toEqual(['mine has no sample on get p99']);
  });
});
