import { expect, it } from 'vitest';
import { RandomChoices } from '../../simulator/kernel/random-choices.ts';
import { ROOT } from '../../testdata/trials.ts';
import { scenarioOf, singleIngredientCases } from './cases.ts';
import { withScenarioRunner } from './trials.ts';

it('plays a case of every condition and favoured fault from its file', async () => {
  const cases = singleIngredientCases(new RandomChoices(1, 'cases'), 'balancer');
  const records = await withScenarioRunner(ROOT, { jobs: 1 }, new AbortController().signal, (run) =>
    Promise.all(cases.map((ingredients) => run(scenarioOf('balancer', ingredients), 2))),
  );
  expect(records.flat()).toHaveLength(cases.length);
});
