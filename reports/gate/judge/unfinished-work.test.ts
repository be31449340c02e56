import { expect, it } from 'vitest';
import { mapValues } from '../../../sim/base/collections.ts';
import type { Figure } from '../../../sim/record/schema.ts';
import { type Measurement, measurementOf } from '../measurement.ts';
import { describeAccepted } from '../output/accepted.ts';
import type { Policy } from '../policy.ts';
import { needsSecondLook } from '../result.ts';
import { describeFigure } from '../words.ts';
import { findIdlePolicies, judge } from './judge.ts';

/** Twelve seeds, of which the first `cut` are lower bounds. */
function measured(value: number, cut: number, share: number | null = 1, name = 'bytesMoved'): Measurement {
  const trials = Array.from({ length: 12 }, (_, i) => {
    const figure: Figure = { label: name, unit: 'bytes', better: 'lower', value: value + i };
    const figures: Record<string, Figure> = {
      [name]: i < cut ? { ...figure, atLeast: true } : figure,
      bytesMovedOverLeast: { ...figure, value: share },
    };
    const scenario = { name: 's', digest: 'd' };
    return { scenario, variant: { name: 'v' }, seed: i + 1, fingerprint: 'f', checks: [], figures };
  });
  return measurementOf(trials, [name]);
}

function judged(
  kind: 'paired' | 'band' | 'ratchet' | 'exact',
  baseline: Measurement,
  head: Measurement,
  name = 'bytesMoved',
) {
  const policy = { kind, worsePercent: 5, worseAbsolute: 0 } as Policy;
  return judge([{ baseline, head, policies: { [name]: policy } }])[0];
}

it.each([
  ['paired', 0, 50, 7, 'cannot-judge'],
  ['paired', 0, 101, 12, 'cannot-judge'],
  ['paired', 0, 50, 6, 'unclear'],
  ['paired', 12, 50, 12, 'cannot-judge'],
  ['paired', 12, 200, 12, 'cannot-judge'],
  ['band', 12, 100, 12, 'cannot-judge'],
  ['paired', 12, 50, 0, 'improved'],
  ['paired', 0, 200, 12, 'regressed'],
  ['paired', 1, 200, 0, 'regressed'],
  ['band', 0, 50, 1, 'cannot-judge'],
  ['band', 1, 50, 1, 'unclear'],
  ['ratchet', 0, 50, 1, 'cannot-judge'],
  ['ratchet', 12, 200, 0, 'unclear'],
  ['exact', 12, 200, 12, 'regressed'],
] as const)('%s: from 100 with %i lower bounds to %i with %i is %s', (kind, before, value, now, judgement) => {
  expect(judged(kind, measured(100, before), measured(value, now))).toMatchObject({ judgement, interval: null });
});

it.each([
  [0, 200, 12, 'worse by at least 95 % (106 B → ≥ 206 B;'],
  [12, 200, 0, 'worse by at most 95 % (≥ 106 B → 206 B;'],
  [12, 200, 12, 'so the policy cannot fail; try a longer duration'],
  [0, 200, 0, 'worse by 95 % (106 B → 206 B;'],
])('from 100 with %i lower bounds to %i with %i is %s', (before, value, now, words) => {
  const row = judged('band', measured(100, before), measured(value, now));
  expect(row && describeFigure(row).replace(/\s/g, ' ')).toContain(words);
});

it('lets a variant without a rebalancer have lower bounds on both sides', () => {
  const idle = (value: number): Measurement => {
    const { variants, ...rest } = measured(value, 12);
    return {
      ...rest,
      variants: mapValues(variants, (each) => ({ ...each, shape: { 'cluster.rebalancer.name': 'none' } })),
    };
  };
  const row = judged('band', idle(100), idle(200));
  expect(row?.judgement).toBe('unclear');
  expect(row && describeFigure(row).replace(/\s/g, ' ')).toContain('the difference is unknown (≥ 106 B → ≥ 206 B;');
});

it('passes the same values against an old baseline, which marks no lower bounds', () => {
  expect(judged('band', measured(100, 0), measured(100, 12))?.judgement).toBe('same');
});

it('takes a time within the traffic as exact', () => {
  const name = 'underReplicatedSeconds';
  expect(judged('band', measured(100, 0, 1, name), measured(50, 12, 1, name), name)?.judgement).toBe('improved');
});

it.each([
  ['bytesMoved', 1.02, 0.5, 'regressed'],
  ['timeToBalanceMs', 1.02, 0.9, 'regressed'],
  ['bytesMovedBetweenZones', 1.02, 0.5, 'regressed'],
  ['bytesMoved', 1.02, null, 'regressed'],
  ['bytesMoved', 2, 0.98, 'improved'],
  ['timeToBalanceMs', 0.8, 0.8, 'improved'],
  ['bytesMoved', null, null, 'improved'],
  ['getP99Ms', 1.02, 0.5, 'improved'],
] as const)('half the %s, with %s of the needed moves before and %s now, is %s', (name, before, now, judgement) => {
  expect(judged('paired', measured(100, 0, before, name), measured(50, 0, now, name), name)?.judgement).toBe(judgement);
});

it('claims no share of the needed moves for a run that has none', () => {
  const noteWith = (share: number | null) => judged('paired', measured(100, 0, 1.02), measured(50, 0, share))?.note;
  expect(noteWith(0.5)).toMatch(/^this run moved only 50\s%/);
  expect(noteWith(null)).toMatch(/^the baseline moved 102\s% [^%]*$/);
});

function rested(hours: number, policy?: Policy, isAtRest = true): Measurement {
  const figure: Figure = { label: 'Time', unit: 'ms', better: 'lower', value: hours * 3.6e6, atLeast: true };
  const trial = { scenario: { name: 's', digest: 'd' }, variant: { name: 'v' }, seed: 1, fingerprint: 'f', checks: [] };
  const trials = [{ ...trial, figures: { timeToBalanceMs: figure }, workLeft: { isAtRest } }];
  return measurementOf(trials, ['timeToBalanceMs'], policy && { timeToBalanceMs: policy });
}

it('judges the time of a rebalancer that rests too early, but lets it prove no budget', () => {
  expect(judged('band', rested(1), rested(7), 'timeToBalanceMs')?.judgement).toBe('regressed');
  const budget = { kind: 'budget', max: 36e6 } as const;
  const head = rested(1, budget);
  expect(judge([{ baseline: head, head, policies: { timeToBalanceMs: budget } }])[0]?.judgement).toBe('cannot-judge');
});

it.each<[Measurement, Policy, string | undefined]>([
  [rested(1), { kind: 'band', worsePercent: 10, worseAbsolute: 0 }, undefined],
  [rested(1, undefined, false), { kind: 'band', worsePercent: 10, worseAbsolute: 0 }, 'only a lower bound'],
  [rested(1, undefined, false), { kind: 'exact' }, undefined],
  [rested(1), { kind: 'budget', min: 0 }, 'allows every possible value'],
])('names a policy that cannot fail (%#)', (head, policy, reason) => {
  const idlePolicies = findIdlePolicies({ baseline: undefined, head, policies: { timeToBalanceMs: policy } }, 0.05);
  const text = describeAccepted([{ file: 's.json', measurement: head, changes: undefined, idlePolicies }]);
  expect(/the policy on timeToBalanceMs cannot fail for v: (.*)/.exec(text)?.[1]).toEqual(
    reason && expect.stringContaining(reason),
  );
});

it('asks for a second look if the moves no longer finish on a few seeds, but not if they never did', () => {
  const needs = (cutBefore: number) => {
    const row = judged('paired', measured(100, cutBefore), measured(50, 3)) ?? expect.unreachable();
    return [row.judgement, needsSecondLook(row)];
  };
  expect([needs(0), needs(3)]).toEqual([
    ['unclear', true],
    ['unclear', false],
  ]);
});

it('asks for a second look if some seeds got worse, though another never finishes', () => {
  const head = measured(100, 1);
  head.variants['v']?.figures['bytesMoved']?.values.fill(400, 9);
  const row = judged('paired', measured(100, 1), head) ?? expect.unreachable();
  expect([row.judgement, needsSecondLook(row)]).toEqual(['unclear', true]);
});
