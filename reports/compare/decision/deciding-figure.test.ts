import { expect, it } from 'vitest';
import { comparing } from '../../testdata/comparing.ts';
import { answerComparison } from '../answer.ts';

const around = (mean: number) => [0, 3, 1, 4, 2].map((step) => mean + ((step * mean) % 7));

it('lets a goal that separates the fit variants decide, although one that missed by chance leads in it', () => {
  const input = comparing(
    {
      getP99Ms: { slow: [95, 91, 96, 92, 90], fast: [90, 95, 91, 96, 92], unlucky: [91, 90, 101, 102, 95] },
      timeToBalanceMs: { slow: around(90_000), fast: around(30_000), unlucky: around(10_000) },
    },
    { slo: [{ figure: 'getP99Ms', max: 100 }], answeredBy: ['getP99Ms', 'timeToBalanceMs'] },
  );
  const { decision, scorecard } = answerComparison(input);
  expect(scorecard.fitness).toMatchObject({ fit: ['slow', 'fast'], isBeyondChance: false });
  expect(decision).toMatchObject({ figure: 'timeToBalanceMs', best: ['fast'] });
});
