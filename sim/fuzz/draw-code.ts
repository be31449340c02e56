import { erasureCodeRebalancers } from '../experiment/scenario/file/erasure-code-issues.ts';
import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { drawBlockWrites } from './draw-traffic.ts';
import { withBlockSize, withCluster, withMix, withSettings, withTraffic } from './focus-shapes.ts';

/**
 * The limit on requests × shards per stripe, so that a trial with a wide code costs no more than a trial with
 * replication.
 */
const MAX_SHARD_REQUESTS = 4_000;

/** Gives a trial a random erasure code, and a cluster with only a few more nodes than the code needs. */
export function withDrawnCode(input: ScenarioInput, seed: number): ScenarioInput {
  const random = new RandomChoices(seed, 'code');
  const dataShards = random.pick([2, 2, 3, 4, 5, 8]);
  const parityShards = random.pick([1, 2, 2, 3]);
  const width = dataShards + parityShards;
  const { data, network, rebalancer } = input.cluster;
  const coded = withCluster(input, {
    code: `${dataShards}+${parityShards}`,
    replication: width,
    writeQuorum: dataShards + random.integer(1, parityShards),
    data: { ...data, count: Math.max(data.count, width + random.integer(0, 3)) },
    rebalancer: erasureCodeRebalancers().find((name) => name === rebalancer) ?? 'placement-target',
    // Scale the loss rate so that a write loses as many messages as with three replicas. Otherwise a client that never
    // retries could not fill the store.
    network: { ...network, lossRate: (Number(network?.lossRate ?? 0) * 3) / width },
    ...(random.flipCoin(0.25) && { zones: ['a'] }),
  });
  const shardReads = random.pick([{}, {}, { extra: 1 }, { hedgeAfterMs: 20 }]);
  const requests = random.logUniform(150, Math.floor(MAX_SHARD_REQUESTS / width));
  const rate = Math.ceil((1_000 * requests) / Number(input.duration));
  const paced = withTraffic(withSettings(coded, 'gateway', { shardReads }), { rate });
  const blockWrites = drawBlockWrites(seed);
  return blockWrites === undefined ? paced : withBlockSize(blockWrites.blockBytes, withMix(paced, blockWrites.mix));
}
