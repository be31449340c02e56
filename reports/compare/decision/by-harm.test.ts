import { describe, expect, it } from 'vitest';
import { incident, type Suffering } from '../../testdata/incidents.ts';
import { nextRound } from '../race.ts';
import { buildScorecard, cellOf, rowOf } from '../statistics/scorecard.ts';
import { chooseVariantToRemedy } from '../topics/remedies/subject.ts';
import { decide } from './decide.ts';

function scored(...made: Parameters<typeof incident>) {
  const { comparison, records } = incident(...made);
  return buildScorecard(comparison, records);
}
const decided = (...made: Parameters<typeof incident>) => decide(scored(...made));
const FAST = { getP99Ms: 5 };
/** Far behind in the mean, but only through one seed. */
const unlucky = (seed: number): Suffering => ({ ...FAST, slow: seed === 1 ? 400 : 0 });

describe('the order of judgement', () => {
  it.each<[string, Suffering, Suffering, string]>([
    [
      'lost data before an outage',
      { outageMs: 3_000, figures: { lostPartitions: 0 } },
      { figures: { lostPartitions: 2 } },
      'lostPartitions',
    ],
    ['an outage before lost requests', { lost: 300 }, { outageMs: 3_000, lost: 50 }, 'outageMs'],
    ['lost requests before slow ones', { slow: 900 }, { lost: 100 }, 'lostRequests'],
    ['thousands of slow requests before a handful of lost ones', { lost: 8 }, { slow: 3_000 }, 'timeLostMs'],
    ['slow requests before the p99', { slow: 3 }, { ...FAST, slow: 123 }, 'timeLostMs'],
    ['the length of the waits before the p99', { slow: 500, slowMs: 200 }, { ...FAST, slow: 500 }, 'timeLostMs'],
    ['the p99 before a small ratio', { ...FAST, slow: 1_200 }, { slow: 1_000 }, 'getP99Ms'],
    ['a few long waits before the p99', { slow: 1 }, { ...FAST, slow: 8 }, 'timeLostMs'],
    [
      'a few long waits before many short ones',
      { slow: 60, slowMs: 60 },
      { ...FAST, slow: 20, slowMs: 800 },
      'timeLostMs',
    ],
    ['the p99 before a few short waits', { ...FAST, slow: 8, slowMs: 50 }, { slow: 1, slowMs: 50 }, 'getP99Ms'],
    ['the incident before a tail that was always there', { alwaysSlow: 20 }, { slow: 100 }, 'timeLostMs'],
    [
      'shares before counts under unequal traffic',
      { lost: 200 },
      { lost: 100, perS: 1_000, settings: { 'traffic.rate': '1000' } },
      'lostShare',
    ],
  ])('puts %s', (_, winner, loser, figure) => {
    for (const seconds of [6, 60])
      expect(decided({ loser, winner }, { seconds })).toMatchObject({ kind: 'winner', best: ['winner'], figure });
  });

  it('counts only the slow requests that the incident added', () => {
    const row = rowOf(scored({ a: { alwaysSlow: 20, slow: 70 } }, { seconds: 60 }), 'harmedRequests');
    expect(row && cellOf(row, 'a')?.mean).toBe(70);
  });

  it('gives a variant that is always slow no credit for getting no slower', () => {
    const variants = { always: { alwaysSlow: 9_000, getP99Ms: 1_000 }, briefly: { slow: 100 } };
    expect(decided(variants, { slowAboveMs: 100 }).best).toEqual(['briefly']);
  });

  it('lets no later figure choose a variant that may be far behind, and asks for more seeds', () => {
    const scorecard = scored({ unlucky, steady: {} }, { seeds: 4 });
    expect(decide(scorecard)).toMatchObject({ kind: 'undecided', best: [], leaders: ['steady'], figure: 'timeLostMs' });
    expect(nextRound(scorecard)).toEqual({ variants: ['unlucky', 'steady'], seeds: 6 });
    expect(nextRound(scored({ hurt: { slow: 400 }, steady: {}, twin: {} }, { seeds: 4 }))).toBeUndefined();
  });

  it('leaves a tie in harm to the later figures', () => {
    expect(decided({ hurt: { slow: 400 }, plain: {}, fast: FAST }).best).toEqual(['fast']);
    expect(decided({ hurt: { slow: 400 }, plain: {}, near: { getP99Ms: 9.8 } }).best).toEqual(['plain', 'near']);
  });

  it('holds for a custom algorithm, in a ranking and in a sweep', () => {
    const variants = { mine: { ...FAST, slow: 400 }, gentle: {}, other: { slow: 300 } };
    expect(decided(variants, { own: ['mine'] })).toMatchObject({ kind: 'winner', best: ['gentle'] });
    const many = { ...variants, ...Object.fromEntries([...'abcdefghij'].map((name) => [name, variants.other])) };
    expect(decided(many, { own: ['mine'] })).toMatchObject({ kind: 'ranking', best: ['gentle'] });
    expect(decide({ ...scored(variants), isSweep: true }).best).toEqual(['gentle']);
    expect(decide({ ...scored({ unlucky, steady: {} }), isSweep: true }).best).toEqual([]);
  });
});

describe('what the scenario asks for', () => {
  const answeredBy = ['getP99Ms'];

  it('comes first, and harm is its price', () => {
    const { best, caveats } = decided({ gentle: {}, fast: { ...FAST, slow: 400 } }, { answeredBy });
    expect(best).toEqual(['fast']);
    expect(caveats).toMatchObject([
      { kind: 'price', costs: [{ figure: 'timeLostMs' }, { figure: 'harmedRequests', from: 0, to: 400 }] },
    ]);
  });

  it('leaves its ties to harm', () => {
    const variants = { rough: { slow: 400 }, gentle: {} };
    expect(decided(variants, { answeredBy }).best).toEqual(['gentle']);
    expect(decided({ ...variants, sluggish: { getP99Ms: 90 } }, { answeredBy }).best).toEqual(['gentle']);
    const meeting = { rough: { ...FAST, slow: 400 }, gentle: {}, sluggish: { getP99Ms: 90 } };
    expect(decided(meeting, { slo: [{ figure: 'getP99Ms', max: 50 }] }).best).toEqual(['gentle']);
  });

  it('is never won by moving nothing', () => {
    const moving = (name: string, bytesMoved: number) => ({
      settings: { 'cluster.rebalancer': name },
      figures: { bytesMoved },
    });
    const { best, caveats } = decided({
      idle: moving('none', 0),
      busy: { ...moving('goals', 1e9), ...FAST, slow: 400 },
    });
    expect([best, caveats[0]]).toMatchObject([
      ['busy'],
      { costs: [{ figure: 'timeLostMs' }, { figure: 'harmedRequests' }, { figure: 'bytesMoved' }] },
    ]);
  });

  it('is not won by the latency of survivors, of the same load', () => {
    expect(decided({ failing: { ...FAST, lost: 9_000 }, whole: {} }, { answeredBy }).best).toEqual(['whole']);
    const web = (ms: number, lost: number) => (seed: number) => ({
      lost,
      figures: { 'web.getP99Ms': ms + seed / 10, 'web.availability': 1 },
    });
    expect(decided({ fair: web(50, 0), shedding: web(10, 9_000) }, { answeredBy: ['web.getP99Ms'] }).best).toEqual([
      'shedding',
    ]);
  });

  it.each([6, 300])('is not won by the tail of survivors in a run of %i s', (seconds) => {
    expect(decided({ failing: { ...FAST, lost: 2_000 }, whole: {} }, { answeredBy, seconds }).best).toEqual(['whole']);
  });

  it.each([6, 300])('is not won by the median of survivors in a run of %i s', (seconds) => {
    const median = (ms: number, lost: number) => (seed: number) => ({ lost, figures: { getP50Ms: ms + seed / 100 } });
    const variants = { failing: median(5, 2_000), whole: median(10, 0) };
    expect(decided(variants, { answeredBy: ['getP50Ms'], seconds }).best).toEqual(['whole']);
  });

  it.each([6, 300])('has no winner while a large loss is unclear, in a run of %i s', (seconds) => {
    const failing = (seed: number) => ({ ...FAST, lost: seed === 1 ? 5_000 : 0 });
    expect(decided({ failing, whole: {} }, { answeredBy, seconds }).best).toEqual([]);
    expect(decided({ failing, whole: {}, twin: {} }, { answeredBy, seconds, own: ['failing'] }).best).toEqual([]);
  });

  it.each([6, 15])('is not met by losing what a rival answers late, in a run of %i s', (seconds) => {
    const options = { slo: [{ figure: 'getP99Ms', max: 8 }], seconds };
    const fitWith = (lost: number) =>
      scored({ hasty: { ...FAST, lost, slow: 500 }, whole: { slow: 1_600 } }, options).fitness.fit;
    expect([fitWith(1_100), fitWith(8)]).toEqual([[], ['hasty']]);
  });

  it.each([6, 300])('marks or drops the latency of survivors as a price, in a run of %i s', (seconds) => {
    const variants = { failing: { ...FAST, lost: 2_000 }, whole: {} };
    const costs = (slo: { figure: string; max: number }[]) =>
      decided(variants, { seconds, slo }).caveats.flatMap((caveat) => (caveat.kind === 'price' ? caveat.costs : []));
    expect(costs([])).toMatchObject([{ figure: 'getP99Ms', isFromSurvivors: true }]);
    expect(costs([{ figure: 'getP99Ms', max: 8 }])).toEqual([]);
  });

  it('is not met by losing the slow requests, unless an objective allows the losses', () => {
    const variants = { failing: { ...FAST, lost: 9_000 }, whole: {} };
    const slo = [{ figure: 'getP99Ms', max: 8 }];
    expect(decided(variants, { slo })).toMatchObject({ kind: 'nearest', best: [], leaders: ['whole'] });
    expect(decided(variants, { slo: [...slo, { figure: 'availability', min: 0.8 }] }).best).toEqual(['failing']);
  });

  it.each([2, 8])('is sought from the variant that answers, under a limit of %i ms', (max) => {
    const slo = [{ figure: 'getP99Ms', max }];
    const scorecard = scored({ failing: { ...FAST, lost: 9_000 }, whole: {} }, { slo, seeds: 1 });
    expect(chooseVariantToRemedy({ scorecard, decision: decide(scorecard) })).toBe('whole');
  });

  it('is not won by being sent more', () => {
    const sending = (perS: number) => (seed: number) => ({
      perS: perS + seed,
      settings: { 'traffic.rate': `${perS}` },
    });
    for (const options of [{}, { answeredBy: ['goodputPerS'] }])
      expect(decided({ few: sending(1_000), many: sending(2_000) }, options).best).toEqual([]);
  });
});
