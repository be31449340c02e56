import { describe, expect, it } from 'vitest';
import { mapValues, recordOf } from '../../../sim/base/collections.ts';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { comparing } from '../../testdata/comparing.ts';
import { incident, type Suffering } from '../../testdata/incidents.ts';
import { answerComparison } from '../answer.ts';
import { nextRound } from '../race.ts';
import { mainOperationOf } from '../statistics/main-operation.ts';
import { figureDifference } from '../statistics/paired.ts';
import { decide } from './decide.ts';

type Input = ReturnType<typeof comparing>;

function answerOf(input: Input, change: (record: RunRecord) => Partial<RunRecord> = () => ({})) {
  const records = input.records.map((record) => ({ ...record, ...change(record) }));
  const answer = answerComparison({ ...input, records });
  const line = (label: string) => answer.lines.find((each) => each.label === label)?.text;
  return { ...answer, best: answer.decision.best, line };
}

const around = (mean: number) => [1, 2, 3, 4, 5].map((seed) => mean + seed / 1_000);

describe('placements under a change of members', () => {
  type Placed = Record<string, [imbalance: number | number[], overLeast: number]>;
  const judge = (placed: Placed, scenario = {}) => {
    const moved = mapValues(placed, ([, overLeast]) => around(overLeast));
    const ownedPeakToMean = mapValues(placed, ([imbalance]) =>
      Array.isArray(imbalance) ? imbalance : around(imbalance),
    );
    const input = comparing({ ownedPeakToMean, bytesMoved: moved, bytesMovedOverLeast: moved }, scenario);
    return answerOf(input, ({ variant }) => ({
      variant: { ...variant, settings: { 'cluster.placement': variant.name } },
    }));
  };

  it.each<[string, Placed, string[]]>([
    ['evenness that moves far more loses', { a: [1.13, 6.7], b: [1.29, 1] }, ['b']],
    ['evenness that moves a little more wins', { a: [1.05, 1.6], b: [1.29, 1] }, ['a']],
    ['a far better spread may move more', { a: [1.05, 2.5], b: [2, 1] }, ['a']],
    ['the minimum is never too much', { a: [1.1, 1.4], b: [1.25, 0.7] }, ['a']],
    ['a rival that does half of the job rules nobody out', { a: [1.1, 5], b: [1.3, 0.5] }, ['a']],
    ['a rival gains nothing by doing less', { a: [1.02, 2.2], b: [1.4, 0.68] }, ['a']],
    ['a third of the job does not win on cost', { a: [1.13, 6.7], b: [1.3, 1], c: [1.3, 0.3] }, ['b']],
    ['a far worse spread does not win on cost', { a: [1.05, 9], b: [5, 1] }, ['a']],
    ['evenness decides among the others', { a: [1.05, 9], b: [1.8, 1], c: [1.2, 1] }, ['c']],
    ['a far less even rival shares no win', { a: [1.05, 9], b: [[1.2, 3, 1.1, 2, 1.5], 1], c: [1.2, 1] }, ['c']],
  ])('%s', (_, placed, best) => {
    expect(judge(placed).best).toEqual(best);
  });

  it.each([['ownedPeakToMean'], ['ownedPeakToMean', 'bytesMoved']])('obey answeredBy: %s', (...answeredBy) => {
    expect(judge({ a: [1.13, 6.7], b: [1.29, 1] }, { answeredBy }).best).toEqual(['a']);
  });

  it('are judged alike in a ranking and a sweep', () => {
    const three: Placed = { a: [1.13, 6.7], b: [1.29, 1], c: [1.5, 1.1] };
    const own = judge(three, { own: ['a'] });
    expect([own.headline, own.line('result')]).toEqual([
      'Use b',
      expect.stringMatching(/; a is ruled out: bytesMoved is 6.7.* with b$/),
    ]);
    const more = recordOf([...'defghijklmn'], (): Placed[string] => [1.6, 1]);
    expect(judge({ ...three, ...more }).best).toEqual(['b']);
    expect(judge({ ...three, ...more }, { own: ['a'] }).headline).toMatch(/^a is 14th of 14/);
    const { scorecard } = judge({ a: [1.13, 6.7], b: [1.29, 1] });
    expect(decide({ ...scorecard, isSweep: true })).toMatchObject({ best: ['b'], against: 'a' });
  });

  it('give the place and value of a custom algorithm that is behind, but not clearly', () => {
    const { line } = judge({ a: [[1.1, 2.6, 1.05, 2.5, 1.25], 1], b: [1.1, 1], c: [2, 1] }, { own: ['a'] });
    expect(line('result')).toMatch(/with b, against .* with c; a is 2nd of 3, with 1.7/);
  });

  it('need no more seeds for a variant that clearly moves too much', () => {
    const { scorecard } = judge({ a: [[1.1, 1.3, 1.1, 1.2, 1.15], 6.7], b: [1.19, 1], c: [2, 1] });
    expect(nextRound(scorecard)).toBeUndefined();
    const rows = scorecard.rows.map((row) => (row.figure === 'bytesMoved' ? { ...row, apart: [] } : row));
    expect(nextRound({ ...scorecard, rows })?.variants).toContain('a');
  });

  it('differ clearly in moves that are far apart and the same on every seed', () => {
    const chance = (figure: string, high: number) =>
      figureDifference(figure, Array(5).fill(2), Array(5).fill(high))?.probability;
    expect(chance('bytesMoved', 13)).toBe(1 / 512);
    expect([chance('bytesMoved', 2.1), chance('refusedMoves', 13)]).toEqual([1, 1]);
  });
});

describe('a variant that moves data and harms clients', () => {
  const judge = (bytes: Partial<Record<'heat' | 'join' | 'repair', number>>, scenario = {}) => {
    const flows = (['heat', 'join', 'repair'] as const).map((cause) => ({
      cause,
      from: 'a',
      to: 'b',
      bytes: bytes[cause] ?? 0,
    }));
    const today = (seed: number): Suffering => ({ slow: 20 + seed, figures: { bytesMoved: 0, cov: 20 + seed } });
    const mover = (seed: number): Suffering => ({
      slow: 300 + seed,
      figures: { bytesMoved: 100, cov: 5 + seed },
      settings: { 'cluster.rebalancer': 'mine' },
    });
    return answerOf(incident({ today, mover }, scenario), ({ ledger, variant }) => ({
      ledger: { ...ledger, flows: variant.name === 'mover' ? flows : [] },
    }));
  };

  it.each([{ heat: 100 }, { heat: 98, repair: 2 }])('loses to one that moves nothing, if it moved for %j', (bytes) => {
    expect(judge(bytes).decision).toMatchObject({ best: ['today'], figure: 'timeLostMs' });
  });

  it.each([
    [{ join: 50, heat: 50 }, /^time lost .*"today" spares clients by moving less/],
    [{ heat: 100 }, /^time lost .*\(cov comes first/],
  ])('is recommended only with the reason: %j', (bytes, words) => {
    const { best, line } = judge(bytes, { answeredBy: ['cov'] });
    expect([best, line('price')]).toEqual([['mover'], expect.stringMatching(words)]);
  });
});

describe('the default latency', () => {
  const input = comparing({ getP99Ms: { a: around(10), b: around(12) }, putP99Ms: { a: around(17), b: around(7) } });
  const mixed =
    (get: number, put: number) =>
    ({ operations }: RunRecord) => ({
      operations: operations
        .slice(0, 1)
        .flatMap((all) => [all, { ...all, op: 'get', requests: get }, { ...all, op: 'put', requests: put }]),
    });

  it('is that of puts where most requests write, and gets are then a price', () => {
    const { decision, line } = answerOf(input, mixed(300, 700));
    expect(decision).toMatchObject({ figure: 'putP99Ms', best: ['b'] });
    expect(line('price')).toMatch(/^get p99 is 12/);
  });

  it.each([
    [700, 300, 'get'],
    [482, 518, 'get'],
    [460, 540, 'put'],
    [0, 20, 'put'],
    [0, 0, 'get'],
  ])('for %i gets and %i puts is that of %s', (gets, puts, op) => {
    expect(mainOperationOf(input.records.map((each) => ({ ...each, ...mixed(gets, puts)(each) })))).toBe(op);
  });
});

describe('lost data', () => {
  const judge = (lostPartitions: Record<string, number[]>) =>
    answerOf(
      comparing(
        { getP99Ms: mapValues(lostPartitions, (lost) => lost.map(() => 10)), lostPartitions },
        { partitions: 64 },
      ),
    );

  it('is an alarm with its amount, also on one seed of a third variant', () => {
    const { headline, line } = judge({ a: [0, 0, 0, 0], b: [0, 0, 0, 0], c: [0, 3, 0, 0] });
    expect(line('alarm')).toBe('c lost data on 1 of 4 seeds, in 3 of 64 partitions');
    expect(headline).toMatch(/^No clear winner/);
  });

  it('differs from unreadable data, which also disqualifies a variant', () => {
    const facts = { blocks: 9, isRetracted: false, intactIn: 2 };
    const { best, line } = answerOf(
      comparing({ getP99Ms: { a: Array(12).fill(5), b: Array(12).fill(20) } }, { partitions: 64 }),
      ({ variant }) => (variant.name === 'a' ? { notices: [{ kind: 'blocks-lost', severity: 'detail', facts }] } : {}),
    );
    expect(best).toEqual(['b']);
    expect(line('alarm')).toMatch(
      'a left data unreadable on 12 of 12 seeds, in up to 2 of 64 partitions; that data is',
    );
  });

  it('on most seeds puts those that kept it in the headline, without a claim', () => {
    const { headline, decision, line } = judge({ x: [1, 0, 2, 1], b: [0, 0, 0, 0], c: [0, 0, 0, 0] });
    expect([headline, decision.best, decision.claims]).toEqual(['Only b and c kept all data', [], []]);
    expect(line('alarm')).toBe('x lost data on 3 of 4 seeds, in up to 2 of 64 partitions');
  });

  it.each([
    { a: [1, 0, 1, 0], b: [0, 0, 0, 0] },
    { a: [1, 1, 1, 0], b: [0, 1, 0, 0] },
  ])('leaves the headline alone for %j', (lost) => {
    expect(judge(lost).headline).not.toMatch(/kept/);
  });
});

describe('space', () => {
  it('is the price of a leader that is no winner, too', () => {
    const { best, line } = answerOf(
      comparing({ getP99Ms: { a: [9], b: [10] }, storageOverhead: { a: [3], b: [1.5] } }),
    );
    expect([best, line('price')]).toEqual([[], expect.stringMatching(/2 × the space$/)]);
  });

  it('is shown and priced for copies too, and chooses nothing', () => {
    const judge = (ms: number) =>
      answerOf(comparing({ getP99Ms: { r2: around(10), r3: around(ms) } }), ({ scenario, variant }) => ({
        scenario: { ...scenario, replication: variant.name === 'r2' ? 2 : 3 },
      }));
    expect(judge(5).line('price')).toBe('storage overhead is 3 with r3, against 2 with r2, so 1.5 × the space');
    const { best, figures } = judge(10);
    expect([best, figures.shown.map(({ figure }) => figure)]).toEqual([[], ['getP99Ms', 'storageOverhead']]);
  });

  it.each([
    [{}, []],
    [{ answeredBy: ['storageOverhead'] }, ['b']],
  ])('under %j chooses %j', (scenario, best) => {
    const measured = {
      getP99Ms: { a: around(10), b: around(10) },
      storageOverhead: { a: Array(5).fill(3), b: Array(5).fill(1.5) },
    };
    expect(answerOf(comparing(measured, scenario)).best).toEqual(best);
  });
});

it.each([
  [0.01, [{ severity: 'decisive', facts: { ratio: 100 } }]],
  [0.9, []],
])('says that shares follow speed, beside a node of speed %d', (loadWeight, expected) => {
  const { notices } = answerOf(comparing({ peakToMean: { a: around(78), b: around(12) } }), ({ nodes }) => ({
    nodes: nodes.map((node) => (node.id === 'data-1' ? { ...node, loadWeight } : { ...node, weight: 1 })),
  }));
  expect(notices.filter(({ kind }) => kind === 'shares-follow-speed')).toMatchObject(expected);
});

describe('later goals among more than twelve variants', () => {
  type Moves = [imbalance: number, overLeast: number, hours: number];
  const uneven = Object.fromEntries(Array.from({ length: 10 }, (_, i): [string, Moves] => [`v${i}`, [1.8, 1, 5]]));
  const judge = (some: Record<string, Moves>, own: string[]) => {
    const all = { ...some, ...uneven };
    const moved = mapValues(all, ([, overLeast]) => around(overLeast).map(() => overLeast));
    const figures = {
      ownedPeakToMean: mapValues(all, ([imbalance]) =>
        around(imbalance).map((noisy) => (imbalance < 1.5 ? imbalance : noisy)),
      ),
      bytesMoved: moved,
      bytesMovedOverLeast: moved,
      timeToBalanceMs: mapValues(all, ([, , hours]) => around(hours).map((each) => each * 3.6e6)),
    };
    const four = mapValues(figures, (values) => mapValues(values, (bySeed) => bySeed.slice(0, 4)));
    return answerOf(comparing(four, { own }), ({ variant }) => ({
      variant: { ...variant, settings: { 'cluster.rebalancer': variant.name } },
    }));
  };

  it('decide against the baseline, although a third variant moves less by leaving work undone', () => {
    const { best, headline } = judge({ mine: [1.03, 1, 13], quick: [1.03, 1, 4.7], lazy: [1.12, 0.85, 5] }, ['mine']);
    expect(best).toEqual(['quick']);
    expect(headline).not.toContain('1st');
  });

  it('decide between two rivals of the baseline', () => {
    const answer = judge({ today: [1.8, 1, 5], slow: [1.03, 1, 13], quick: [1.03, 1, 4.7] }, []);
    expect(answer.best).toEqual(['quick']);
  });
});
