import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';

type ClusterInput = ScenarioInput['cluster'];
type Component = keyof NonNullable<ClusterInput['settings']>;

/** Shrinks a trial to a few nodes, keys and seconds, so that the search can run many such trials. */
export function asSmallTrial(input: ScenarioInput): ScenarioInput {
  const small = withCluster(input, {
    partitions: 4,
    replication: 3,
    writeQuorum: 2,
    data: { ...input.cluster.data, count: 4, standby: 0, overrides: {} },
    placement: 'weighted-rendezvous',
  });
  const duration = 10_000;
  const traffic = { rate: 60, keys: { count: 6 }, sizes: { kind: 'fixed', bytes: 500 }, clients: 6 };
  return withTraffic({ ...small, duration }, traffic);
}

/** Many keys that are seldom written, so that a lost write is not overwritten before it is read. */
export function withManyKeys(input: ScenarioInput): ScenarioInput {
  return withTraffic(input, { keys: { count: 200 }, rate: 100, mix: { get: 1, put: 6 } });
}

/**
 * Data nodes with slow syncs, so that a power cut nearly always hits unsynced writes. Reads do not wait for the syncs.
 */
export function withSlowDisks(input: ScenarioInput): ScenarioInput {
  return withCluster(input, { data: { ...input.cluster.data, disk: { sync: 50, queueDepth: 16 } } });
}

/**
 * Makes a trial read-only, with replicas that follow the placement, so that the bytes that must move are known exactly.
 */
export function asReadOnly(input: ScenarioInput): ScenarioInput {
  const still = withCluster(withMinNodes(input, 6, 3), {
    partitions: 32,
    network: {},
    placement: 'weighted-rendezvous',
    rebalancer: 'placement-target',
    settings: {},
  });
  return withTraffic(still, { keys: { count: 400 }, sizes: { kind: 'fixed', bytes: 4_000 }, mix: { get: 1 } });
}

export function withCluster(input: ScenarioInput, change: Partial<ClusterInput>): ScenarioInput {
  return { ...input, cluster: { ...input.cluster, ...change } };
}

/** Gives a trial at least `least` data nodes in three zones, plus standby nodes. */
export function withMinNodes(input: ScenarioInput, least: number, standby: number): ScenarioInput {
  const { data } = input.cluster;
  return withCluster(input, { zones: ['a', 'b', 'c'], data: { ...data, count: Math.max(least, data.count), standby } });
}

export function withSettings(
  input: ScenarioInput,
  component: Component,
  change: Record<string, unknown>,
): ScenarioInput {
  const { settings = {} } = input.cluster;
  return withCluster(input, { settings: { ...settings, [component]: { ...settings[component], ...change } } });
}

/** Sets the weights of some operations in the mix, and keeps the rest. */
export function withMix(input: ScenarioInput, change: Readonly<Record<string, number>>): ScenarioInput {
  const { traffic } = input;
  const mix = 'mix' in traffic && typeof traffic.mix === 'object' ? traffic.mix : {};
  return withTraffic(input, { mix: { ...mix, ...change } });
}

export function withTraffic(input: ScenarioInput, change: object): ScenarioInput {
  return { ...input, traffic: Object.assign({ ...input.traffic }, change) };
}

/**
 * Sets the block size, and checks all keys for linearizability. The parts of uploads are keys too, and would crowd
 * other keys out of a sample.
 */
export function withBlockSize(blockBytes: number, input: ScenarioInput): ScenarioInput {
  return { ...withSettings(input, 'client', { blockBytes }), checks: { ...input.checks, linearizability: 'all' } };
}
