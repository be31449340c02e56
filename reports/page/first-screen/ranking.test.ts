import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { decide } from '../../compare/decision/decide.ts';
import { buildScorecard } from '../../compare/statistics/scorecard.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { objectivesTable } from '../sections/objectives.ts';
import { rankingTable } from './ranking.ts';

/** Get p99 by variant and seed, with an objective or without. */
function page(
  p99: Readonly<Record<string, readonly (number | null)[]>>,
  slo: RunRecord['scenario']['slo'] = [],
): string {
  const variants = Object.keys(p99);
  const seeds = p99[variants[0] ?? '']?.length ?? 0;
  const { comparison, records } = syntheticComparison({ variants, seeds, dataNodes: 3, buckets: 4, calm: true });
  const measured = records.map((record) => ({
    ...record,
    scenario: { ...record.scenario, slo },
    figures: {
      getP99Ms: {
        label: 'Get, p99',
        unit: 'ms' as const,
        better: 'lower' as const,
        value: p99[record.variant.name]?.[record.seed - 1] ?? null,
      },
    },
  }));
  const scorecard = buildScorecard(comparison, measured);
  return `${rankingTable(scorecard, decide(scorecard))?.text}${objectivesTable(scorecard, 'getP99Ms')?.text}`;
}

const rowsOf = (text: string): string[] =>
  text
    .split('<tbody>')[1]
    ?.split('</tbody>')[0]
    ?.match(/<tr.*?<\/tr>/gs) ?? [];
const plain = (text: string): string =>
  text
    .replaceAll(/<title>.*?<\/title>|<[^>]*>/g, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim();

describe('the picture of the answer', () => {
  const shown = page(
    {
      random: [800, 820, 780, 840, 760],
      ring: [900, 80, 950, 940, 910],
      least: [22, 21, 22, 23, 22],
      p2c: [24, 25, 23, 24, 24],
    },
    [{ figure: 'getP99Ms', max: 100 }],
  );

  it('has the best first, and marks who missed an objective', () => {
    expect(rowsOf(shown).map(plain)).toEqual(['least 22 ms ✓', 'p2c 24 ms', 'ring 756 ms ✗', 'random 800 ms ✗']);
  });

  it('draws each seed, their mean and the objective on one scale', () => {
    const [, , ring = ''] = rowsOf(shown);
    // The axis is logarithmic, from 10 to 950 ms.
    const read = (pattern: RegExp) => [...ring.matchAll(pattern)].map(([, x]) => 10 * (950 / 10) ** (Number(x) / 100));
    const near = (ms: number) => expect.closeTo(ms, -0.7);
    expect(read(/cx="([\d.]+)%/g)).toEqual([900, 80, 950, 940, 910].map(near));
    expect(read(/x1="([\d.]+)%/g)).toEqual([100, 756].map(near));
  });

  it('keeps equal seeds apart, and draws none for a seed without a sample', () => {
    const text = page({ a: [0, null, 0] });
    expect(new Set(text.match(/cy="[\d.]+"/g)).size).toBe(2);
    expect(text).toContain('aria-label="seed 1: 0 ms, seed 3: 0 ms"');
    expect(text).not.toContain('NaN');
  });

  it('draws dots on an axis of their own where nearly all requests were answered', () => {
    const { comparison, records } = syntheticComparison({ variants: ['a', 'b'], seeds: 2, dataNodes: 3, buckets: 4 });
    const answered = records.map((record) => ({
      ...record,
      scenario: { ...record.scenario, slo: [] },
      figures: {
        availability: {
          label: 'Availability',
          unit: 'fraction' as const,
          better: 'higher' as const,
          value: record.variant.name === 'a' ? 0.999 : 0.95,
        },
      },
    }));
    const scorecard = buildScorecard(comparison, answered);
    const text = rankingTable(scorecard, decide(scorecard))?.text ?? '';
    expect([...text.matchAll(/<circle cx="([\d.]+)%"/g)].map(([, x]) => Number(x))).toEqual([98, 98, 0, 0]);
    expect(text).toContain('<span>95 %</span><span>100 %</span>');
  });

  it('marks no variant without a significant difference', () => {
    expect(page({ a: [5, 6, 7], b: [6, 5, 8] })).not.toMatch(/★|✗|✓/);
  });
});

describe('an objective', () => {
  const slo = [{ figure: 'getP99Ms', max: 15 }];

  it('is met where every seed has a sample, with the figure of the worst', () => {
    expect(page({ p2c: [12, 13, 14] }, slo)).toContain('<td class="good">met 14 ms</td>');
  });

  it('is not shown as met where a seed has none', () => {
    expect(page({ p2c: [12, null, null] }, slo)).toContain(
      '<td class="">met 12 ms<br><small>not judged on 2 of 3 seeds</small></td>',
    );
  });

  it('is missed by one seed, and says on how many it was', () => {
    expect(page({ p2c: [12, 16, 14] }, slo)).toContain('<td class="bad">missed 16 ms <small>1/3</small></td>');
  });
});
