import { describe, expect, it } from 'vitest';
import { mapValues } from '../../../sim/base/collections.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { comparingLong, type Outlays, withOutlays } from '../../testdata/comparing-long.ts';
import { incident } from '../../testdata/incidents.ts';
import { answerComparison } from '../answer.ts';
import { barsOfPrices } from './bars.ts';
import { unfinishedMoveCaveats } from './caveats.ts';

type Input = ReturnType<typeof incident>;
type Means = Record<string, Record<string, number | number[]>>;

const HOUR = 3.6e6;
const LIMIT = [{ figure: 'getP99Ms', max: 250 }];

/** Five seeds that differ a little, and not alike for any two means. */
const around = (mean: number | number[]) =>
  Array.isArray(mean) || mean === 1
    ? [mean].flat().concat(mean === 1 ? [1, 1, 1, 1] : [])
    : [1, 2, 3, 4, 5].map((seed) => mean * (1 - Math.abs(Math.sin(seed * mean)) / 500));

const long = (setting: string, means: Means) =>
  comparingLong(
    setting,
    'join',
    mapValues(means, (byVariant) => mapValues(byVariant, around)),
  );

function answerOf(input: Input, change: (record: RunRecord) => Partial<RunRecord> = () => ({})) {
  const answer = answerComparison({ ...input, records: input.records.map((each) => ({ ...each, ...change(each) })) });
  const line = (label: string) => answer.lines.find((each) => each.label === label)?.text;
  return { ...answer, best: answer.decision.best, line };
}

describe('an evener layout', () => {
  const even = {
    ownedPeakToMean: { a: 1.03, b: 1.2 },
    bytesMoved: { a: 1e12, b: 1e12 },
    bytesMovedOverLeast: { a: 1.01, b: 1.01 },
  };

  it.each<[string, Means, string]>([
    ['wins if it costs nothing', {}, 'a'],
    ['is not worth a lasting overload', { getP99AfterMs: { a: 533, b: 48 } }, 'b'],
    ['is not worth failed requests', { availability: { a: 0.93, b: 1 } }, 'b'],
    ['is worth latency while data moves', { getP99Ms: { a: 200, b: 48 }, getP99AfterMs: { a: 30, b: 30 } }, 'a'],
    ['is not worth 27 days against 9 hours', { timeToBalanceMs: { a: 27 * 24 * HOUR, b: 9 * HOUR } }, 'b'],
    ['is worth three times the time', { timeToBalanceMs: { a: 27 * HOUR, b: 9 * HOUR } }, 'a'],
    [
      'keeps its lead if the rival has the graver price',
      { getP99AfterMs: { a: 533, b: 48 }, availability: { a: 1, b: 0.9 } },
      'a',
    ],
  ])('%s', (_, means, winner) => {
    expect(answerOf(long('rebalancer', { ...even, ...means })).best).toEqual([winner]);
  });

  it('gives the values of its two gravest prices, and names the others', () => {
    const prices = {
      getP99AfterMs: { a: 533, b: 48 },
      fullestDisk: { a: 0.95, b: 0.5 },
      timeToBalanceMs: { a: 27 * HOUR, b: 3 * HOUR },
      bytesMoved: { a: 9e12, b: 1e12 },
    };
    const { line, more } = answerOf(long('rebalancer', { ...even, ...prices }), ({ scenario }) => ({
      scenario: { ...scenario, answeredBy: ['ownedPeakToMean'] },
    }));
    expect(line('price')?.match(/against/g)).toHaveLength(2);
    expect(line('price')).toMatch(/fullest disk is 9.*; also worse: [a-z ]+ and [a-z ]+$/);
    expect(more.join()).toMatch(/ is 27\sh, against 3\sh/);
  });

  it('wins at any price if `answeredBy` asks for it, and the answer gives the price', () => {
    const { best, line } = answerOf(
      long('rebalancer', { ...even, getP99AfterMs: { a: 533, b: 48 } }),
      ({ scenario }) => ({
        scenario: { ...scenario, answeredBy: ['ownedPeakToMean'] },
      }),
    );
    expect([best, line('price')]).toEqual([
      ['a'],
      expect.stringMatching(/^get p99 after is 53\d ms with a, against 4/),
    ]);
  });

  it('may take as long as an objective allows', () => {
    const slow = long('rebalancer', { ...even, timeToBalanceMs: { a: 90 * HOUR, b: 9 * HOUR } });
    expect(answerOf(withOutlays(slow, {}, [{ figure: 'timeToBalanceMs', max: 100 * HOUR }])).best).toEqual(['a']);
  });

  it('loses by the price, which is then the result, and the moves are the winner’s', () => {
    const { line, featuredLongRun } = answerOf(long('rebalancer', { ...even, getP99AfterMs: { a: 533, b: 48 } }));
    expect(line('result')).toMatch(/^get p99 after is 4\S+ ms with b, against 53\d ms with a/);
    expect(featuredLongRun?.variant.name).toBe('b');
  });

  it('leaves the choice among the other variants to evenness', () => {
    const three = long('rebalancer', {
      ownedPeakToMean: { a: 1.03, b: 1.6, c: 1.2 },
      bytesMoved: { a: 1e12, b: 1e12, c: 1e12 },
      getP99AfterMs: { a: 533, b: 48, c: 50 },
      bytesMovedOverLeast: { a: 1.01, b: 1.01, c: 1.01 },
    });
    expect(answerOf(three).best).toEqual(['c']);
  });

  it.each([
    [1_000, 'b'],
    [10, 'a'],
  ])('in an ordinary run, with requests of %i ms long after the moves, leaves the win to %s', (slowMs, winner) => {
    const placed = (name: string, imbalance: number, alwaysSlow: number) => (seed: number) => ({
      alwaysSlow,
      slowMs: slowMs * (1 + seed / 10),
      settings: { 'cluster.placement': name },
      figures: { ownedPeakToMean: imbalance + seed / 1e3, bytesMoved: 1e8, bytesMovedOverLeast: 1 },
    });
    const input = incident({ a: placed('a', 1.03, 500), b: placed('b', 1.3, 0) });
    const movedBytes = { join: [0, 1e8, 0, 0, 0, 0] };
    expect(answerOf(input, ({ ledger }) => ({ ledger: { ...ledger, movedBytes } })).best).toEqual([winner]);
  });
});

it('lets no rebalancer win on bytes or time by leaving work undone', () => {
  const { best } = answerOf(
    long('rebalancer', {
      ownedPeakToMean: { quits: [1.07, 1.07, 1.07, 1.07, 1.07], full: 1 },
      bytesMoved: { quits: 0.7e12, full: 1e12 },
      bytesMovedOverLeast: { quits: 0.7, full: 1 },
      timeToBalanceMs: { quits: 7 * HOUR, full: 10 * HOUR },
    }),
  );
  expect(best).not.toContain('quits');
});

it('calls a share of the moves too little only below two thirds, and below a rival’s', () => {
  const namedAt = (a: number, b: number) =>
    unfinishedMoveCaveats(['a'], answerOf(long('rebalancer', { bytesMovedOverLeast: { a, b } })).scorecard).length;
  expect([namedAt(0.5, 1), namedAt(0.8, 1), namedAt(0.5, 0.4)]).toEqual([1, 0, 0]);
});

it('lets only a far fuller disk bar a lead in moves', () => {
  const barredAt = (fullest: number) => {
    const means = { bytesMoved: { a: 1e12, b: 3e12 }, fullestDisk: { a: fullest, b: 0.3 } };
    const { scorecard } = answerOf(long('placement', means));
    return scorecard.rows
      .filter(({ figure }) => figure === 'bytesMoved')
      .flatMap((row) => barsOfPrices(row, scorecard));
  };
  expect([barredAt(0.9), barredAt(0.34)]).toMatchObject([[{ variant: 'a', figure: 'fullestDisk' }], []]);
});

describe('a faster repair', () => {
  const repair = (means: Means, slo: RunRecord['scenario']['slo'] = []) =>
    answerOf(
      withOutlays(long('backfillRate', { timeToFullRedundancyMs: { a: 5 * HOUR, b: 20 * HOUR }, ...means }), {}, slo),
    );

  it('may cost latency while it runs', () => {
    const { best, line } = repair({ getP99Ms: { a: 150, b: 50 } });
    expect([best, line('price')]).toEqual([['a'], expect.stringMatching(/^get p99 is 150 ms with a/)]);
  });

  it('may fail requests only within an objective, or on few seeds', () => {
    const availability = { a: 0.98, b: 1 };
    expect(repair({ availability }).best).toEqual(['b']);
    expect(repair({ availability }, [{ figure: 'availability', min: 0.9 }]).best).toEqual(['a']);
    expect(repair({ availability: { a: [1, 1, 0.9, 1, 1], b: 1 } }).best).toEqual(['a']);
  });

  it('has its prices in the order of their gravity', () => {
    const means = { timeToFullRedundancyMs: { a: 5 * HOUR, b: 20 * HOUR }, getP99Ms: { a: 150, b: 50 } };
    const input = long('backfillRate', { ...means, bytesMoved: { a: 3e12, b: 1e12 }, peakToMean: { a: 3, b: 1.1 } });
    const { decision, line } = answerOf(withOutlays(input, { a: { copies: 2, dataNodes: 12 } }));
    expect(
      decision.caveats.flatMap((each) => (each.kind === 'price' ? each.costs.map(({ kind }) => kind) : [])),
    ).toEqual(['safety', 'latency', 'hardware', 'moves']);
    expect(line('price')).toMatch(/^a is sure to survive 1 lost disk, against 2 with b; .*: 12 data nodes against 6; /);
  });
});

describe('where hardware differs', () => {
  const choose = (outlays: Outlays, means: Means = {}, slo: RunRecord['scenario']['slo'] = LIMIT) =>
    answerOf(withOutlays(long('data', { getP99Ms: { lean: 44, big: 20 }, ...means }), outlays, slo));
  const big = { dataNodes: 15 };

  it.each<[string, Outlays, Means, string]>([
    ['the least that is enough wins', { big }, {}, 'lean'],
    ['also by its disks', { big: { diskBytesPerS: 3e9 } }, {}, 'lean'],
    ['but not if it misses on one seed', { big }, { getP99Ms: { lean: [44, 45, 43, 44, 251], big: 20 } }, 'big'],
    ['nor with fewer copies', { big, lean: { copies: 2 } }, {}, 'big'],
    ['nor with fewer metadata members', { big: { metadataMembers: 3 } }, {}, 'big'],
    ['even if it is faster', { big: { metadataMembers: 3 } }, { getP99Ms: { lean: 20, big: 44 } }, 'big'],
    ['nor in fewer zones', { big, lean: { zones: 1 } }, {}, 'big'],
    ['nor with faster processors', { big, lean: { metadataCpuSpeed: 8 } }, {}, 'big'],
    ['nor by failing requests', { big: { gateways: 3 } }, { availability: { lean: 0.5, big: 1 } }, 'big'],
    ['nor if it needs more of another kind', { big, lean: { diskBytes: 8e12 } }, {}, 'big'],
  ])('%s', (_, outlays, means, winner) => {
    expect(choose(outlays, means).decision.front?.leaders).toEqual([winner]);
  });

  it('an objective can permit the failures', () => {
    const slo = [...LIMIT, { figure: 'availability', min: 0.9 }];
    expect(choose({ big }, { availability: { lean: 0.95, big: 1 } }, slo).best).toEqual(['lean']);
  });

  it('the answer says why, and what more would buy', () => {
    const { headline, line, decision } = choose({ big });
    expect(headline).toBe('Use lean');
    expect(line('result')).toMatch(/^lean meets your objective with the least hardware; .* against 20 ms with big/);
    expect(line('result')).toMatch(/\(your limit: at most \d+ ms/);
    expect(decision.ruledOut).toMatchObject([{ variant: 'big', reason: 'behind', figure: 'hardware', rival: 'lean' }]);
  });

  it('a part of a mixed cluster needs no more than the whole', () => {
    const { best, scorecard } = choose({ big: { ...big, largestDisk: 8e12 }, lean: { largestDisk: 8e12 } });
    expect([best, scorecard.outdone]).toEqual([['lean'], [{ variant: 'big', rival: 'lean', by: 'hardware' }]]);
    expect(choose({ big, lean: { largestDisk: 8e12 } }).scorecard.outdone).toEqual([]);
  });

  it.each([
    [1, 'no lost zone'],
    [2, '1 lost zone'],
  ])('a winner in %i zones has that as its first price', (zones, survived) => {
    const { line } = choose({ big: { zones } }, {}, []);
    expect(line('price')).toBe(`big is sure to survive ${survived}, against 2 with lean`);
  });

  it('it is a price without objectives', () => {
    const { best, line } = choose({ big }, {}, []);
    expect([best, line('price')]).toEqual([['big'], 'big needs more hardware than lean: 15 data nodes against 6']);
  });

  it('it decides nothing between different loads', () => {
    const input = withOutlays(long('data', { getP99Ms: { lean: 44, big: 20 } }), { big }, LIMIT);
    const { scorecard } = answerOf(input, ({ variant }) => ({
      variant: { ...variant, settings: { ...variant.settings, 'traffic.sizes': variant.name } },
    }));
    expect(scorecard.outdone).toEqual([]);
  });
});

describe('without a winner', () => {
  it('the headline says if every variant meets the objectives', () => {
    const tie = long('balancer', { getP99Ms: { a: [40, 50, 45, 41, 49], b: [48, 41, 46, 50, 42] } });
    expect(answerOf(withOutlays(tie, {}, LIMIT)).headline).toMatch(/; every variant meets your objective$/);
    expect(answerOf(tie).headline).toBe('No clear winner on 5 seeds');
  });

  it('the result is the first goal that differs widely, and a rival’s failures are no price', () => {
    const { best, line } = answerOf(
      long('placement', {
        ownedPeakToMean: { a: [1.1, 1.5, 1.1, 1.5, 1.1], b: [1.6, 1.1, 1.6, 1.1, 1.7], c: [1.1, 1.6, 1.1, 1.6, 1.2] },
        timeToBalanceMs: { a: [1e7, 1e7, 1e7, 1e7, 1e7], b: [1e7, 1.1e7, 6e7, 1e7, 1e7], c: [2e7, 1e7, 1e7, 1e7, 1e7] },
        bytesMovedOverLeast: { a: 1, b: 1, c: 1 },
        availability: { a: 1, b: 1, c: [1, 1, 0.9, 1, 1] },
      }),
    );
    expect(best).toEqual([]);
    expect(line('result')).toMatch(/^time to balance is 2.78 h with a, against 5.61 h with b/);
    expect(line('price')).toBeUndefined();
    expect(line('harm')).toMatch(/^with c, 2 % of all requests fail/);
  });

  it('a rival that is only slower is not said to fail requests', () => {
    const { line } = answerOf(
      long('placement', {
        timeToBalanceMs: { a: [1e7, 1e7, 1e7, 1e7, 1e7], b: [1e7, 1.1e7, 6e7, 1e7, 1e7] },
        availability: { a: 1, b: 1 },
      }),
    );
    expect(line('harm') ?? '').not.toMatch(/requests fail/);
  });
});

it('marks a narrow price that only the runner-up spares', () => {
  const pricesAt = (getP99AfterMs: Record<string, number>) =>
    answerOf(long('balancer', { getP99Ms: { a: 100, b: 50, c: 70 }, getP99AfterMs })).decision.caveats.flatMap(
      (each) => (each.kind === 'price' ? [[each.variant, each.instead, each.isOfRunnerUp]] : []),
    );
  expect(pricesAt({ a: 40, b: 40, c: 28 })).toEqual([['b', 'c', true]]);
  expect(pricesAt({ a: 28, b: 40, c: 40 })).toEqual([['b', 'a', undefined]]);
});
