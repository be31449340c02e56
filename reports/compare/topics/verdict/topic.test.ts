import { describe, expect, it } from 'vitest';
import { mapValues } from '../../../../sim/base/collections.ts';
import type { RunRecord } from '../../../../sim/record/schema.ts';
import { changing, comparing, type Input } from '../../../testdata/comparing.ts';
import { comparingLong, type Outlays, withOutlays } from '../../../testdata/comparing-long.ts';
import { incident } from '../../../testdata/incidents.ts';
import { answerComparison, tableFootnotes } from '../../answer.ts';

const HOUR = 3.6e6;
const plain = (text: string) => text.replace(/\s/g, ' ');

/** Each figure's value under the variants a, b and c, on every seed or seed by seed. */
type Means = Record<string, (number | number[])[]>;
const bySeed = (means: Means) =>
  mapValues(means, (each) =>
    Object.fromEntries(each.map((mean, i) => ['abc'[i], Array.isArray(mean) ? mean : Array(5).fill(mean)])),
  );
const long = (means: Means, own: string[] = []) => comparingLong('rebalancer', 'join', bySeed(means), own);
const ofA = (input: Input, change: (record: RunRecord) => object) =>
  changing(input, (record) => (record.variant.name === 'a' ? change(record) : {}));

function answerTo(input: Input) {
  const answer = answerComparison(input);
  const said = Object.fromEntries(answer.lines.map(({ label, text }) => [label, plain(text)]));
  return { ...answer, ...answer.decision, said };
}

describe('a trade-off', () => {
  const REPAIR = { timeToFullRedundancyMs: [3.1 * HOUR, 12 * HOUR], getP99Ms: [210, 64] };

  it('says what each side gains, and what would decide', () => {
    const { headline, said, kind, best, tradeOff } = answerTo(long(REPAIR));
    expect(headline).toBe('A trade-off: b keeps reads faster, and a repairs sooner');
    expect(said['result']).toBe(
      'get p99 is 64 ms with b, against 210 ms with a; time to repair is 3.1 h with a, against 12 h with b',
    );
    expect(said['doubt']).toBe('to decide, set an objective such as --slo getP99Ms=100ms, or write answeredBy');
    expect({ kind, best, tradeOff }).toMatchObject({
      kind: 'undecided',
      best: [],
      tradeOff: [
        { figure: 'getP99Ms', better: 'b', worse: 'a' },
        { figure: 'timeToFullRedundancyMs', better: 'a', worse: 'b' },
      ],
    });
  });

  it('is decided by the objective that it names', () => {
    expect(answerTo(withOutlays(long(REPAIR), {}, [{ figure: 'getP99Ms', max: 100 }])).best).toEqual(['b']);
  });

  it('names the best variant in each cost, and those in between', () => {
    const { headline, said } = answerTo(long({ timeToFullRedundancyMs: [3e6, 6e6, 12e6], getP99Ms: [240, 120, 60] }));
    expect(headline).toBe('A trade-off: c keeps reads faster, and a repairs sooner');
    expect(said['result']).toMatch(/^get p99 is 60 ms with c, against 240 ms with a; .*; b is not ruled out either$/);
  });

  it('has no price, since nothing is chosen', () => {
    const means = { timeToFullRedundancyMs: [12e6, 3e6, 12e6], getP99Ms: [240, 240, 60], availability: [0.9, 1, 1] };
    const { tradeOff, caveats } = answerTo(long({ ...means, bytesMoved: [1e12, 9e12, 9e12] }));
    expect([tradeOff?.length, caveats]).toEqual([2, []]);
  });

  it('says why a custom algorithm has no part in it', () => {
    const { said } = answerTo(long({ timeToFullRedundancyMs: [12e6, 3e6, 12e6], getP99Ms: [240, 240, 60] }, ['a']));
    expect(said['result']).toMatch(/; a is ruled out: get p99 is 240 ms with a, against 60 ms with c$/);
  });

  it('suggests only an objective that one side misses on every seed', () => {
    const { said } = answerTo(long({ ...REPAIR, getP99Ms: [[110, 300, 280, 290, 310], 64] }));
    expect(said['doubt']).toContain('--slo getP99Ms=90ms');
  });

  it('needs more seeds while one side may be chance', () => {
    const { headline, said, tradeOff } = answerTo(long({ ...REPAIR, getP99Ms: [[60, 60, 60, 60, 800], 64] }));
    expect([headline, tradeOff]).toEqual(['No clear winner on 5 seeds', undefined]);
    expect(said['doubt']).toMatch(/--seeds 10$/);
  });

  it('tells hardware and safety, which have no column', () => {
    const { headline, said } = answerTo(
      withOutlays(long({ getP99Ms: [9, 9] }), { a: { zones: 1 }, b: { dataNodes: 15 } }),
    );
    expect(headline).toBe('A trade-off: a needs less hardware, and b survives more losses');
    expect(said['result']).toBe(
      'b needs more hardware than a: 15 data nodes against 6; a is sure to survive no lost zone, against 2 with b',
    );
  });
});

describe('a winner', () => {
  const sized = (outlays: Outlays) =>
    answerTo(withOutlays(long({ getP99Ms: [44, 20] }), outlays, [{ figure: 'getP99Ms', max: 250 }]));

  it('by hardware says so, and what more would buy', () => {
    const { headline, said, ruledOut } = sized({ b: { dataNodes: 15 } });
    expect(headline).toBe('Use a');
    expect(said['result']).toMatch(/^b needs more hardware than a: 15 data nodes against 6; get p99 is 44 ms .* 20 ms/);
    expect(ruledOut).toMatchObject([{ variant: 'b', reason: 'behind', figure: 'hardware.dataNodes', rival: 'a' }]);
  });

  it('has each cost in which it is worse as a price, safety first', () => {
    const means = { availability: [1, 0.9], bytesMoved: [3e12, 1e12], peakToMean: [3, 1.1] };
    const { caveats } = answerTo(withOutlays(long(means), { a: { zones: 1, dataNodes: 12 } }));
    expect(caveats).toMatchObject([
      { costs: [{ figure: 'safety.zones' }, { figure: 'bytesMoved' }, { figure: 'hardware.dataNodes' }] },
    ]);
  });

  it('has its prices against all rivals in one line, each once', () => {
    const means = { availability: [1, 0.9, 0.9], bytesMoved: [3e12, 1e12, 1e12], getP99Ms: [90, 90, 90] };
    const { said } = answerTo(withOutlays(long(means), { c: { dataNodes: 3 } }));
    expect(said['price']).toBe(
      'data moved is 3 TB with a, against 1 TB with b; a needs more hardware than c: 6 data nodes against 3',
    );
  });

  it('by time lost says what that is, and keeps the p99 in the table', () => {
    const { said, figures } = answerTo(incident({ rough: { slow: 100, lost: 2, getP99Ms: 30 }, gentle: {} }));
    expect(said['result']).toMatch(/all waiting beyond \d+ ms, plus 10 s for each failed request/);
    expect(figures.shown.map(({ figure }) => figure)).toEqual(expect.arrayContaining(['getP99Ms', 'timeLostMs']));
  });

  it('is named despite an omission that all variants share', () => {
    const input = changing(long({ getP99Ms: [90, 20] }), ({ scenario, figures }) => ({
      scenario: { ...scenario, slo: [{ figure: 'getP99Ms', max: 100 }] },
      figures: mapValues(figures, (figure) => ({ ...figure, notPlayed: 'cold-caches' as const })),
    }));
    expect(answerTo(input).best).toEqual(['b']);
  });
});

describe.each([[[]], [['a']]])('with the own algorithms %j, a variant that fails a requirement', (own) => {
  const notices = [{ kind: 'copies-together', severity: 'decisive', facts: { level: 'rack', partitions: 5 } }];

  it.each([0.5, 0.9])('has its flaw said once, with a fill of %d', (fill) => {
    const { best, said } = answerTo(ofA(long({ fullestDisk: [fill, 0.6, 0.7] }, own), () => ({ notices })));
    expect(best).toEqual(['b']);
    expect(said['result']?.match(/left copies together in one rack/g)).toHaveLength(1);
  });

  it('raises no alarm by resting early', () => {
    const means = { fullestDisk: [0.5, 0.6, 0.7], bytesMovedOverLeast: [1, 1, 1], timeToBalanceMs: [9e6, 2e6, 2e6] };
    const { best, said } = answerTo(
      ofA(long(means, own), ({ figures, longRun }) => ({
        workLeft: { kind: 'stuck', cause: 'planner', why: 'the plan is empty' },
        longRun: { ...longRun, obstacle: { kind: 'planner', why: 'the plan is empty' } },
        figures: { ...figures, timeToBalanceMs: { ...figures['timeToBalanceMs'], atLeast: true } },
      })),
    );
    expect([best, said['alarm']]).toEqual([['b'], undefined]);
    expect(said['result']?.match(/stopped short/g)).toHaveLength(1);
  });
});

describe('without a winner, the headline', () => {
  const slo = [{ figure: 'getP99Ms', max: 80 }];

  it('names the best of the remaining variants first', () => {
    const means = { availability: [0.9, 1, 1], getP99Ms: [5, [20, 20, 20, 20, 120], 20] };
    expect(answerTo(comparing(bySeed(means))).headline).toBe('No clear winner between c and b');
  });

  it('is followed by the gap that is still open, and not by a variant that is out', () => {
    const means = { availability: [0.9, 1, 1], getP99Ms: [5, 20, [20, 20, 20, 20, 120]] };
    const { headline, said } = answerTo(comparing(bySeed(means)));
    expect(headline).toBe('No clear winner between b and c');
    expect(said['result']).toBe('get p99 is 20 ms with b, against 40 ms with c');
  });

  it('says if every variant meets the objectives', () => {
    const tie = long({ getP99Ms: [40, 48] });
    expect(answerTo(tie).headline).toBe('No gap that matters');
    expect(answerTo(withOutlays(tie, {}, slo)).headline).toMatch(/; every variant meets your objective$/);
  });

  it('points to a clear gap in a figure that is no cost', () => {
    const { headline, said } = answerTo(comparing(bySeed({ getP99Ms: [10, 11], peakToMean: [2, 1.1] })));
    expect(headline).toBe('No gap that matters');
    expect(said['doubt']).toMatch(/differs, but decides only if you write answeredBy: \[peakToMean]$/);
  });

  it('names the variants that meet an objective which a rival misses on some seeds', () => {
    const input = comparing(bySeed({ getP99Ms: [20, [400, 20, 300, 330, 300]] }), { slo });
    expect(answerTo(input).headline).toBe('Only a meets your objective');
  });

  it('says that only one meets the objective only if no other does', () => {
    const two = { good: {}, late: { getP99Ms: 99 } };
    const lossy = { figures: { lostPartitions: 1 } };
    expect(answerTo(incident(two, { slo, seeds: 1 })).headline).toBe('Only good meets your objective');
    expect(answerTo(incident({ ...two, lossy }, { slo, seeds: 1 })).headline).toMatch(/^Only good did all that was/);
  });

  it('prefers an objective that is met after the moves to one that is missed for good', () => {
    const input = changing(long({ getP99Ms: [Array(3).fill(900), Array(3).fill(900)] }), (record) => ({
      scenario: { ...record.scenario, slo },
      figures: mapValues(record.figures, (each) => (record.variant.name === 'b' ? { ...each, afterMoves: 50 } : each)),
    }));
    expect(answerTo(input).headline).toBe('Only b meets your objective after the moves');
  });
});

describe('lost data', () => {
  const judge = (lostPartitions: Record<string, number[]>) => {
    const getP99Ms = mapValues(lostPartitions, (lost) => lost.map(() => 10));
    return answerTo(comparing({ getP99Ms, lostPartitions }, { partitions: 64 }));
  };

  it('is an alarm with its amount, also on one seed of a third variant', () => {
    const { best, said } = judge({ a: [0, 0, 0, 0], b: [0, 0, 0, 0], c: [0, 3, 0, 0] });
    expect([best, said['alarm']]).toEqual([[], 'c lost data on 1 of 4 seeds (seed 2), in 3 of 64 partitions']);
  });

  it('differs from unreadable data, which also disqualifies a variant', () => {
    const notices = [
      { kind: 'blocks-lost', severity: 'detail', facts: { blocks: 9, isRetracted: false, intactIn: 2 } },
    ];
    const input = comparing({ getP99Ms: { a: Array(12).fill(5), b: Array(12).fill(20) } }, { partitions: 64 });
    const { best, said } = answerTo(ofA(input, () => ({ notices })));
    expect(best).toEqual(['b']);
    expect(said['alarm']).toMatch(
      'a left data unreadable on 12 of 12 seeds, in up to 2 of 64 partitions; that data is',
    );
  });

  it('on most seeds puts those that kept it in the headline, without a claim', () => {
    const { headline, best, claims, said } = judge({ x: [1, 0, 2, 1], b: [0, 0, 0, 0], c: [0, 0, 0, 0] });
    expect([headline, best, claims]).toEqual(['Only b and c kept all data', [], []]);
    expect(said['alarm']).toBe('x lost data on 3 of 4 seeds (most on seed 3), in up to 2 of 64 partitions');
  });

  it.each([
    { a: [1, 0, 1, 0], b: [0, 0, 0, 0] },
    { a: [1, 1, 1, 0], b: [0, 1, 0, 0] },
  ])('leaves the headline alone for %j', (lost) => {
    expect(judge(lost).headline).not.toMatch(/kept/);
  });
});

it('gives the values of only the first figure that a narrow screen cuts off', () => {
  const { figures } = answerTo(long({ getP99AfterMs: [6, 600], fullestDisk: [0.83, 0.5], bytesMoved: [1e12, 9e12] }));
  expect(plain(tableFootnotes(figures, figures.shown)[0] ?? '')).toMatch(
    /^Also apart: get p99 after 6 ms \("?a"?\) to 600 ms \(b\); likewise fullest disk and data moved$/,
  );
});

it('leaves out a column that equals another', () => {
  const times = [3 * HOUR, 9 * HOUR];
  const { figures } = answerTo(long({ timeToFullRedundancyMs: times, timeToBalanceMs: times }));
  expect(figures.shown.map(({ figure }) => figure)).toEqual(['timeToFullRedundancyMs']);
});

it.each([
  [0.01, [{ severity: 'decisive', facts: { ratio: 100 } }]],
  [0.9, []],
])('says that shares follow speed, beside a node of speed %d', (loadWeight, expected) => {
  const input = changing(comparing(bySeed({ peakToMean: [78, 12] })), ({ nodes }) => ({
    nodes: nodes.map((node) => (node.id === 'data-1' ? { ...node, loadWeight } : { ...node, weight: 1 })),
  }));
  expect(answerTo(input).notices.filter(({ kind }) => kind === 'shares-follow-speed')).toMatchObject(expected);
});
