import { redundancySchemeOf } from '../experiment/schema/cluster-code.ts';
import type { ParsedScenarioFault, Scenario, ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { nodeIds } from './fault-source.ts';
import { asSmallTrial, withCluster, withSettings, withTraffic } from './focus-shapes.ts';

/**
 * More disks of an erasure-coded cluster fail than its code survives. Some are destroyed, and the others are kept while
 * their nodes go on with empty ones. Nodes join and leave, so that the positions in each stripe change hands. Then the
 * kept disks are put back, and every block has enough shards again.
 */

const DURATION_MS = 45_000;
/** The kept disks return between these times, which leaves the store time to take their shards. */
const RETURN_MS = [6_000, 20_000] as const;
const MAX_DISTURBANCE_MS = 3_000;

function drawStory(seed: number) {
  const random = new RandomChoices(seed, 'old-shards');
  const dataShards = random.pick([2, 2, 3, 4]);
  const parityShards = random.pick([1, 1, 2]);
  const destroyed = random.integer(0, parityShards);
  const kept = random.integer(parityShards + 1 - destroyed, dataShards + parityShards - destroyed);
  return { random, dataShards, parityShards, destroyed, kept };
}

export function asOldShardsTrial(input: ScenarioInput, seed: number): ScenarioInput {
  const { random, dataShards, parityShards, kept } = drawStory(seed);
  const width = dataShards + parityShards;
  const small = asSmallTrial(input);
  const coded = withCluster(small, {
    code: `${dataShards}+${parityShards}`,
    replication: width,
    // With fewer shards of a block, the destroyed disks alone could lose it.
    writeQuorum: width,
    partitions: 16,
    metadata: { count: 3 },
    zones: ['a'],
    racksPerZone: 1,
    data: { ...small.cluster.data, count: width, standby: random.integer(1, 3) },
    rebalancer: 'placement-target',
    network: {},
  });
  const timers = {
    settleMs: 200,
    dropGraceMs: random.pick([200, 2_000]),
    orphans: { mismatchMs: 500, everyMs: 1_000 },
  };
  // What is written to the newer disks leaves with them, and the code must survive that too.
  const mix = { get: 20, delete: 1, put: kept <= parityShards ? 3 : 0 };
  const paced = withTraffic(withSettings(coded, 'metadata', timers), { keys: { count: 150 }, rate: 8, mix });
  return { ...paced, duration: DURATION_MS, checks: { ...paced.checks, noLoss: true } };
}

/** The `others` start with the return of the first disk, to disturb the store while it takes the shards back. */
export function withOldShards(
  others: readonly ParsedScenarioFault[],
  seed: number,
  cluster: Scenario['cluster'],
): ParsedScenarioFault[] {
  const { random, destroyed, kept } = drawStory(seed);
  const { width } = redundancySchemeOf(cluster);
  const ids = nodeIds('data', width + cluster.data.standby);
  const failed = random.sample(ids.slice(0, width), destroyed + kept);
  const broken = failed.slice(0, destroyed);
  const keepers = failed.slice(destroyed);
  const joining = ids.slice(width);
  const returnsMs = keepers.map(() => random.integer(...RETURN_MS));
  const faults: ParsedScenarioFault[] = [
    ...broken.map((target) => ({ kind: 'wipe-disk', target, at: 0, duration: 100 })),
    // The rollback sets the real disk aside until it ends, so the wipe hits only the snapshot.
    ...keepers.flatMap((target, at) => [
      { kind: 'roll-back-disk', target, at: 1, afterMs: 1, duration: returnsMs[at] },
      { kind: 'wipe-disk', target, at: 3, duration: 100 },
    ]),
    ...joining.map((target) => ({ kind: 'add-nodes', target, at: random.integer(500, 1_500) })),
    ...random
      .sample([...broken, ...joining], joining.length)
      .map((target) => ({ kind: 'drain', target, at: random.integer(4_000, 6_000) })),
    ...others.map((fault) => ({
      ...fault,
      at: Math.min(...returnsMs) + Math.round(Number(fault['at']) / 8),
      duration: Math.min(Number(fault['duration']), MAX_DISTURBANCE_MS),
    })),
  ];
  return faults.sort((a, b) => Number(a['at']) - Number(b['at']));
}
