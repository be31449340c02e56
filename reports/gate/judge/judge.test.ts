import { describe, expect, it } from 'vitest';
import { type MeasuredVariant, type Measurement, measurementOf } from '../measurement.ts';
import type { Policies } from '../policy.ts';
import { judge } from './judge.ts';

const policies: Policies = { p99: { kind: 'band', worsePercent: 5, worseAbsolute: 0 } };

function measurement(
  values: (number | null)[],
  change: Partial<Measurement> & {
    digest?: string;
    better?: 'lower' | 'higher';
    unit?: 'ms' | 'bytes';
    checks?: MeasuredVariant['checks'];
  } = {},
): Measurement {
  const { digest = 'd1', better = 'lower', unit = 'ms', checks = {}, ...rest } = change;
  return {
    scenario: 's',
    seeds: values.map((_, i) => i + 1),
    variants: {
      v: {
        digest,
        fingerprints: values.map(() => 'f'),
        figures: { p99: { label: 'p99', unit, better, values } },
        checks,
      },
    },
    ...rest,
  };
}

const judgements = (baseline: Measurement | undefined, head: Measurement, asked = policies) =>
  judge([{ baseline, head, policies: asked }]).map(({ judgement }) => judgement);

describe('the gate', () => {
  it('judges each figure by its policy', () => {
    expect(judgements(measurement([10, 12]), measurement([10, 12]))).toEqual(['same']);
    expect(judgements(measurement([10, 10]), measurement([12, 12]))).toEqual(['regressed']);
  });

  it('asks for more seeds the more figures are tested at once', () => {
    const paired: Policies = { p99: { kind: 'paired', worsePercent: 5, worseAbsolute: 0 } };
    const same = measurement(Array(8).fill(10));
    const one = { baseline: same, head: same, policies: paired };
    expect(judge([one]).map(({ judgement }) => judgement)).toEqual(['same']);
    expect(judge([one, one, one]).map(({ judgement }) => judgement)).toEqual(Array(3).fill('cannot-judge'));
  });

  it.each([
    ['no baseline', undefined, measurement([10]), policies],
    ['a seed without a sample', measurement([10, 10]), measurement([10, null]), policies],
    ['a NaN', measurement([10]), measurement([Number.NaN]), policies],
    ['another unit', measurement([10]), measurement([10], { unit: 'bytes' }), policies],
    ['another direction', measurement([10]), measurement([10], { better: 'higher' }), policies],
    ['fewer values than seeds', measurement([10], { seeds: [1, 2] }), measurement([10, 10]), policies],
    ['fewer values than seeds in the run', measurement([10, 10]), measurement([10], { seeds: [1, 2] }), policies],
    ['nothing asked for', measurement([10]), measurement([10]), {}],
    ['a variant that was not run', measurement([10]), measurement([10], { variants: {} }), policies],
  ])('cannot judge with %s', (_name, base, head, asked) => {
    const rows = judgements(base, head, asked);
    expect(rows.length).toBeGreaterThan(0);
    expect(rows.every((judgement) => judgement === 'cannot-judge')).toBe(true);
  });

  it('judges a custom algorithm whose file has changed, but not another scenario', () => {
    const of = (digest: string, shape: Record<string, string | number>, value: number) => {
      const { variants, ...rest } = measurement([value, value], { digest });
      return { ...rest, variants: { v: { ...variants['v'], shape } } } as Measurement;
    };
    const mine = (sha: string) => ({ 'cluster.balancer.name': `mine (./mine.ts, sha256 ${sha})`, 'traffic.rate': 100 });
    const before = of('d1', mine('0123456789abcdef'), 10);
    expect(judgements(before, of('d2', mine('fedcba9876543210'), 10))).toEqual(['same']);
    expect(judgements(before, of('d2', mine('fedcba9876543210'), 12))).toEqual(['regressed']);
    expect(judgements(before, of('d2', { ...mine('fedcba9876543210'), 'traffic.rate': 90 }, 10))).toEqual([
      'cannot-judge',
      'not-comparable',
    ]);
  });

  it.each([
    ['other seeds', measurement([13, 14, 12])],
    ['another scenario digest', measurement([12, 14], { digest: 'd2' })],
  ])('gives the figures before and after with %s, and judges only budgets', (_name, head) => {
    const rowsOf = (asked: Policies) => judge([{ baseline: measurement([9, 11]), head, policies: asked }]);
    expect(rowsOf(policies)).toMatchObject([
      { figure: '', judgement: 'cannot-judge' },
      { figure: 'p99', judgement: 'not-comparable', base: 10, head: 13, worse: 3 },
    ]);
    expect(rowsOf({ p99: { ...policies['p99'], better: 'higher' } } as Policies)[1]?.worse).toBe(-3);
    expect(rowsOf({ p99: { kind: 'budget', max: 13 } })[1]).toMatchObject({
      judgement: 'regressed',
      worstSeed: { seed: 2, base: 11, head: 14 },
    });
  });

  it('cannot judge a figure that neither side measured', () => {
    const more: Policies = { ...policies, moved: { kind: 'exact' } };
    expect(judgements(measurement([10]), measurement([10]), more)).toEqual(['same', 'cannot-judge']);
  });

  it.each([
    ['turns not-judged', { I1: ['held', 'held'] }, { I1: ['held', 'not-judged'] }],
    ['is absent on a seed', { I1: ['held', 'held'] }, { I1: ['held', null] }],
    ['disappears', { I1: ['held', 'held'] }, {}],
  ] satisfies [string, MeasuredVariant['checks'], MeasuredVariant['checks']][])(
    'cannot judge a check that %s',
    (_name, before, after) => {
      const baseline = measurement([10, 10], { checks: before });
      const rows = judge([{ baseline, head: measurement([10, 10], { checks: after }), policies }]);
      expect(rows.map(({ figure, judgement }) => [figure, judgement])).toEqual([
        ['p99', 'same'],
        ['I1', 'cannot-judge'],
      ]);
    },
  );

  it.each([
    ['I12', '+-+', '-++', false],
    ['I12', '+--', '---', false],
    ['I12', '++-', '---', true],
    ['I8-last-copy', '+', '-', false],
    ['I5-disruption', '++', '--', false],
  ])('takes %s, judged on the seeds %s and then %s, for lost: %s', (id, before, after, isLost) => {
    const of = (marks: string) => {
      const verdicts = [...marks].map((mark) => (mark === '+' ? 'held' : 'not-judged'));
      return measurement(Array(marks.length).fill(10), { checks: { [id]: verdicts } });
    };
    expect(judge([{ baseline: of(before), head: of(after), policies }]).some((row) => row.isCheck)).toBe(isLost);
  });

  it('has nothing to say of checks that are judged as before, or now for the first time', () => {
    const before = measurement([10, 10], { checks: { I1: ['held', 'held'], L1: ['not-judged', null] } });
    const after = measurement([10, 10], {
      checks: { I1: ['held', 'held'], L1: ['held', 'not-judged'], I2: ['held', 'held'] },
    });
    expect(judgements(before, after)).toEqual(['same']);
  });

  it('cannot judge a variant that the baseline does not know', () => {
    const known = measurement([10]);
    const v = known.variants['v'];
    const head = measurement([10], v === undefined ? {} : { variants: { v, w: v } });
    expect(judgements(known, head)).toEqual(['same', 'cannot-judge']);
  });
});

it.each([
  ['repair', { value: 900 }, 'same'],
  ['repair', { value: 900, atLeast: true }, 'cannot-judge'],
  ['repair', { value: 1_100, atLeast: true }, 'regressed'],
  ['underReplicatedSeconds', { value: 900, atLeast: true }, 'same'],
] as const)('judges %s of %j under a budget of 1 s as %s', (name, time, judgement) => {
  const budget: Policies = { [name]: { kind: 'budget', max: 1_000 } };
  const repair = { label: 'repair', unit: 'ms', better: 'lower', ...time } as const;
  const trial = { scenario: { name: 's', digest: 'd' }, variant: { name: 'v' }, seed: 1, fingerprint: 'f', checks: [] };
  const head = measurementOf([{ ...trial, figures: { [name]: repair } }], [name], budget);
  expect(judge([{ baseline: head, head, policies: budget }])).toMatchObject([{ judgement }]);
});
