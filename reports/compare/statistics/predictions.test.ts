import { expect, it } from 'vitest';
import type { RunRecord } from '../../../sim/record/schema.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { judgePredictedRankings } from './expectations.ts';
import { indexTrials, restrictToVariants } from './trials.ts';

type Predictions = NonNullable<RunRecord['scenario']['predictions']>;

const P99: Readonly<Record<string, readonly (number | null)[]>> = {
  p2c: [20, 21, 60],
  least: [22, 20, 21],
  random: [50, 55, 52],
  none: [90, null, 95],
};

function trialsWith(predictions: Predictions) {
  const { comparison, records } = syntheticComparison({
    variants: Object.keys(P99),
    seeds: 3,
    dataNodes: 3,
    buckets: 4,
  });
  return indexTrials(
    comparison,
    records.map((record) => ({
      ...record,
      scenario: { ...record.scenario, predictions },
      figures: {
        getP99Ms: {
          ...({ label: 'Get, p99', unit: 'ms', better: 'lower' } as const),
          value: P99[record.variant.name]?.[record.seed - 1] ?? null,
        },
      },
    })),
  );
}

it('counts the seeds on which those named are ahead of all others, or behind them', () => {
  const found = judgePredictedRankings(
    trialsWith([
      { figure: 'getP99Ms', best: ['p2c', 'least'] },
      { figure: 'getP99Ms', worst: ['none'] },
    ]),
  );
  expect(found).toEqual([
    { expected: 'p2c and least come first in get p99', trueOn: 2, seeds: 3 },
    { expected: 'none comes last in get p99', trueOn: 2, seeds: 2 },
  ]);
});

it('says nothing where those named or all others did not run, or no run has the figure', () => {
  const trials = trialsWith([
    { figure: 'getP99Ms', best: ['p2c'] },
    { figure: 'putP99Ms', best: ['least'] },
  ]);
  expect(judgePredictedRankings(restrictToVariants(trials, ['p2c']))).toEqual([]);
  expect(judgePredictedRankings(restrictToVariants(trials, ['least', 'random']))).toEqual([]);
});
