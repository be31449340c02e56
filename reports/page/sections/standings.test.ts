import { expect, it } from 'vitest';
import { scorecard } from '../../compare/statistics/scorecard.ts';
import { comparing, cutShort } from '../../testdata/comparing.ts';
import { standingsSection } from './standings.ts';

it.each([
  [['b'], 'Ranked by the first figure'],
  [['a', 'b'], 'Not ranked'],
])('says whether the table is ranked, with lower bounds under %j', (unfinished, text) => {
  const { comparison, records } = comparing({ timeToBalanceMs: { a: [1, 2], b: [3, 4] } });
  const card = scorecard(comparison, cutShort(records, ...unfinished));
  const section = standingsSection(card, { figures: card.rows, order: card.variants, closer: card.variants });
  expect(section.text).toContain(text);
});
