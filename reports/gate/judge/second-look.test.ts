import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import type { Measurement } from '../measurement.ts';
import { firstLookOf } from '../power/draw.ts';
import { judgeLooks } from '../power/looks.ts';
import { findWorstTrial } from '../worst-first.ts';
import { type GateCase, judge } from './judge.ts';
import { withAccepted } from './second-base.ts';
import { figuresForSecondLook, seedsOfSecondLook, withSecondLook } from './second-look.ts';

type Values = (number | null)[];

const measured = (values: Values): Measurement => ({
  scenario: 's',
  seeds: values.map((_, i) => i + 1),
  variants: {
    v: {
      digest: 'd',
      fingerprints: values.map(String),
      figures: { getP99Ms: { label: 'Get, p99', unit: 'ms', better: 'lower', values } },
      checks: {},
    },
  },
});

/** 28 seeds, on which 10 % are allowed. */
const caseOf = (now: Values, before: Values = now.map(() => 100)): GateCase => ({
  baseline: measured(before),
  head: measured(now),
  policies: { getP99Ms: { kind: 'paired', worsePercent: 10, worseAbsolute: 0 } },
});
const UNCLEAR = [140, 105, 130, 135, 104, 128, 125];
const CLEAR = [140, 135, 130, 135, 131, 128, 125];
const further = (mean: number) => Array.from({ length: 21 }, (_, i) => mean + (i % 7) - 3);
const verdictOf = (now: Values) => judgeLooks([caseOf(now)], true).figures[0];

it('continues the seeds beyond the highest', () => {
  expect(seedsOfSecondLook([7, 3])).toEqual([7, 3, 8, 9, 10, 11, 12, 13]);
});

describe('the second look', () => {
  it('decides an unclear figure either way', () => {
    expect(judgeLooks([caseOf([...UNCLEAR, ...further(125)])], false).figures[0]?.judgement).toBe('unclear');
    expect(verdictOf([...UNCLEAR, ...further(125)])).toMatchObject({ judgement: 'regressed', seeds: 28 });
    expect(verdictOf([...UNCLEAR, ...further(100)])).toMatchObject({ judgement: 'same', seeds: 28 });
  });

  it('also overrules a regression of the first seeds', () => {
    expect(verdictOf([...CLEAR, ...further(100)])?.judgement).not.toBe('regressed');
  });

  it('is not taken for a mean within the allowance', () => {
    expect(verdictOf([...Array(7).fill(109), ...further(200)])).not.toHaveProperty('seeds');
  });

  it('leaves the first verdict if a further seed has no sample', () => {
    expect(verdictOf([...CLEAR, null, ...further(130).slice(1)])).toMatchObject({ judgement: 'regressed', head: 132 });
  });

  it('cannot judge an unclear figure if a further seed has no sample', () => {
    expect(verdictOf([...UNCLEAR, null, ...further(130).slice(1)])?.judgement).toBe('cannot-judge');
  });

  it('fails harm that strikes a third of the seeds, if its mean exceeds the allowance', () => {
    const struck = (ms: number) => Array.from({ length: 28 }, (_, i) => (i % 3 === 0 ? ms + i : 100));
    expect(judgeLooks([caseOf(struck(200))], false).figures[0]?.judgement).toBe('unclear');
    expect(verdictOf(struck(200))).toMatchObject({ judgement: 'regressed', allowed: 10, note: '', seeds: 28 });
    expect(verdictOf(struck(200))?.chance).toBeLessThan(0.005);
  });

  it('passes a mean within the allowance, however certain it is', () => {
    expect(verdictOf([...CLEAR, ...Array(21).fill(102)])).toMatchObject({ judgement: 'different', seeds: 28 });
  });

  it('asks for half the level', () => {
    // Seeds that differ widely leave the verdict to the rank test.
    const before = Array.from({ length: 28 }, (_, i) => (i % 2 ? 50 : 150));
    const now = before.map((ms, i) => ms + (i % 4 === 3 ? -15 : 15) + i / 2 + (i < 7 ? 5 : 0));
    const rowAt = (level: number) => withSecondLook(judge([caseOf(UNCLEAR)]), [caseOf(now, before)], level)[0];
    const chance = rowAt(0.5)?.chance ?? 0;
    expect([rowAt(2.1 * chance)?.judgement, rowAt(1.9 * chance)?.judgement]).toEqual(['regressed', 'unclear']);
  });

  it('is skipped if another figure has regressed, or the change was accepted', () => {
    const rows = judge([caseOf(UNCLEAR)]);
    const others = (judgement: 'regressed' | 'cannot-judge' | 'same') =>
      rows.map((row) => ({ ...row, figure: 'other', chance: null, judgement }));
    expect(figuresForSecondLook([...rows, ...others('same')])).toEqual(rows);
    expect(figuresForSecondLook([...rows, ...others('cannot-judge')])).toEqual(rows);
    expect(figuresForSecondLook([...rows, ...others('regressed')])).toEqual([]);
    const accepted = withAccepted(rows, judge([caseOf(UNCLEAR, UNCLEAR)]), new Map([['s', 'on purpose']]));
    expect([accepted[0]?.judgement, figuresForSecondLook(accepted)]).toEqual(['accepted', []]);
  });

  it('finds nearly all regressions that one look often misses, and fails under 1 % of harmless changes', () => {
    const random = seedrandom.alea('second look');
    const noise = () => 10.6 * Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
    const refusals = (shift: number, runs: number) => {
      const values = (mean: number) => Array.from({ length: 28 }, () => mean + noise());
      const cases = Array.from({ length: runs }, () => caseOf(values(100 + shift), values(100)));
      return [false, true].map(
        (again) =>
          cases.filter((each) => judgeLooks([each], again).figures[0]?.judgement === 'regressed').length / runs,
      );
    };
    const [once = 0, twice = 0] = refusals(25, 200);
    expect([once < 0.65, twice > 0.93]).toEqual([true, true]);
    expect(refusals(0, 1_000)[1]).toBeLessThan(0.01);
    // A change exactly as bad as allowed fails if the means of both looks exceed it. They correlate by 1/2, so that
    // happens in 1/4 + arcsin(1/2) / 2π = 1/3 of the runs.
    expect(refusals(10, 1_000)[1]).toBeCloseTo(1 / 3, 1);
    expect(firstLookOf(caseOf([...CLEAR, ...further(1)])).head).toMatchObject({ seeds: [1, 2, 3, 4, 5, 6, 7] });
  });
});

describe('the worst trial', () => {
  const worstOf = (given: GateCase, violated: never[] = []) =>
    findWorstTrial({ figures: judge([given]), violated }, given.baseline, given.head);

  it('is the seed that lost most', () => {
    const before = [100, 100, 50, 100, 100, 100, 100];
    expect(worstOf(caseOf(CLEAR, before))).toMatchObject({ variant: 'v', seed: 3, figure: { figure: 'getP99Ms' } });
    expect(worstOf(caseOf(UNCLEAR))).toBeUndefined();
  });

  it('is the one that violated a check, if any did', () => {
    const violation = { scenario: 's', variant: 'v', seed: 6 } as never;
    expect(worstOf(caseOf(CLEAR), [violation])).toEqual({ variant: 'v', seed: 6 });
  });
});

it('keeps the mean of the side that has samples', () => {
  expect(judge([caseOf([null, ...CLEAR.slice(1)])])).toMatchObject([
    { judgement: 'cannot-judge', base: 100, head: null },
  ]);
});
