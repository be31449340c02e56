import { describe, expect, it } from 'vitest';
import { mapValues } from '../../../sim/base/collections.ts';
import type { MoveCause, RunRecord } from '../../../sim/record/schema.ts';
import { comparingLong } from '../../testdata/comparing-long.ts';
import { answerComparison, tableFootnotes } from '../answer.ts';

/** Each figure's mean under the variants a, b, c and d. */
type Means = Record<string, number[]>;
const HOUR = 3_600_000;
const JOIN = { ownedPeakToMean: [1.1, 1.1], bytesMoved: [1e12, 1e12], bytesMovedOverLeast: [1, 1] };

function judge(setting: string, cause: MoveCause, means: Means, own: string[] = [], ofA = (_: RunRecord) => ({})) {
  const bySeed = (mean: number) => [1, 2, 3, 4, 5, 6, 7, 8, 9].map((seed) => mean * (1 - (seed * mean ** 0.01) / 1e4));
  const measured = mapValues(means, (each) => Object.fromEntries(each.map((mean, i) => ['abcd'[i], bySeed(mean)])));
  const { comparison, records } = comparingLong(setting, cause, measured, own);
  const answer = answerComparison({
    comparison,
    records: records.map((record) => (record.variant.name === 'a' ? { ...record, ...ofA(record) } : record)),
  });
  const said = Object.fromEntries(answer.lines.map(({ label, text }) => [label, text]));
  return { ...answer, ...answer.decision, said };
}

describe('the goal follows the events', () => {
  const LOSS = { ...JOIN, ownedPeakToMean: [1.05, 1.3] };

  it.each<[string, string, MoveCause, Means]>([
    [
      'getP99AfterMs',
      'rebalancer',
      'heat',
      { getP99AfterMs: [897, 59], ownedPeakToMean: [1, 1.3], bytesMoved: [0, 1e12] },
    ],
    ['getP99AfterMs', 'rebalancer', 'heat', { ...LOSS, getP99AfterMs: [897, 59] }],
    ['bytesMoved', 'rebalancer', 'heat', { getP99AfterMs: [9, 9], bytesMoved: [1e12, 0] }],
    ['fullestDisk', 'rebalancer', 'load', { fullestDisk: [0.79, 0.51], ownedPeakToMean: [1, 1.2], bytesMoved: [1, 9] }],
    ['timeToFullRedundancyMs', 'placement', 'repair', { ...LOSS, timeToFullRedundancyMs: [18 * HOUR, 7 * HOUR] }],
    ['timeToFullRedundancyMs', 'backfillRate', 'repair', { ...JOIN, timeToFullRedundancyMs: [8 * HOUR, 7 * HOUR] }],
    [
      'ownedPeakToMean',
      'placement',
      'repair',
      { ...JOIN, ownedPeakToMean: [1.6, 1.1], timeToFullRedundancyMs: [7, 8] },
    ],
    ['ownedPeakToMean', 'partitions', 'join', { ...JOIN, ownedPeakToMean: [1.67, 1.16], timeToBalanceMs: [7, 8] }],
    ['timeToBalanceMs', 'backfillRate', 'join', { ...JOIN, timeToBalanceMs: [8 * HOUR, 4 * HOUR] }],
  ])('%s decides among values of %s, if data moves for %s', (figure, setting, cause, means) => {
    expect(judge(setting, cause, means)).toMatchObject({ figure, best: ['b'] });
  });
});

describe('saved bytes', () => {
  const FRUGAL = { ...JOIN, bytesMoved: [1e12, 4e12], bytesMovedOverLeast: [1, 4] };

  it.each<Means>([
    { availability: [0.9, 1] },
    { putP99AfterMs: [90, 20] },
    { ownedPeakToMean: [1.3, 1.1], fullestDisk: [0.88, 0.75] },
  ])('do not elect a variant that leaves %j', (problem) => {
    expect(judge('rebalancer', 'join', { ...FRUGAL, ...problem }).best).not.toContain('a');
  });

  it('outweigh slightly worse evenness', () => {
    expect(
      judge('rebalancer', 'join', { ...FRUGAL, ownedPeakToMean: [1.3, 1.1], fullestDisk: [0.78, 0.66] }).best,
    ).toEqual(['a']);
  });
});

it('shows and prices a main figure that differs widely, but lets it elect nobody', () => {
  const latencies = { getP99Ms: [8, 7], putP99Ms: [608, 7] };
  const { figures, said } = judge('placement', 'join', { ...JOIN, ...latencies, ownedPeakToMean: [1.1, 1.4] });
  expect(figures.shown.map(({ figure }) => figure)).toEqual(['ownedPeakToMean', 'putP99Ms']);
  expect(said['price']).toMatch(/^put p99 is 608\sms/);
  expect(judge('placement', 'join', { ...JOIN, ...latencies })).toMatchObject({ best: [], claims: [] });
});

describe.each([[[]], [['a']]])('with the own algorithms %j, the evenest variant', (own) => {
  const THREE = {
    ownedPeakToMean: [1, 1.2, 1.5],
    bytesMovedOverLeast: [1, 1, 1],
    timeToBalanceMs: [9 * HOUR, 2 * HOUR, 2 * HOUR],
  };

  it('pays for its time', () => {
    const { best, said } = judge('rebalancer', 'join', THREE, own);
    expect([best, said['price']]).toEqual([['a'], expect.stringMatching(/^time to balance is 8.99\sh/)]);
  });

  it('loses if it leaves copies together', () => {
    const facts = { level: 'rack', partitions: 5, most: 3, isFatal: true };
    const notices = [{ kind: 'copies-together', severity: 'decisive', facts }];
    const { best, said } = judge('placement', 'join', THREE, own, () => ({ notices }));
    expect(best).toEqual(['b']);
    expect(said['result']?.match(/left copies together in one rack/g)).toHaveLength(1);
  });

  it('leaves room for the flaw of a custom algorithm that comes last', () => {
    const notices = [{ kind: 'copies-together', severity: 'decisive', facts: { level: 'rack', partitions: 5 } }];
    const { said } = judge('placement', 'join', { ...THREE, ownedPeakToMean: [1.5, 1, 1.2] }, own, () => ({ notices }));
    expect(said['result']?.includes('; a is ruled out: it left copies together')).toBe(own.length > 0);
  });

  it('loses without an alarm if it rests early', () => {
    const { best, said } = judge('rebalancer', 'join', THREE, own, ({ figures, longRun }) => ({
      workLeft: { kind: 'stuck', cause: 'planner', why: 'the plan is empty' },
      longRun: { ...longRun, obstacle: { kind: 'planner', why: 'the plan is empty' } },
      figures: { ...figures, timeToBalanceMs: { ...figures['timeToBalanceMs'], atLeast: true } },
    }));
    expect([best, said['alarm']]).toEqual([['b'], undefined]);
    expect(said['result']?.match(/stopped short/g)).toHaveLength(1);
  });
});

describe.each([[[]], [['a']]])('with the own algorithms %j, leaders that tie in evenness and bytes', (own) => {
  const TIED = { ownedPeakToMean: [1.1, 1.1, 1.5], bytesMoved: [1e12, 1e12, 1e12], bytesMovedOverLeast: [1, 1, 1] };
  const timed = (hours: number[], means: Means = {}) =>
    judge('rebalancer', 'join', { ...TIED, timeToBalanceMs: hours.map((each) => each * HOUR), ...means }, own);

  it('are ranked by their time, which the result names', () => {
    const { best, figure, ruledOut, said } = timed([6, 3, 2.5]);
    expect([best, figure]).toEqual([['b'], 'timeToBalanceMs']);
    expect(ruledOut).toMatchObject([
      { variant: 'a', step: 'question', figure: 'timeToBalanceMs', rival: 'b' },
      { variant: 'c', figure: 'ownedPeakToMean' },
    ]);
    expect(said['result']).toMatch(/^time to balance is 3\sh with b, against 6\sh with a/);
    expect(said['result']?.includes('; a is 3rd of 3')).toBe(own.length > 0);
  });

  it('keep out a variant that is behind in both goals', () => {
    const evenness = { a: [1.05, 1.05, 1.05, 1.05], b: [1.02, 1.1, 1.03, 1.09], c: [1.07, 1.071, 1.07, 1.071] };
    const each = (...means: number[]) =>
      Object.fromEntries(means.map((mean, i) => ['abc'[i], [0, 1, 2, 3].map((seed) => mean * (1 + (i * seed) / 999))]));
    const measured = {
      ownedPeakToMean: evenness,
      bytesMoved: mapValues(evenness, () => Array(4).fill(1e12)),
      bytesMovedOverLeast: mapValues(evenness, () => Array(4).fill(1)),
      timeToBalanceMs: each(6 * HOUR, 3 * HOUR, 9 * HOUR),
    };
    expect(answerComparison(comparingLong('rebalancer', 'join', measured, own)).decision.best).toEqual(['b']);
  });

  it('elect nobody while their lead over a third variant may be chance', () => {
    const each = (...lists: number[][]) => Object.fromEntries(lists.map((list, i) => ['abc'[i], list]));
    const steady = (...means: number[]) => each(...means.map((mean) => Array(5).fill(mean)));
    const measured = {
      ownedPeakToMean: each(Array(5).fill(1.1), Array(5).fill(1.1), [1, 1.6, 1.05, 1.5, 1.2]),
      bytesMoved: steady(1e12, 1e12, 1e12),
      bytesMovedOverLeast: steady(1, 1, 1),
      timeToBalanceMs: steady(6 * HOUR, 3 * HOUR, 2.5 * HOUR),
    };
    expect(answerComparison(comparingLong('rebalancer', 'join', measured, own)).decision.best).toEqual([]);
  });

  it('go out one goal after the other', () => {
    const four = { ownedPeakToMean: [1.5, 1.1, 1.1, 1.1], bytesMovedOverLeast: [1, 1, 1, 1.3] };
    const { best, figure, against, said } = timed([4, 3, 6, 2.5], { ...four, bytesMoved: [1e12, 1e12, 1e12, 1.3e12] });
    expect([best, figure, against]).toEqual([['b'], 'timeToBalanceMs', 'c']);
    expect(said['result']?.includes('a is ruled out: data imbalance is 1.5')).toBe(own.length > 0);
  });

  it('share the win if their times tie too', () => {
    expect(timed([2.1, 2, 1.5]).best).toEqual(['a', 'b']);
  });

  it('do not include a variant that is clearly, if only slightly, less even', () => {
    expect(timed([4, 2, 1.5], { ownedPeakToMean: [1.1, 1.15, 1.5] }).best).toEqual(['a']);
  });
});

it('prices a slow drain, and gives it a column', () => {
  const drains = { ownedPeakToMean: [1.1, 1.4], timeToDrainMs: [13 * HOUR, 8 * HOUR] };
  const { best, figures, said } = judge('rebalancer', 'join', { ...JOIN, ...drains });
  expect([best, said['price']]).toEqual([['a'], expect.stringMatching(/^time to drain is 13\sh/)]);
  expect(figures.shown.map(({ figure }) => figure)).toContain('timeToDrainMs');
});

it('lets a rebalancer rest once it has ended an overload', () => {
  const means = { ...JOIN, getP99AfterMs: [49, 269], bytesMovedOverLeast: [0.4, 1] };
  const { best } = judge('rebalancer', 'heat', means, [], ({ figures }) => ({
    workLeft: { kind: 'stuck', cause: 'planner', why: 'the load is even' },
    figures: { ...figures, bytesMoved: { ...figures['bytesMoved'], atLeast: true } },
  }));
  expect(best).toEqual(['a']);
});

it('keeps the fullest disk as a goal beside moves for heat, and in sight on a narrow screen', () => {
  const means = { getP99AfterMs: [6, 6], fullestDisk: [0.83, 0.5], ownedPeakToMean: [1, 1.2], bytesMoved: [1, 9] };
  const { best, figures } = judge('rebalancer', 'heat', means);
  expect(best).toEqual(['b']);
  expect(tableFootnotes(figures, figures.shown)[0]).toMatch(
    /^Also far apart: fullest disk 50\s% \(b\) to 83\s% \("?a"?\)$/,
  );
});

it('gives the values of only the gravest figure that a narrow screen cuts off', () => {
  const means = { getP99AfterMs: [6, 600], fullestDisk: [0.83, 0.5], bytesMoved: [1e12, 9e12] };
  const { figures } = judge('rebalancer', 'heat', means);
  expect(tableFootnotes(figures, figures.shown)[0]).toMatch(
    /^Also far apart: [^;]+\); likewise fullest disk and data moved$/,
  );
});

it('prefers an objective that is met after the moves to one that is missed for good', () => {
  const measured = { getP99Ms: { a: [900, 910, 920], b: [900, 910, 920] } };
  const { comparison, records } = comparingLong('rebalancer', 'heat', measured);
  const changed = records.map((record) => ({
    ...record,
    scenario: { ...record.scenario, slo: [{ figure: 'getP99Ms', max: 100 }] },
    figures: mapValues(record.figures, (figure) =>
      record.variant.name === 'b' ? { ...figure, afterMoves: 50 } : figure,
    ),
  }));
  expect(answerComparison({ comparison, records: changed }).headline).toBe(
    'Only b meets your objective after the moves',
  );
});

it('names a winner despite an omission that all variants share', () => {
  const measured = { getP99Ms: { a: [90, 91, 92, 93], b: [20, 21, 20, 21] } };
  const { comparison, records } = comparingLong('balancer', 'repair', measured);
  const changed = records.map((record) => ({
    ...record,
    scenario: { ...record.scenario, slo: [{ figure: 'getP99Ms', max: 100 }] },
    figures: mapValues(record.figures, (figure) => ({ ...figure, notPlayed: 'cold-caches' as const })),
  }));
  expect(answerComparison({ comparison, records: changed }).decision.best).toEqual(['b']);
});
