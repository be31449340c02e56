import { expect, it, onTestFinished, vi } from 'vitest';
import { PartitionSizeTracker } from '../../check/redundancy/partition-bytes.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

const changes: NonNullable<ScenarioInput['faults']> = [
  { kind: 'add-nodes', target: ['data-7', 'data-8'], at: '2s' },
  { kind: 'set-weight', target: 'data-1', weight: 3, at: '2s' },
];

const holding = (name: string) => ({ name, options: { holdMs: 10_000 } });

it.each(changes)('gives time and bytes of $kind as lower bounds if the run ends between two waves', async (change) => {
  const after = async (duration: string) => {
    const scenario = smallScenario({
      duration,
      // The ring moves two replicas of some partitions, and the second must wait.
      cluster: {
        data: { count: 6, standby: 2 },
        partitions: 32,
        placement: 'ring',
        rebalancer: holding('placement-target'),
      },
      traffic: { ...smallScenario().traffic, rate: 20, mix: { get: 1 } },
      faults: [change],
    });
    return runTrial(trialOf(variantOf(scenario, 'only'), 1));
  };
  const cut = await after('12s');
  const whole = await after('30s');
  expect(cut.ledger.entries.every(({ endMs }) => endMs !== null && endMs < 12_000)).toBe(true);
  for (const name of ['timeToBalanceMs', 'bytesMoved', 'bytesMovedOverLeast']) {
    expect([cut.figures[name]?.atLeast, whole.figures[name]?.atLeast], name).toEqual([true, undefined]);
    expect(cut.figures[name]?.value, name).toBeLessThan(whole.figures[name]?.value ?? 0);
  }
});

function trialWith(faults: typeof changes, duration: string, cluster: object) {
  const scenario = smallScenario({
    duration,
    cluster: { data: { count: 6, standby: 2 }, partitions: 32, ...cluster },
    traffic: { ...smallScenario().traffic, rate: 20, mix: { get: 1 } },
    faults,
  });
  return runTrial(trialOf(variantOf(scenario, 'only'), 1));
}

it("gives an unfinished join as a lower bound if the run ends with the leader's crash", async () => {
  const faults: typeof changes = [...changes.slice(0, 1), { kind: 'crash', target: 'leader', at: '11.8s' }];
  const { figures } = await trialWith(faults, '12s', {
    placement: 'ring',
    rebalancer: holding('placement-target'),
    metadata: { count: 3 },
  });
  expect([figures['timeToBalanceMs']?.atLeast, figures['bytesMoved']?.atLeast]).toEqual([true, true]);
  // Over two thirds are done, so only a leader could say whether more is due.
  expect(figures['bytesMovedOverLeast']).toMatchObject({ value: null, why: expect.stringContaining('no leader') });
});

it('gives the bytes for a new weight as a lower bound while any rebalancer has moves left', async () => {
  const { figures } = await trialWith(changes.slice(1), '10s', {
    placement: 'ring',
    rebalancer: holding('greedy-exceptions'),
  });
  expect(figures['bytesMoved']?.atLeast).toBe(true);
});

it('judges stored bytes by the new weight', async () => {
  const lighter: typeof changes = [{ kind: 'set-weight', target: 'data-1', weight: 0.3, at: '2s' }];
  const idle = await trialWith(lighter, '10s', { rebalancer: 'none' });
  const moved = await trialWith(lighter, '10s', {});
  expect(moved.figures['ownedPeakToMean']?.value).toBeLessThan(idle.figures['ownedPeakToMean']?.value ?? 0);
  expect([idle.figures['timeToBalanceMs']?.atLeast, moved.figures['timeToBalanceMs']?.atLeast]).toEqual([
    true,
    undefined,
  ]);
});

it('gives bytes and time of an unfinished repair as lower bounds', async () => {
  const { cluster, traffic } = smallScenario();
  const copiedWithin = async (convergeWithin: string) => {
    const scenario = smallScenario({
      convergeWithin,
      fill: 'bulk',
      // Busy disks would make the time a lower bound for another reason.
      cluster: {
        ...cluster,
        data: { count: 6, disk: { bandwidthPerS: '1MiB' } },
        settings: { dataNode: { scrub: 'off' } },
      },
      traffic: {
        ...traffic,
        rate: 2,
        mix: { get: 1 },
        keys: { count: 2_000 },
        sizes: { kind: 'fixed', bytes: '128KiB' },
      },
      faults: [{ kind: 'crash', target: 'data-1', at: '1s' }],
    });
    return (await runTrial(trialOf(variantOf(scenario, 'only'), 1))).figures;
  };
  const cut = await copiedWithin('1s');
  const whole = await copiedWithin('900s');
  for (const figure of ['bytesMoved', 'timeToFullRedundancyMs']) {
    expect([cut[figure]?.atLeast, whole[figure]?.atLeast]).toEqual([true, undefined]);
    expect(cut[figure]?.value).toBeLessThan(whole[figure]?.value ?? 0);
  }
  // The traffic ends 2 s after the crash. The trial then waits for the replacement, and for `convergeWithin`.
  expect(cut['timeToFullRedundancyMs']?.value).toBeGreaterThan(3_000);
});

const crash = { kind: 'crash', target: 'data-1', at: '2s' } as const;

it('gives the time to balance as a lower bound if a node is replaced only after the traffic', async () => {
  const { figures } = await trialWith([crash], '10s', {});
  expect(figures['timeToBalanceMs']).toMatchObject({ value: 8_000, atLeast: true });
});

it.each([
  [crash, '40s'],
  [{ kind: 'add-nodes', target: 'data-7', at: '2s' }, '3.5s'],
] as const)('lets no harmless fault shorten the time to balance of %j', async (fault, at) => {
  const timeOf = async (...faults: typeof changes) => (await trialWith(faults, '90s', {})).figures['timeToBalanceMs'];
  const harmless = { kind: 'slow-disk', target: 'data-2', factor: 1.1, at, duration: '100ms' } as const;
  expect(await timeOf(fault, harmless)).toEqual(await timeOf(fault));
});

it('allows a join the bytes that were written since it began', async () => {
  const turnover = vi.spyOn(PartitionSizeTracker.prototype, 'turnover');
  onTestFinished(() => turnover.mockRestore());
  const scenario = smallScenario({
    duration: '10s',
    cluster: { data: { count: 6, standby: 1 }, partitions: 32 },
    faults: [{ kind: 'add-nodes', target: 'data-7', at: '1s' }],
  });
  await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  expect(Math.max(...turnover.mock.results.map(({ value }) => value))).toBeGreaterThan(0);
});
