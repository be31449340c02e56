import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ParsedScenarioFault } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

async function play(...faults: ParsedScenarioFault[]) {
  const { cluster, traffic } = smallScenario();
  const scenario = smallScenario({
    duration: '20s',
    cluster: { ...cluster, metadata: { count: 3 } },
    traffic: { ...traffic, rate: 20, keys: { count: 200 }, mix: { get: 1, put: 1 } },
    faults,
  });
  const record = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  return {
    effects: record.faults.map(({ effects }) => effects),
    hasHalted: JSON.stringify(record.decisions).includes('"halt"'),
    durability: record.checks.find(({ id }) => id === 'I1')?.verdict,
    violated: record.checks.filter(({ verdict }) => verdict === 'violated').map(({ id }) => id),
  };
}

const older = { kind: 'roll-back-disk', target: 'role:metadata', at: '1s', afterMs: 4_000 };

it('metadata halts on older disks, and has every object once the right ones are back', async () => {
  const found = await play({ ...older, duration: '12s' });
  expect(found).toEqual({ effects: [3], hasHalted: true, durability: 'held', violated: [] });
});

it('an accepted loss counts as a loss', async () => {
  const found = await play(older, { kind: 'accept-loss', at: '10s' });
  expect(found).toMatchObject({ effects: [3, 1], hasHalted: true, durability: 'violated' });
});

it('a data node on an older disk is repaired, and halts nothing', async () => {
  const found = await play({ ...older, target: 'data-1' });
  expect(found).toEqual({ effects: [1], hasHalted: false, durability: 'held', violated: [] });
});
