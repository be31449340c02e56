import { describe, expect, it } from 'vitest';
import type { LiveComparison } from '../../../sim/record/schema.ts';
import { liveSection } from '../../page/sections/live.ts';
import { liveSummary } from './live.ts';

/** By variant: the simulated p99, then the live one of each round. */
function played(variants: Record<string, [number, ...(number | null)[]]>, unjudged: string[] = []): LiveComparison {
  const trials = Object.entries(variants).flatMap(([variant, [simulated, ...rounds]]) =>
    rounds.map((live, seed) => ({
      variant,
      seed,
      use: { cores: 2, own: 1, others: 0 },
      figures: [{ id: 'getP99Ms', label: 'Get, p99', kind: 'tail' as const, simulated, live }],
    })),
  );
  return { command: 'live', machine: '2 cores', warmUpMs: 15_000, unjudged, trials };
}

describe('simulated beside live', () => {
  it.each([
    [110, [99, 100, 101], '+10 %', 'within 25 %'],
    [110, [70, 100, 130], '+10 %', 'within 25 %, uncertain'],
    [110, [100], '+10 %', 'within 25 %, uncertain'],
    [50, [99, 100, 101], '−50 %', 'outside 25 %'],
    [100, [100, null], '', 'in one world only, in 1 of 2'],
  ])('judges %d ms against %j', (simulated, live, error, verdict) => {
    expect(liveSummary(played({ a: [simulated, ...live] })).tables[0]?.rows).toMatchObject([
      { live: '100 ms', error, verdict },
    ]);
  });

  it('says whether the order of the variants agrees', () => {
    expect(liveSummary(played({ a: [9, 9, 2], b: [3, 3, 3] })).order).toMatch(/agrees: b, then a\. .* 1 of 2 rounds/);
    expect(liveSummary(played({ a: [9, 1], b: [3, 3] })).order).toMatch(/differs: simulated b, then a; live a, then b/);
  });

  it.each([
    [3.3, /not judged: this machine's changing speed/],
    [7, /agrees/],
  ])('judges the order only if the drift did not make it: 9 ms would have been %d', (withoutDrift, order) => {
    const comparison = played({ a: [9, 9], b: [3, 3], distant: [100, 100] });
    for (const figure of comparison.trials[0]?.figures ?? []) figure.withoutDrift = withoutDrift;
    expect(liveSummary(comparison).order).toMatch(order);
  });

  it('states a disagreement whatever the drift', () => {
    const comparison = played({ a: [9, 1], b: [3, 3] });
    for (const figure of comparison.trials[0]?.figures ?? []) figure.withoutDrift = 3.3;
    expect(liveSummary(comparison).order).toMatch(/differs/);
  });

  it('judges nothing on a busy machine', () => {
    const { answer, order, tables } = liveSummary(played({ a: [9, 9], b: [3, 3] }, ['other programs ran']));
    expect(answer).toMatch(/not judged.*other programs ran/);
    expect([order, tables[0]?.rows[0]?.verdict]).toEqual([null, '']);
  });

  it('keeps names as text on the page, and claims no checks', () => {
    const page = liveSection(played({ '<i>': [1, 1], b: [2, 2] }))?.text;
    expect(page).not.toContain('<i>');
    expect(page).toContain('No check of correctness ran');
  });
});
