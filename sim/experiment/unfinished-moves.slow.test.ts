import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../testdata/trials.ts';
import type { ScenarioInput } from './scenario.ts';
import { runTrial } from './trial.ts';

const changes: NonNullable<ScenarioInput['faults']> = [
  { kind: 'add-nodes', target: ['data-7', 'data-8'], at: '2s' },
  { kind: 'set-weight', target: 'data-1', weight: 3, at: '2s' },
];

it.each(changes)('gives time and bytes of $kind as lower bounds if the run ends between two waves', async (change) => {
  const after = async (duration: string) => {
    const scenario = smallScenario({
      duration,
      // The ring moves two replicas of some partitions, and the second must wait.
      cluster: { data: { count: 6, standby: 2 }, partitions: 32, placement: 'ring' },
      traffic: { ...smallScenario().traffic, rate: 20, mix: { get: 1 } },
      faults: [change],
    });
    return runTrial(trialOf(variantOf(scenario, 'only'), 1));
  };
  const [cut, whole] = [await after('12s'), await after('30s')];
  expect(cut.ledger.entries.every(({ endMs }) => endMs !== null && endMs < 12_000)).toBe(true);
  for (const name of ['timeToBalanceMs', 'bytesMoved', 'bytesMovedOverLeast']) {
    expect([cut.figures[name]?.atLeast, whole.figures[name]?.atLeast], name).toEqual([true, undefined]);
    expect(cut.figures[name]?.value, name).toBeLessThan(whole.figures[name]?.value ?? 0);
  }
});
