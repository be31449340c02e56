import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it('records the time-out of metadata beside the equal one of data nodes', async () => {
  const { variant } = await runTrial(trialOf(variantOf(smallScenario({}), 'only'), 1));
  expect(variant.timeouts.filter(({ ms }) => ms === 1_000)).toMatchObject([
    { what: 'attempt at a data node', op: 'get' },
    { what: 'attempt at metadata', op: 'all' },
  ]);
});
