import { expect, it } from 'vitest';
import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import type { LongRunMove, LongRunRecord } from '../record/schema.ts';
import { ROOT, smallScenario } from '../testdata/trials.ts';
import { LAWS_OF_PLANS, type Plan, planOf } from './of-full-clusters.ts';
import { drawAudit } from './properties/draw.ts';
import { playWithTruth } from './properties/property.ts';

type Law = keyof typeof LAWS_OF_PLANS;

async function play(fill: number, racksPerZone: number, faults: ScenarioInput['faults']): Promise<Plan> {
  const input = smallScenario({
    duration: 2_000,
    cluster: {
      zones: ['a'],
      racksPerZone,
      data: { count: 6, disk: { capacity: 4e12 } },
      partitions: 64,
      stored: Math.round(fill * 6 * 4e12),
    },
    traffic: { rate: 30, keys: { count: 80 }, mix: { get: 1 } },
    faults,
  });
  return planOf(await playWithTruth(ROOT, input, 'only', 1)) ?? expect.unreachable('a long run is a plan');
}

const drain = [{ kind: 'drain', target: 'data-1', at: 500 }];
const roomy = await play(0.4, 1, drain);
const levelled = await play(0.82, 1, []);
/** The mean would be 72 %, but the one disk that is left in its rack would have to be 120 % full. */
const smallRack = await play(0.6, 3, drain);

const withRun = (plan: Plan, changes: Partial<LongRunRecord>): Plan => ({
  ...plan,
  longRun: { ...plan.longRun, ...changes },
});
const withLastDisk = (plan: Plan, after: number): Plan => ({
  ...plan,
  disks: plan.disks.map((disk) => (disk === plan.disks.at(-1) ? { ...disk, after } : disk)),
});
const saying = (plan: Plan, text: string): Plan => ({ ...plan, headline: text, text });

const peak = (fill: number) => withRun(roomy, { peak: { atMs: 0, disk: 'data-2', fill } });
const full = withRun(roomy, { firstFull: { atMs: 0, disk: 'data-2', meanFill: 0.123 } });
const stuck = withRun(roomy, { obstacle: { kind: 'space', setting: 'noBackfill', limit: 0.9, neededFill: 0.48 } });
const withLargest = (largestReplicaBytes: number) =>
  withRun(withLastDisk(stuck, 0.89), { assumed: { ...stuck.longRun.assumed, largestReplicaBytes } });
const endless = (...disks: string[]) => {
  const entries = disks.slice(1).map((to, i): LongRunMove => {
    return {
      cause: 'load',
      partition: 0,
      from: disks[i] ?? '',
      to,
      bytes: 1,
      startMs: i,
      endMs: i + 1,
      isDone: true,
    };
  });
  return withRun(roomy, { obstacle: { kind: 'endless' }, moves: { entries, omitted: 0 } });
};

/** For each law, pairs of a plan that keeps it and a doctored one that breaks it. */
const PAIRS: Record<Law, readonly (readonly [Plan, Plan])[]> = {
  'bytes-kept': [
    [roomy, withLastDisk(roomy, 0.1)],
    [roomy, withLastDisk(roomy, 0.8)],
    [roomy, withRun(roomy, { addedBytes: 1e12 })],
  ],
  'hard-limit': [
    [peak(0.97), peak(0.99)],
    [smallRack, withLastDisk(smallRack, 1)],
  ],
  'endless-returns': [[endless('a', 'b', 'c', 'a'), endless('a', 'b', 'c', 'd')]],
  'lack-of-room': [
    [withLastDisk(stuck, 0.89), stuck],
    [saying(withLargest(2e12), 'The data does not fit'), saying(withLargest(1e11), 'The data does not fit')],
    [saying(smallRack, 'The data does not fit'), saying(withLastDisk(stuck, 0.89), 'The data does not fit')],
  ],
  'fill-said': [[saying(peak(0.912), 'data-2 is 91 % full'), saying(peak(0.912), 'data-2 ends 70 % full')]],
  'mean-said': [[saying(full, 'the disks are 12.3 % full on average'), saying(full, 'A disk is full')]],
  'levelling-said': [[levelled, saying(levelled, 'Nothing moves')]],
};

it.each(Object.keys(PAIRS) as Law[])('%s holds, and finds a doctored record', (law) => {
  for (const [kept, broken] of PAIRS[law]) {
    expect(LAWS_OF_PLANS[law](kept)?.filter(Boolean)).toEqual([]);
    expect(LAWS_OF_PLANS[law](broken)?.filter(Boolean)).toHaveLength(1);
  }
});

it('draws full clusters, of which some grow', () => {
  const inputs = Array.from({ length: 150 }, (_, seed) => drawAudit(seed + 1).input);
  const nearlyFull = inputs.filter(({ cluster }) => Number(cluster.stored) >= 0.8 * 4e12 * cluster.data.count);
  expect(nearlyFull.length).toBeGreaterThan(5);
  expect(nearlyFull.some(({ traffic }) => JSON.stringify(traffic).includes('insert'))).toBe(true);
  expect(nearlyFull.some(({ cluster }) => cluster.racksPerZone === 3)).toBe(true);
});
