import { describe, expect, it } from 'vitest';
import type { TrialWatcher } from '../experiment/observation/watcher.ts';
import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { runTrial } from '../experiment/trial.ts';
import { gatewayConfigSchema } from '../store/gateway/config.ts';
import { smallScenario, trialOf, variantOf } from '../testdata/trials.ts';
import { drawTrial } from './fuzz-trial.ts';

const reads = (keys: number, bytes = 10, rate = 5) => ({
  rate,
  keys: { count: keys },
  sizes: { kind: 'fixed', bytes } as const,
  mix: { get: 1 },
});
const ONE_NODE = { data: { count: 1 }, replication: 1, writeQuorum: 1, partitions: 1 };
const QUICK_DETECTION = {
  heartbeatMs: 250,
  leaseMs: 1_000,
  suspectAfterMs: 700,
  downAfterMs: 1_200,
  replaceAfterMs: 2_400,
};

async function play(scenario: Partial<ScenarioInput>, watcher?: TrialWatcher) {
  const record = await runTrial(trialOf(variantOf(smallScenario(scenario), 'only'), 1), watcher);
  return {
    record,
    verdicts: Object.fromEntries(record.checks.map(({ id, verdict, detail }) => [id, `${verdict}: ${detail}`])),
  };
}

describe('a fault that slows a node', () => {
  it.each([
    { kind: 'slow-disk', factor: 40_000 },
    { kind: 'slow-cpu', factor: 1e7 },
    { kind: 'iops-limit', iops: 0.1 },
    { kind: 'disk-bandwidth-limit', bytesPerS: 10 },
    { kind: 'bandwidth-limit', bytesPerS: 10 },
  ])('holds no work up for long after its end: $kind', async (fault) => {
    let waiting = Number.NaN;
    await play(
      { cluster: ONE_NODE, traffic: reads(2, 10, 20), faults: [{ ...fault, target: 'data-1', at: 0, duration: 500 }] },
      {
        onStage(stage, { cluster: { world } }) {
          const { cpu, disk } = world.node('data-1').gauges();
          if (stage === 'ended') waiting = cpu.queue + disk.queue + world.fabric.counts().inFlight;
        },
      },
    );
    expect(waiting).toBeLessThan(2);
  });
});

describe('a healthy store is not blamed', () => {
  it('for the seeks of a scrub', async () => {
    const dataNode = { scrubPassMs: 100, scrubPatienceMs: 1, scrubBytesPerSecond: 1e9, scrubWindowBytes: 4_096 };
    const { verdicts } = await play({
      cluster: { ...ONE_NODE, data: { count: 2 }, replication: 2, writeQuorum: 2, settings: { dataNode } },
      traffic: reads(100, 4_096),
      faults: [{ kind: 'bit-rot', target: 'data-1', at: 100, flips: 100 }],
      checks: { rest: 5_000 },
    });
    expect(verdicts['I11-found']).toMatch(/^held/);
  });

  it('for a repair that no disk has room for', async () => {
    const { verdicts } = await play({
      cluster: {
        data: { count: 3, weight: 1, overrides: { 'data-1': { disk: { capacity: 1_000_000 } } } },
        partitions: 1,
      },
      traffic: reads(20, 65_536),
      convergeWithin: 3_000,
    });
    expect(verdicts['I8']).toMatch(/^not-judged: the cluster is full/);
  });

  it.each([
    ['none', /^not-judged.*moves no replica for its zone/],
    ['placement-target', /^held/],
  ])('for shared zones, unless its rebalancer must separate them: %s', async (rebalancer, expected) => {
    const { verdicts } = await play({
      duration: 6_000,
      cluster: { data: { count: 4 }, partitions: 1, rebalancer, settings: { metadata: QUICK_DETECTION } },
      traffic: reads(2),
      faults: [{ kind: 'crash', target: 'data-2', at: 0, duration: 5_000 }],
      convergeWithin: 5_000,
      checks: { rest: 10_000 },
    });
    expect(verdicts['I8-zones']).toMatch(expected);
  });

  it.each([
    { kind: 'bit-rot', flips: 3_000, files: 'seg', at: 1_499 },
    { kind: 'lying-sync', duration: 2_000 },
  ])('for blocks that a restart dropped and no inventory has missed yet: $kind', async (fault) => {
    const settings = { gateway: { maxAttempts: 1 }, client: { maxAttempts: 1 } };
    const blocks: number[] = [];
    await play(
      {
        cluster: { data: { count: 3 }, partitions: 1, settings },
        traffic: { ...reads(20), mix: { insert: 1 } },
        faults: [
          { target: 'data-1', at: 0, ...fault },
          { kind: 'crash', target: 'data-1', at: 1_500, duration: 20, mode: 'machine' },
        ],
        convergeWithin: 120_000,
      },
      {
        onStage(stage, { cluster }) {
          if (stage === 'settled')
            for (const node of cluster.dataNodes.values()) blocks.push([...node.inventory()].length);
        },
      },
    );
    expect(blocks).toEqual([blocks[2], blocks[2], blocks[2]]);
  });

  it.each([
    ['while it is held suspect for flapping', 60_000, /^held.* 1 of them unknown/],
    ['which is deleted once the node is trusted again', 1_000, /^held.* 0 of them unknown/],
  ])('for an orphan on a node, %s', async (_, flapHoldMs, expected) => {
    const orphans = { graceMs: 6_000, mismatchMs: 500, everyMs: 500 };
    const metadata = { ...QUICK_DETECTION, replaceAfterMs: 60_000, flapHoldMs, orphans };
    const orphan = { id: 'stranger.1.1', partition: 0, sizeBytes: 0, checksum: 0 };
    const { verdicts } = await play(
      {
        duration: 6_000,
        cluster: { data: { count: 3 }, partitions: 1, settings: { metadata } },
        traffic: reads(2),
        faults: [0, 3_000].map((at) => ({ kind: 'isolate', target: 'data-1', at, duration: 1_600 })),
        convergeWithin: 3_000,
        checks: { rest: 15_000 },
      },
      {
        onStage(stage, { cluster }) {
          if (stage === 'filled')
            cluster.dataNodes
              .get('data-1')
              ?.load([{ ...orphan, bytes: new Uint8Array(0), onLoaded() {}, onRefused() {} }]);
        },
      },
    );
    expect(verdicts['I8-leftovers']).toMatch(expected);
  });

  it('for an empty replica on a disk that was replaced', async () => {
    const { verdicts, record } = await play({
      duration: 6_000,
      cluster: { data: { count: 3 }, partitions: 4, settings: { metadata: QUICK_DETECTION } },
      traffic: reads(1),
      faults: [{ kind: 'wipe-disk', target: 'data-1', at: 0, duration: 100 }],
      convergeWithin: 3_000,
      checks: { rest: 4_000 },
    });
    expect(verdicts['I8']).toMatch(/^held/);
    expect(record.figures['underReplicatedSeconds']?.value).toBeLessThan(5.9);
  });
});

it('records a map and a move that metadata wrote but did not report before it crashed', async () => {
  const drain = { kind: 'drain', target: 'data-1', at: 0 };
  const scenario = {
    duration: 4_000,
    cluster: {
      ...ONE_NODE,
      data: { count: 2 },
      partitions: 8,
      metadata: { count: 1, disk: { sync: 300 } },
      settings: { metadata: { settleMs: 1 } },
    },
    traffic: reads(8),
  } as const;
  const [first] = (await play({ ...scenario, faults: [drain] })).record.ledger.entries;
  const duringSync = Math.round((first?.startMs ?? 0) - 10);
  const pause = { kind: 'pause', target: 'metadata-1', at: duringSync, duration: 100 };
  const crash = { ...pause, kind: 'crash', at: duringSync + 50 };
  const { record } = await play({ ...scenario, faults: [drain, pause, crash] });
  const inherited = record.epochs.find(({ why }) => why === 'committed during an election');
  expect(record.ledger.entries[0]).toMatchObject({ startMs: inherited?.atMs, outcome: 'done' });
});

it('judges a cluster that has healed because a replaced node returned with the only copies', async () => {
  const { verdicts, record } = await play({
    duration: 20_000,
    cluster: { ...ONE_NODE, data: { count: 4 }, partitions: 8, settings: { metadata: QUICK_DETECTION } },
    traffic: reads(20),
    faults: [{ kind: 'crash', target: 'data-1', at: 0, duration: 10_000 }],
  });
  expect(record.notices?.map(({ facts }) => facts)).toContainEqual(expect.objectContaining({ isRetracted: true }));
  expect(verdicts['I8']).toMatch(/^held/);
});

it('draws no read time-out below the round trip of a slow network', () => {
  for (let seed = 1; seed <= 40; seed++) {
    const { gateway } = drawTrial(seed, 'slow-metadata').input.cluster.settings ?? {};
    expect(gatewayConfigSchema.shape.attemptTimeoutMs.parse(gateway?.['attemptTimeoutMs'])).toBeGreaterThan(2 * 60);
  }
});

it('starts no half of an exchange whose other half would undo a recent move', async () => {
  const weigh = (at: number, node: number, weight: number) => ({
    kind: 'set-weight',
    target: `data-${node}`,
    weight,
    at,
  });
  const { verdicts } = await play({
    duration: 15_000,
    cluster: { data: { count: 6 }, replication: 2, partitions: 32, placement: 'weighted-rendezvous' },
    traffic: reads(400, 4_000, 1),
    faults: [weigh(0, 5, 0.9), weigh(0, 6, 1.25), weigh(0, 2, 1.25), weigh(9_000, 2, 1.1), weigh(9_000, 4, 0.8)],
  });
  expect(verdicts['I12']).toMatch(/^held/);
});

it.each([
  ['keeps their data if they return soon', { kind: 'isolate', duration: 3_200 }, /^held: 12 keys read back$/],
  ['keeps their data if they return late', { kind: 'isolate', duration: 6_000 }, /^held: 12 keys read back$/],
  ['reports the loss if they never return', { kind: 'crash', mode: 'machine' }, /^held.*lost with W replicas/],
])('a drain of unreachable nodes %s', async (_, fault, expected) => {
  const target = ['data-1', 'data-2'];
  const { verdicts } = await play({
    duration: 9_000,
    cluster: {
      ...ONE_NODE,
      data: { count: 3 },
      partitions: 4,
      settings: { metadata: { ...QUICK_DETECTION, settleMs: 200 } },
    },
    traffic: reads(12),
    faults: [
      { ...fault, target, at: 0 },
      { kind: 'drain', target, at: 1_500 },
    ],
  });
  expect(verdicts['I1']).toMatch(expected);
});
