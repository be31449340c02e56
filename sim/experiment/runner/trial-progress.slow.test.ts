import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';
import { createProgressBuffer, readProgress, writeProgress } from './trial-progress.ts';

it.each(['bulk', 'clients'] as const)('follows a trial through its activities (fill: %s)', async (fill) => {
  const cell = createProgressBuffer();
  const seen = [readProgress(cell)];
  await runTrial(trialOf(variantOf(smallScenario({ fill, duration: '1s' }), 'only'), 1), {
    onProgress(activity, share) {
      writeProgress(cell, activity, share);
      seen.push(readProgress(cell));
    },
  });
  expect(seen.map(({ activity, share }) => `${activity} ${Math.round(100 * share)}`)).toEqual([
    'starting 0',
    'filling the store 0',
    'filling the store 67',
    ...Array.from({ length: 100 }, (_, percent) => `playing the traffic ${percent}`),
    'waiting for the cluster to settle 0',
    'checking the data 0',
  ]);
});
