import { expect, it } from 'vitest';
import { buildScorecard } from '../../compare/statistics/scorecard.ts';
import { comparing, cutShort } from '../../testdata/comparing.ts';
import { rankingSection } from './ranking.ts';

it.each([
  [['b'], 'Ranked by the first figure'],
  [['a', 'b'], 'Not ranked'],
])('says whether the table is ranked, with lower bounds under %j', (unfinished, text) => {
  const { comparison, records } = comparing({ timeToBalanceMs: { a: [1, 2], b: [3, 4] } });
  const scorecard = buildScorecard(comparison, cutShort(records, ...unfinished));
  const section = rankingSection(scorecard, {
    figures: scorecard.rows,
    order: scorecard.variants,
    closer: scorecard.variants,
  });
  expect(section.text).toContain(text);
});
