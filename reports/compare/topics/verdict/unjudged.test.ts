import { expect, it } from 'vitest';
import { comparisonJunit } from '../../../export/junit.ts';
import { comparing } from '../../../testdata/comparing.ts';
import { answerComparison } from '../../answer.ts';

const slo = [
  { figure: 'getP99Ms', max: 100 },
  { figure: 'putP99Ms', max: 100 },
];
const FAST = [10, 11, 12, 10, 11];
const SLOW = [50, 56, 59, 52, 54];
const NONE = FAST.map(() => null);

function answerOf(measured: Parameters<typeof comparing>[0]) {
  const input = comparing(measured, { slo });
  for (const figure of input.records.flatMap(({ figures }) => Object.values(figures)))
    if (figure.value === null) figure.why = 'too few';
  const answer = answerComparison(input);
  return {
    ...answer,
    open: answer.notices.filter(({ kind }) => kind === 'objective-open').map(({ facts }) => facts),
    doubt: answer.lines.find(({ label }) => label === 'doubt')?.text,
  };
}

it('heads the answer of one variant, and gives the reason once', () => {
  const answer = answerOf({ getP99Ms: { a: FAST }, putP99Ms: { a: NONE } });
  expect(answer.headline).toBe('1 of your 2 objectives could not be judged; the other is met');
  expect(answer.doubt).toMatch(/is not judged: too few$/);
  expect(answer.notes).toEqual([]);
  expect(comparisonJunit([answer])).toMatch(/not judged on seeds .*: too few/);
});

it('stands beside a missed objective, and names the seeds if others met it', () => {
  const answer = answerOf({ getP99Ms: { a: [200, 210] }, putP99Ms: { a: [10, null] } });
  expect(answer.headline).toMatch(/is missed$/);
  expect(answer.open).toMatchObject([{ seeds: [2], isOfAll: true }]);
});

it('rules nobody out if no variant has a sample', () => {
  const answer = answerOf({ getP99Ms: { a: SLOW, b: FAST }, putP99Ms: { a: NONE, b: NONE } });
  expect(answer.decision.best).toEqual(['b']);
  expect(answer.doubt).toContain('is not judged: too few');
});

it('rules out a variant that alone has no sample, without calling that a miss', () => {
  const answer = answerOf({ getP99Ms: { a: SLOW, b: FAST }, putP99Ms: { a: SLOW, b: NONE } });
  expect(answer.scorecard.fitness.unfit).toMatchObject([{ variant: 'b', why: 'gave no sample for an objective' }]);
  expect(answer.open).toMatchObject([{ variants: ['b'], isOfAll: false, seeds: null }]);
});

it('takes a goal without a sample for unfinished, if a rival has one', () => {
  const input = comparing({ timeToBalanceMs: { a: SLOW, b: NONE } }, { answeredBy: ['timeToBalanceMs'] });
  expect(answerComparison(input).scorecard.fitness.unfit).toMatchObject([{ variant: 'b', why: 'did not finish' }]);
});
