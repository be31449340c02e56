import seedrandom from 'seedrandom';
import { describe, expect, it } from 'vitest';
import { type DuelFigures, duelStudy, judge, standingOf } from './answer.ts';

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

describe('the headline of a duel', () => {
  /** Each has the given latency in its worst case, against 20 ms. */
  function headline(aMs: number, bMs: number, letters = 1, violation: DuelFigures['violation'] = null) {
    const worstOf = (ms: number, subject: string, opponent: string) => ({
      ...judge(around(ms, subject.repeat(letters)), around(20, opponent.repeat(letters)), 'lower'),
      ...{ ingredients: ['a slow disk'.repeat(letters)], drawn: 1, file: '', command: '' },
    });
    const worst = [worstOf(aMs, 'a', 'b'), worstOf(bMs, 'b', 'a')] as const;
    const figure = { name: 'p99', label: 'p99', unit: 'ms', better: 'lower' } as const;
    const base = { ...worst[0], nodes: 6, seconds: 6, rate: 100 };
    return duelStudy({ family: 'balancer', figure, worst, base, cases: 9, trials: 40, violation }, '').headline;
  }

  it.each([
    [10, 90, 'b loses to a in p99 with a slow disk'],
    [90, 90, 'a and b each lose in some case'],
    [10, 10, 'No difference in p99 was confirmed in a search of 9 cases'],
  ])('claims only what was confirmed: %i and %i ms', (aMs, bMs, wanted) => {
    expect(headline(aMs, bMs)).toBe(wanted);
    expect(headline(aMs, bMs, 300)).toMatch(/^(?=.{0,100}$).* cases?$/);
  });

  it('is a violated check before any loss', () => {
    expect(headline(90, 10, 1, { variant: 'b', checks: ['I1'], command: '' })).toBe('A check was violated under b');
  });
});
