import { expect, it } from 'vitest';
import { comparing, type Values } from '../../testdata/comparing.ts';
import { answerComparison } from '../decision/answer.ts';
import { describeVerdict } from '../decision/verdict.ts';
import { figureLabel } from './evenness.ts';
import { judgePredictions } from './expectations.ts';
import { headlineFigures } from './main-figures.ts';
import { scorecard } from './scorecard.ts';
import { arrangeTrials } from './trials.ts';

const tenSeeds = (...pair: (number | null)[]) => Array.from({ length: 5 }, () => pair).flat();
const peakToMean = { twelve: tenSeeds(2.2, 2.3), thirteen: tenSeeds(1.6, 1.65) };
const BUCKETS = tenSeeds(4, 4);
const WHOLE_RUN = tenSeeds(null, null);

function judged(worstPeakToMean: Values, scenario = {}) {
  const { comparison, records } = comparing(
    { peakToMean, worstPeakToMean, getP99Ms: { twelve: tenSeeds(9, 10), thirteen: tenSeeds(10, 9) } },
    { answeredBy: ['peakToMean'], predictions: [{ figure: 'peakToMean', best: ['thirteen'] }], ...scenario },
  );
  const card = scorecard(comparison, records);
  return {
    ...answerComparison(card),
    note: describeVerdict(card).find((sentence) => sentence.includes('evenness')),
    predictions: judgePredictions(arrangeTrials(comparison, records)).length,
  };
}

it('does not let a value over the whole run beat one over time buckets', () => {
  expect(judged({ twelve: BUCKETS, thirteen: WHOLE_RUN })).toMatchObject({
    sentence: 'No clear winner over 10 seeds: load peak to mean is 2.25 under twelve; no sample under thirteen',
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

it.each(['peakToMean', 'worstPeakToMean', 'getP99Ms'])(
  'lets no objective choose the variant for which it is easier (answered by %s)',
  (figure) => {
    const scenario = { slo: [{ figure: 'peakToMean', max: 2 }], answeredBy: [figure] };
    expect(judged({ twelve: BUCKETS, thirteen: BUCKETS }, scenario).best).toEqual(['thirteen']);
    expect(judged({ twelve: BUCKETS, thirteen: WHOLE_RUN }, scenario)).toMatchObject({
      sentence: expect.stringMatching(/^No clear winner/),
      note: expect.stringContaining('easier to meet'),
    });
  },
);

it('answers by busy time instead, and labels a value over the whole run', () => {
  const worstPeakToMean = { twelve: BUCKETS, thirteen: WHOLE_RUN };
  const { records } = comparing({ peakToMean, worstPeakToMean, cov: peakToMean, busyPeakToMean: peakToMean });
  expect(headlineFigures(records)).toEqual(['busyPeakToMean']);
  expect(records.filter(({ seed }) => seed === 1).map((record) => figureLabel(record, 'cov'))).toEqual([
    'cov',
    'cov, over the whole run',
  ]);
});

it.each([
  ['peakToMean', 1.2, 1.25, []],
  ['peakToMean', 1.78, 1.81, ['about 1.8 at this duration and rate']],
  ['peakToMean', 1.45, 1.2, ['1.2 under thirteen but 1.45 under twelve, so this figure may favour thirteen']],
  ['getP99Ms', 1.78, 1.81, []],
])('asked for %s, says what chance alone gives if that is much or unequal: %d and %d', (asked, one, other, said) => {
  const randomPeakToMean = { twelve: tenSeeds(one, one), thirteen: tenSeeds(other, other) };
  const { comparison, records } = comparing(
    { peakToMean, randomPeakToMean, getP99Ms: peakToMean },
    { answeredBy: [asked] },
  );
  const sentences = describeVerdict(scorecard(comparison, records));
  expect(sentences.flatMap((sentence) => /^Chance alone.* imbalance of (.*)/.exec(sentence)?.[1] ?? [])).toEqual(said);
});

it.each([
  [1.4, true],
  [2, false],
  [2.5, false],
])('warns in the answer only if chance favours the winner: %d against 2', (level, warns) => {
  const randomPeakToMean = { twelve: tenSeeds(2, 2), thirteen: tenSeeds(level, level) };
  const { comparison, records } = comparing({ peakToMean, randomPeakToMean }, { answeredBy: ['peakToMean'] });
  const { best, sentence } = answerComparison(scorecard(comparison, records));
  expect([best, sentence.includes('but chance alone')]).toEqual([['thirteen'], warns]);
});

it('answers by busy time if the asked evenness was not measured alike', () => {
  const worstPeakToMean = { twelve: BUCKETS, thirteen: WHOLE_RUN };
  const busyPeakToMean = { twelve: tenSeeds(1.1, 1.12), thirteen: tenSeeds(1.5, 1.6) };
  const { comparison, records } = comparing(
    { peakToMean, worstPeakToMean, busyPeakToMean },
    { answeredBy: ['peakToMean'] },
  );
  expect([headlineFigures(records), answerComparison(scorecard(comparison, records)).best]).toEqual([
    ['busyPeakToMean'],
    ['twelve'],
  ]);
});

it('says if the most even variant fails more requests', () => {
  const availability = { twelve: tenSeeds(1, 1), thirteen: tenSeeds(0.9, 1) };
  const { comparison, records } = comparing({ peakToMean, availability }, { answeredBy: ['peakToMean'] });
  expect(answerComparison(scorecard(comparison, records)).sentence).toMatch(
    /^Use thirteen.*fails more requests: availability 95.%/,
  );
});
