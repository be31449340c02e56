import { expect, it } from 'vitest';
import { comparing, type Values } from '../testdata/comparing.ts';
import { answerOf } from './answer.ts';
import { predictionsOf } from './expectations.ts';
import { scorecard } from './scorecard.ts';
import { arrangeTrials } from './trials.ts';
import { verdict } from './verdict.ts';

const peakToMean = { twelve: [2.2, 2.3, 2.2, 2.3], thirteen: [1.6, 1.7, 1.6, 1.6] };
const BUCKETS = [4, 4, 4, 4];
const WHOLE_RUN = [null, null, null, null];

function judged(worstPeakToMean: Values, scenario = {}) {
  const { comparison, records } = comparing(
    { peakToMean, worstPeakToMean },
    { predictions: [{ figure: 'peakToMean', best: ['thirteen'] }], ...scenario },
  );
  const card = scorecard(comparison, records);
  return {
    ...answerOf(card),
    note: verdict(card).find((sentence) => sentence.includes('evenness')),
    predictions: predictionsOf(arrangeTrials(comparison, records)).length,
  };
}

it('does not let a value over the whole run beat one over time buckets', () => {
  expect(judged({ twelve: BUCKETS, thirteen: WHOLE_RUN })).toEqual({
    sentence: 'No clear winner over 4 seeds: load peak to mean is 2.25 under twelve; no sample under thirteen',
    best: [],
    claims: [],
    note: expect.stringContaining('not compared for thirteen'),
    predictions: 0,
  });
});

it('compares variants that were measured alike, and says if that was over the whole run', () => {
  const won = { best: ['thirteen'], predictions: 1 };
  expect(judged({ twelve: BUCKETS, thirteen: BUCKETS })).toMatchObject({ ...won, note: undefined });
  expect(judged({ twelve: WHOLE_RUN, thirteen: WHOLE_RUN })).toMatchObject({
    ...won,
    note: expect.stringContaining('measured over the whole run'),
  });
});

it('warns that an objective is easier to meet over the whole run', () => {
  const slo = [{ figure: 'peakToMean', max: 2 }];
  expect(judged({ twelve: BUCKETS, thirteen: WHOLE_RUN }, { slo }).note).toContain('easier to meet');
});
