import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { judge, standingOf } from './answer.ts';

/** Ten seeds around a latency. */
function around(ms: number, variant: string) {
  const random = seedrandom.alea(variant);
  const figure = () => ({ label: 'p99', unit: 'ms', better: 'lower', value: ms * Math.exp(random()) }) as const;
  return standingOf(
    variant,
    Array.from({ length: 10 }, () => ({ figure: figure(), availability: 1, violated: [] })),
  );
}

describe('the verdict of a duel', () => {
  it('confirms a loss in the direction of the figure', () => {
    expect(judge(around(90, 'a'), around(20, 'b'), 'lower').confirmed).toBe(true);
    expect(judge(around(90, 'a'), around(20, 'b'), 'higher').reason).toBe('a is still ahead');
  });

  it.each([{ availability: 0.9 }, { atLeast: true }, { violated: ['I1'] }])(
    'gives no win to an opponent with %o',
    (flaw) => {
      expect(judge(around(90, 'a'), { ...around(20, 'b'), ...flaw }, 'lower').confirmed).toBe(false);
    },
  );

  it('knows the sign of a difference only if the lower bound is the higher value', () => {
    const differenceAt = (ms: number) =>
      judge({ ...around(ms, 'a'), atLeast: true }, around(20, 'b'), 'lower').difference;
    expect([differenceAt(90)?.atLeast, differenceAt(5)]).toEqual([true, null]);
  });

  it('confirms either finding in at most one of twenty duels of equals', () => {
    const wrong = Array.from({ length: 2_000 }, (_, i) =>
      [0, 1].some((side) => judge(around(20, `a${i}/${side}`), around(20, `b${i}/${side}`), 'lower').confirmed),
    );
    expect(wrong.filter(Boolean).length).toBeLessThanOrEqual(100);
  });
});
