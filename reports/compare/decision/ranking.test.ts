import { describe, expect, it } from 'vitest';
import type { Figure } from '../../../sim/record/schema.ts';
import { comparing } from '../../testdata/comparing.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { buildScorecard } from '../statistics/scorecard.ts';
import { groupAgainstBaseline, rankInFigure, rankManyVariants, remarkOnVariant } from './ranking.ts';

const p99 = { label: 'Get, p99', unit: 'ms', better: 'lower' } as const;
const evenness = { label: 'Load, peak to mean', unit: 'ratio', better: 'lower' } as const;

/** Fourteen variants, `mine` first; the value of each follows from its number and the seed. */
function fourteen(seeds: number, figures: (variant: number, seed: number) => Readonly<Record<string, Figure>>) {
  const variants = ['mine', ...Array.from({ length: 13 }, (_, i) => `v${i + 1}`)];
  const { comparison, records } = syntheticComparison({ variants, seeds, dataNodes: 3, buckets: 4, calm: true });
  return buildScorecard(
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

describe('ranking', () => {
  it('are not needed for a few', () => {
    const { comparison, records } = syntheticComparison({ seeds: 2, buckets: 4 });
    expect(rankManyVariants(buildScorecard(comparison, records))).toBeNull();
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
    const scorecard = buildScorecard({ ...comparison, sequential: true }, ran);
    const [row] = scorecard.rows;
    expect(row?.cells.map(({ mean }) => mean)).toEqual([20.5, 41, 10.5, 15.75, 454.75]);
    expect(row?.cells.map((cell) => rankInFigure(cell, row))).toEqual([1, 4, 1, 3, 5]);
    expect(scorecard.variants.map((name) => remarkOnVariant(name, scorecard))).toEqual([
      '',
      '',
      '2 seeds',
      '2 seeds',
      'missed an objective',
    ]);
  });

  it('rank by the first figure that separates most of them', () => {
    const scorecard = fourteen(4, (variant, seed) => ({
      getP99Ms: { ...p99, value: 20 + (variant % 2) * (seed - 2.5) },
      loadPeakToMean: { ...evenness, value: 3 - variant / 10 + seed / 100 },
    }));
    expect(rankManyVariants(scorecard)?.figures.map(({ figure }) => figure)).toEqual(['loadPeakToMean', 'getP99Ms']);
    expect(rankManyVariants(scorecard)?.order[0]).toBe('v13');
  });

  it('group the rivals of the baseline by how surely they differ', () => {
    const getP99Ms = {
      mine: [20, 20, 20, 20],
      random: [89, 91, 89, 91],
      prequal: [12, 30, 12, 30],
      c3: [9, 11, 9, 11],
    };
    const { comparison, records } = comparing({ getP99Ms }, { own: ['mine'] });
    const scorecard = buildScorecard(comparison, records);
    expect(scorecard.rows.map((row) => groupAgainstBaseline(row, scorecard))).toMatchObject([
      { better: ['c3'], worse: ['random'], close: ['prequal'], out: [] },
    ]);
  });

  it('give equal means one place, and a missing sample none', () => {
    const placeWith = (value: number | null) => {
      const { rows } = fourteen(2, (variant) => ({ getP99Ms: { ...p99, value: variant === 0 ? value : 5 } }));
      return rows.flatMap((row) => row.cells.slice(0, 2).map((cell) => rankInFigure(cell, row)));
    };
    expect([placeWith(5), placeWith(null)]).toEqual([
      [1, 1],
      [null, 1],
    ]);
  });
});
