import { describe, expect, it } from 'vitest';
import { around } from './testdata/scores.ts';
import { judgeCase } from './verdict.ts';

describe('the verdict of a duel', () => {
  it('confirms a loss in the direction of the figure', () => {
    expect(judgeCase(around(90, 'a'), around(20, 'b'), 'lower').confirmed).toBe(true);
    expect(judgeCase(around(90, 'a'), around(20, 'b'), 'higher').objection).toBe('ahead');
  });

  it.each([{ availability: 0.9 }, { atLeast: true }, { violated: ['I1'] }])(
    'gives no win to an opponent with %o',
    (flaw) => {
      expect(judgeCase(around(90, 'a'), { ...around(20, 'b'), ...flaw }, 'lower').confirmed).toBe(false);
    },
  );

  it('knows the sign of a difference only if the lower bound is the higher value', () => {
    const differenceAt = (ms: number) =>
      judgeCase({ ...around(ms, 'a'), atLeast: true }, around(20, 'b'), 'lower').difference;
    expect([differenceAt(90)?.atLeast, differenceAt(5)]).toEqual([true, null]);
  });

  it('confirms either finding in at most one of twenty duels of equals', () => {
    const wrong = Array.from({ length: 2_000 }, (_, i) =>
      [0, 1].some((side) => judgeCase(around(20, `a${i}/${side}`), around(20, `b${i}/${side}`), 'lower').confirmed),
    );
    expect(wrong.filter(Boolean).length).toBeLessThanOrEqual(100);
  });
});
