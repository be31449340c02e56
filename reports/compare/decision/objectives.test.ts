import { expect, it } from 'vitest';
import type { Comparison, Figure, RunRecord } from '../../../sim/record/schema.ts';
import { comparisonJunit } from '../../export/junit.ts';
import { comparing } from '../../testdata/comparing.ts';
import { answerComparison, markOf } from '../answer.ts';
import { decideObjectives } from './objectives.ts';

type Reading = Partial<Figure>;

const MET = { value: 10 };
const MISSED = { value: 200 };
const NOTHING = { value: null, hadNothingToMeasure: true } as const;
const EXPECTED = { figures: [], violates: [] };

/** A comparison with a limit of 100 on one figure, whose readings are given by variant and seed. */
function trialsWith(readings: Readonly<Record<string, readonly Reading[]>>) {
  const zeros = Object.fromEntries(Object.entries(readings).map(([variant, own]) => [variant, own.map(() => 0)]));
  const { comparison, records } = comparing({ putP99Ms: zeros }, { slo: [{ figure: 'putP99Ms', max: 100 }] });
  const read = ({ variant, seed }: RunRecord): Figure => ({
    label: 'Put, p99',
    unit: 'ms',
    better: 'lower',
    value: null,
    ...readings[variant.name]?.[seed - 1],
  });
  return { comparison, records: records.map((record) => ({ ...record, figures: { putP99Ms: read(record) } })) };
}

const decide = (trials: { comparison: Comparison; records: RunRecord[] }) => decideObjectives(answerComparison(trials));

it.each<[string, Reading[], string, string]>([
  ['met', [MET, MET], 'met', '✓'],
  ['missed on one seed', [MET, MISSED], 'unmet', '✗'],
  ['a lower bound on one seed', [MET, { value: 10, atLeast: true }], 'unmet', '?'],
  ['without a sample', [{ value: null }, { value: null }], 'unmet', '?'],
  ['not played', [MET, { value: 10, notPlayed: 'overload' }], 'unmet', '?'],
  ['met after the moves', [MET, { value: 200, afterMoves: 10 }], 'met', '(✓)'],
  ['without anything to judge', [NOTHING, NOTHING], 'met', '○'],
  ['met wherever there is something to judge', [NOTHING, MET], 'met', '✓'],
  ['open wherever there is something to judge', [NOTHING, { value: null }], 'unmet', '?'],
  ['about something that a long run left out', [NOTHING, { ...NOTHING, notPlayed: 'overload' }], 'unmet', '?'],
])('gives one verdict in the table and in JUnit on an objective that is %s', (_, only, verdict, sign) => {
  const answer = answerComparison(trialsWith({ only }));
  expect(decideObjectives(answer)).toBe(verdict);
  expect(markOf(answer.scorecard, 'only')?.sign).toBe(sign);
  expect(comparisonJunit([answer]).includes('<failure')).toBe(verdict === 'unmet');
});

it('says in JUnit whether an objective was missed or left open', () => {
  const junitOf = (reading: Reading) => comparisonJunit([answerComparison(trialsWith({ only: [MET, reading] }))]);
  expect(junitOf(MISSED)).toContain('<failure message="missed on seed 2');
  expect(junitOf({ value: null })).toContain('<failure message="not judged on seed 2');
});

it('needs one variant that meets the objective on all seeds', () => {
  expect(decide(trialsWith({ a: [MISSED, MISSED], b: [MET, MET] }))).toBe('met');
  expect(decide(trialsWith({ a: [MISSED, MET], b: [MET, MISSED] }))).toBe('unmet');
});

it('asks nothing without objectives', () => {
  expect(decide(comparing({ getP99Ms: { a: [500] } }))).toBe('not-asked');
});

it('keeps a variant fit that has nothing to judge where its rival misses', () => {
  const answer = answerComparison(trialsWith({ a: [MISSED, MISSED], b: [NOTHING, NOTHING] }));
  expect([decideObjectives(answer), answer.scorecard.fitness.fit]).toEqual(['met', ['b']]);
});

it('judges a variant that stopped early by the seeds that it ran, as the table does', () => {
  const { comparison, records } = trialsWith({ a: [MET, MISSED], b: [MET, MET] });
  const ran = records.filter(({ variant, seed }) => variant.name === 'a' || seed === 1);
  expect(decide({ comparison: { ...comparison, sequential: true }, records: ran })).toBe('met');
  expect(decide({ comparison, records: ran })).toBe('unmet');
});

it.each([
  [['a', 'b'], MISSED, 'not-asked'],
  [['a'], MISSED, 'unmet'],
  [['a'], MET, 'met'],
])('with `expect` on %j, of which the first reads %j, says %s', (expecting, first, verdict) => {
  const { comparison, records } = trialsWith({ a: [first], b: [MISSED] });
  const withExpectation = (record: RunRecord): RunRecord =>
    expecting.includes(record.variant.name)
      ? { ...record, variant: { ...record.variant, expected: EXPECTED } }
      : record;
  expect(decide({ comparison, records: records.map(withExpectation) })).toBe(verdict);
});

it.each([
  [MET, MISSED, 'unmet'],
  [MISSED, MET, 'met'],
])('counts only the working tree against another revision: %j and %j', (main, here, verdict) => {
  const { comparison, records } = trialsWith({ main: [main], here: [here] });
  const revisions = { variant: 'mine', base: 'abc', parting: null };
  expect(decide({ comparison: { ...comparison, baseline: 'main', revisions }, records })).toBe(verdict);
});

it('does not count a reference variant, or figures that the answer withholds', () => {
  const answer = answerComparison(trialsWith({ today: [MET], doubled: [MISSED] }));
  const fitness = { ...answer.scorecard.fitness, yardsticks: ['today'] };
  expect(decideObjectives({ ...answer, scorecard: { ...answer.scorecard, fitness } })).toBe('unmet');
  expect(decideObjectives({ ...answer, isVoid: true })).toBe('unmet');
});
