import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../sim/record/schema.ts';
import { scorecard } from '../compare/scorecard.ts';
import { syntheticComparison } from '../testdata/synthetic.ts';
import { firstScreen } from './first-screen.ts';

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
        ...{ label: 'Get, p99', unit: 'ms' as const, better: 'lower' as const },
        value: p99[record.variant.name]?.[record.seed - 1] ?? null,
      },
    },
  }));
  return firstScreen(scorecard(comparison, measured))?.text ?? '';
}

const rowsOf = (text: string): string[] =>
  text
    .split('<tbody>')[1]
    ?.split('</tbody>')[0]
    ?.match(/<tr.*?<\/tr>/gs) ?? [];
const plain = (text: string): string =>
  text
    .replaceAll(/<[^>]*>/g, ' ')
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
    expect(rowsOf(shown).map(plain)).toEqual([
      'least 22 ms ✓ use this',
      'p2c 24 ms',
      'ring 756 ms ✗ missed',
      'random 800 ms ✗ missed',
    ]);
  });

  it('draws the mean as a bar from 0, and its 95 % interval as a line, on one scale', () => {
    const [, , ring = '', random = ''] = rowsOf(shown);
    const number = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1]);
    const scale = number(ring, /<rect[^>]* width="([\d.]+)%"/) / 756;
    expect(number(random, /<rect[^>]* width="([\d.]+)%"/)).toBeCloseTo(800 * scale, 0);
    // 756 ± 2.776 × 169.3; the seeds reach from 80 to 950.
    expect(number(ring, /class="range" x1="([\d.]+)%"/)).toBeCloseTo(286 * scale, 0);
    expect(number(ring, /class="range" x1="[\d.]+%" x2="([\d.]+)%"/)).toBeCloseTo(1226 * scale, 0);
    expect(number(random, /class="limit" x1="([\d.]+)%"/)).toBeCloseTo(100 * scale, 0);
  });

  it('draws dots on an axis of their own where nearly all requests were answered', () => {
    const { comparison, records } = syntheticComparison({ variants: ['a', 'b'], seeds: 2, dataNodes: 3, buckets: 4 });
    const answered = records.map((record) => ({
      ...record,
      scenario: { ...record.scenario, slo: [] },
      figures: {
        availability: {
          ...{ label: 'Availability', unit: 'fraction' as const, better: 'higher' as const },
          value: record.variant.name === 'a' ? 0.999 : 0.95,
        },
      },
    }));
    const text = firstScreen(scorecard(comparison, answered))?.text ?? '';
    expect(text).not.toContain('<rect');
    expect([...text.matchAll(/<circle cx="([\d.]+)%"/g)].map(([, x]) => Number(x))).toEqual([96.2, 8.9]);
    expect(text).toContain('The axis begins at 94.5 %.');
  });

  it('marks no variant without a significant difference', () => {
    expect(page({ a: [5, 6, 7], b: [6, 5, 8] })).not.toMatch(/★|✗|use this/);
  });
});

describe('an objective on the first screen', () => {
  const slo = [{ figure: 'getP99Ms', max: 15 }];

  it('is met where every seed has a sample, with the figure of the worst', () => {
    expect(page({ p2c: [12, 13, 14] }, slo)).toContain('<td class="good">met 14 ms</td>');
  });

  it('is not shown as met where a seed has none', () => {
    expect(page({ p2c: [12, null, null] }, slo)).toContain(
      '<td class="">met 12 ms<br><small>no sample on 2 of 3 seeds</small></td>',
    );
  });

  it('is missed by one seed, and says on how many it was', () => {
    expect(page({ p2c: [12, 16, 14] }, slo)).toContain('<td class="bad">missed 16 ms <small>1/3</small></td>');
  });
});
