import { expect, it } from 'vitest';
import { sumOf } from '../../../base/collections.ts';
import { HOUR_MS } from '../../../base/units.ts';
import { trialOf } from '../../../testdata/trials.ts';
import { SYSTEMS } from '../../../topology/systems.ts';
import { trafficOf } from '../../trial.ts';
import { LongRun } from '../long-run.ts';
import { longRunInput } from '../long-trial.ts';
import { longRunFigures } from '../results/figures.ts';
import { buildLongRunRecord } from '../results/summary.ts';
import { GB, MB, partial, type ScenarioChanges, smallVariant } from '../testdata/made-up.ts';

const INSERTS = { rate: 1, sizes: { kind: 'fixed', bytes: MB }, mix: { insert: 1 } };
const OVERWRITES = { ...INSERTS, mix: { put: 1 } };
/** The inserts add 3.6 GB in the hour to each disk of 8 GB, so one of 10 GB is full after 1,500 s. */
const FULL_AT_MS = 1_500_000;

/** Three disks hold 8 GB each, and all partitions. The first ones have these sizes, and the others 100 GB. */
async function played(sizes: number[], { cluster, ...changes }: ScenarioChanges = {}, system?: string) {
  const overrides = Object.fromEntries(sizes.map((gb, i) => [`data-${i + 1}`, { disk: { capacity: gb * GB } }]));
  const data = { count: 3, disk: { capacity: 100 * GB }, overrides };
  const variant = smallVariant({ traffic: INSERTS, cluster: { data, ...cluster }, ...changes });
  const input = longRunInput(trialOf(variant, 1), await trafficOf('.', variant, 1));
  const scenario = { ...input.scenario, ...(system && { listing: { system } }) };
  const run = new LongRun({ ...input, scenario: partial(scenario) }).play();
  const record = buildLongRunRecord(run, input);
  const [failing] = run.cluster.outages.failingShares(run.cluster.step);
  const usedGB = [...run.cluster.nodes.values()].map(({ usedBytes }) => Number((usedBytes / GB).toFixed(1)));
  return { ...record, ...longRunFigures(run, record), failing, usedGB };
}

it('stops one full disk, while the others take the writes with a copy too few', async () => {
  const run = await played([10]);
  expect(run).toMatchObject({ usedGB: [9.5, 11.6, 11.6], failing: 0, servedMs: HOUR_MS });
  expect(run.firstFull).toEqual({
    atMs: expect.closeTo(FULL_AT_MS, -1),
    disk: 'data-1',
    meanFill: expect.closeTo((3 * 9.5) / 210, 4),
    isBypassed: true,
    isLasting: true,
  });
  expect(run.addedBytes).toBeCloseTo((1.5 + 2 * 3.6) * GB, -6);
  expect(run.underReplicatedSeconds).toMatchObject({ value: expect.closeTo(2_100, 1), isEndless: true });
  expect(run.timeToFullRedundancyMs.atLeast).toBe(true);
  expect(run.obstacle).toBeUndefined();
});

it('fails writes from the second full disk on', async () => {
  const { usedGB, failing, firstFull } = await played([10, 11]);
  expect(usedGB).toEqual([9.5, expect.closeTo(10.45, 0), usedGB[1]]);
  expect(failing).toBeCloseTo(1);
  expect(firstFull?.failsFromMs).toBeCloseTo(2_450_000, -1);
});

it.each([
  ['in Ceph', {}, SYSTEMS.ceph.name],
  ['if the quorum is all copies', { cluster: { writeQuorum: 3 } }, undefined],
  [
    'under a code without a shard to spare',
    { cluster: { code: '2+1', writeQuorum: 3 }, traffic: { ...INSERTS, rate: 2 } },
    undefined,
  ],
])('fails writes from the first full disk on %s', async (_name, changes, system) => {
  const { usedGB, failing, firstFull, underReplicatedSeconds } = await played([10], changes, system);
  expect(usedGB).toEqual([9.5, 9.5, 9.5]);
  expect(failing).toBeCloseTo(1);
  expect(firstFull).toMatchObject({ isBypassed: false, failsFromMs: firstFull?.atMs, isLasting: true });
  expect(underReplicatedSeconds.value).toBe(0);
});

it('counts a full disk and a stopped one together against the quorum', async () => {
  const faults = [{ kind: 'crash', target: 'data-2', at: '40m', duration: '30s' }];
  const { usedGB, failing, firstFull } = await played([10], { faults });
  expect(firstFull?.failsFromMs).toBe(2_400_000);
  expect([failing, usedGB[0]]).toEqual([0, 9.5]);
});

it('keeps a full disk as it is through a restart', async () => {
  const faults = [{ kind: 'crash', target: 'data-1', at: '40m', duration: '30s' }];
  expect(await played([10], { faults })).toMatchObject({ usedGB: [9.5, 11.6, 11.6], bytesMoved: { value: 0 } });
});

it('does not rebuild from a full disk the writes that it has missed', async () => {
  const faults = [{ kind: 'wipe-disk', target: ['data-2', 'data-3'], at: '40m', duration: '5s' }];
  expect((await played([10], { faults })).lostPartitions.value).toBe(8);
});

it('counts missed overwrites as under-replicated, and not as a repair', async () => {
  const run = await played([8.3], { traffic: OVERWRITES });
  expect(run).toMatchObject({ usedGB: [8, 8, 8], failing: 0, firstFull: { atMs: 0, isLasting: true } });
  expect(run.underReplicatedSeconds).toMatchObject({ value: 3_600, isEndless: true });
  expect(run.timeToFullRedundancyMs).toEqual({ value: 0 });
});

it('lacks no copy on a full disk while clients only read', async () => {
  const { firstFull, underReplicatedSeconds } = await played([8.3], { traffic: {} });
  expect([firstFull, underReplicatedSeconds.value]).toEqual([undefined, 0]);
});

it('lets a disk catch up once it has room again', async () => {
  const overrides = { 'data-1': { disk: { capacity: 10 * GB }, weight: 1 } };
  const data = { count: 3, standby: 3, disk: { capacity: 100 * GB }, overrides };
  const faults = [{ kind: 'add-nodes', target: ['data-4', 'data-5', 'data-6'], at: '30m' }];
  const run = await played([], { cluster: { data }, faults });
  expect(run.firstFull).toMatchObject({ isBypassed: true, isLasting: false });
  expect(sumOf(run.usedGB, (gb) => gb)).toBeCloseTo(3 * 11.6, 0);
  expect(run.repairedBytes).toBeGreaterThan(0);
  expect(run.timeToFullRedundancyMs).toEqual({ value: expect.closeTo(350_000, -5.3) });
  expect(run.obstacle).toBeUndefined();
});
