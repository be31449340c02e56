import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../record/schema.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';
import { choosePreloadMethod } from './fill.ts';

const { cluster, traffic } = smallScenario();
const keysOf = (count: number) => ({ ...traffic, rate: 30, keys: { count } });

/** The record, the puts before time 0, and by node the durable blocks at time 0. */
async function run(changes: object) {
  let blocks: object | undefined;
  let puts = 0;
  const record = await runTrial(trialOf(variantOf(smallScenario(changes), 'only'), 1), {
    onEvent(_node, { kind }) {
      if (blocks === undefined && kind === 'operation') puts++;
    },
    onStage(stage, state) {
      if (stage !== 'filled') return;
      blocks = [...state.cluster.dataNodes.values()].map((node) =>
        [...node.inventory()].map((block) => [block.partition, block.sizeBytes, block.checksum, block.durable]).sort(),
      );
    },
  });
  return { record, puts, blocks };
}

const violations = ({ checks }: RunRecord) => checks.filter(({ verdict }) => verdict === 'violated');
const readBack = ({ checks }: RunRecord) => checks.find(({ id }) => id === 'I1')?.detail;

describe('a bulk fill', () => {
  it.each([
    ['more keys than one batch', { traffic: keysOf(400) }],
    ['empty objects', { traffic: { ...keysOf(100), sizes: { kind: 'fixed', bytes: 0 } } }],
    ['objects of several blocks', { cluster: { ...cluster, settings: { client: { blockBytes: 3_000 } } } }],
    ['replicated metadata', { cluster: { ...cluster, metadata: { count: 3 } } }],
  ])('stores the same blocks on the same nodes as the clients do: %s', async (_, changes) => {
    const common = { duration: '1s', traffic: keysOf(100), ...changes };
    const put = await run(common);
    const loaded = await run({ ...common, fill: 'bulk' });
    expect([put.puts, loaded.puts]).toEqual([common.traffic.keys.count, 0]);
    expect(loaded.blocks).toEqual(put.blocks);
    expect(readBack(loaded.record)).toBe(readBack(put.record));
    expect(violations(loaded.record)).toEqual([]);
  });

  it('makes metadata take no snapshot, though later puts do', async () => {
    const scenario = smallScenario({
      fill: 'bulk',
      cluster: { ...cluster, settings: { metadata: { snapshotBytes: 16_384 } } },
      traffic: { ...keysOf(1_000), rate: 300, mix: { get: 0, put: 1 } },
    });
    const hasSnapshot: Record<string, boolean> = {};
    await runTrial(trialOf(variantOf(scenario, 'only'), 1), {
      onStage(stage, state) {
        const files = state.cluster.world.node('metadata-1').disk.files();
        hasSnapshot[stage] = files.some(({ name }) => name.includes('snapshot'));
      },
    });
    expect(hasSnapshot).toMatchObject({ filled: false, ended: true });
  });

  it('survives a power cut of all nodes', async () => {
    const targets = ['metadata-1', ...[1, 2, 3, 4, 5, 6].map((n) => `data-${n}`)];
    const faults = targets.map((target) => ({ kind: 'crash', mode: 'machine', target, at: 0, duration: '1s' }));
    const { record } = await run({ fill: 'bulk', faults, traffic: keysOf(100), checks: { determinism: true } });
    expect(readBack(record)).toBe('100 keys read back');
    expect(violations(record)).toEqual([]);
  });

  it.each([0, 4_096])(
    'of %i-byte objects gives versions that listings, conditional writes and copies can build on',
    async (bytes) => {
      const mix = { get: 2, list: 1, putIfMatch: 1, putIfAbsent: 1, deleteIfMatch: 1, copy: 1 };
      const { record } = await run({
        fill: 'bulk',
        traffic: { ...keysOf(100), rate: 200, sizes: { kind: 'fixed', bytes }, mix },
      });
      expect(record.figures['availability']?.value).toBe(1);
      expect(violations(record)).toEqual([]);
    },
  );

  it('keeps the metadata leader with long keys on slow links', async () => {
    const { puts, record } = await run({
      fill: 'bulk',
      cluster: { ...cluster, data: { count: 18 }, metadata: { count: 5 }, network: { bandwidthPerS: '1MiB' } },
      traffic: { ...keysOf(0), keys: { count: 1_100, prefix: 'x'.repeat(900) }, sizes: { kind: 'fixed', bytes: 100 } },
    });
    expect([puts, violations(record)]).toEqual([0, []]);
  });

  it('commits before blocks become orphans where one disk of many is very slow', async () => {
    const data = { count: 60, overrides: { 'data-1': { disk: { bandwidthPerS: '200KiB' } } } };
    const settings = { metadata: { orphans: { graceMs: 15_000, mismatchMs: 1_000, everyMs: 1_000 } } };
    const { puts } = await run({
      fill: 'bulk',
      cluster: { ...cluster, data, partitions: 256, settings },
      traffic: { ...keysOf(3_800), sizes: { kind: 'fixed', bytes: '32KiB' } },
    });
    expect(puts).toBe(0);
  });

  it('commits with a write quorum where one disk is full', async () => {
    const data = { count: 6, weight: 1, overrides: { 'data-1': { disk: { capacity: '200KiB' } } } };
    const { puts, record } = await run({ fill: 'bulk', cluster: { ...cluster, data }, traffic: keysOf(100) });
    expect(puts).toBe(0);
    expect(readBack(record)).toBe('100 keys read back');
  });

  it('writes to nodes that a move is filling, so that they need no repair', async () => {
    const scenario = smallScenario({
      fill: 'bulk',
      cluster: { ...cluster, layout: 'fixed', data: { count: 9, disk: { bandwidthPerS: '40MiB' } } },
      traffic: { rate: 1, keys: { count: 1_200 }, sizes: { kind: 'fixed', bytes: '2MiB' }, mix: { get: 1 } },
      variants: { only: { rebalancer: 'optimal' } },
    });
    const causes = new Set<string | undefined>();
    const onEvent = (_node: string, event: { kind: string; cause?: string }) => {
      if (event.kind === 'move-started') causes.add(event.cause);
    };
    // A block that is being written when its move begins does need a repair. This seed has none.
    await runTrial(trialOf(variantOf(scenario, 'only'), 2), { onEvent });
    expect([...causes]).toEqual(['load']);
  });

  it('says which object is too large to be read in time', async () => {
    const within = (deadlineMs: number) =>
      run({
        fill: 'bulk',
        cluster: { ...cluster, settings: { client: { deadlineMs } } },
        traffic: { ...keysOf(1), sizes: { kind: 'fixed', bytes: '60MiB' }, mix: { get: 0, head: 1 } },
        checks: { determinism: true },
      });
    await expect(within(50)).rejects.toThrow(/of 62.9 MB could not be read within 50 ms.*deadlineMs/);
    expect(violations((await within(5_000)).record)).toEqual([]);
  });

  it('says which object does not fit', async () => {
    const data = { count: 6, disk: { capacity: '200KiB' } };
    await expect(run({ fill: 'bulk', cluster: { ...cluster, data } })).rejects.toThrow(/could not be stored \(.*space/);
  });

  it.each([
    [20_001, {}, 'blocks'],
    [20_000, {}, 'requests'],
    [20_001, { client: { cacheBytes: 1_000 } }, 'requests'],
  ])('of %i keys with %j is by default made of %s', async (count, settings, expected) => {
    const scenario = smallScenario({ traffic: keysOf(count), cluster: { ...cluster, settings } });
    const stopAtFirstWrites = (_node: string, event: { kind: string; index?: number }) => {
      if (event.kind === 'served') throw new Error('requests');
      if (event.kind === 'raft-applied' && event.index === 20) throw new Error('blocks');
    };
    await expect(runTrial(trialOf(variantOf(scenario, 'only'), 1), { onEvent: stopAtFirstWrites })).rejects.toThrow(
      expected,
    );
  });
});

function objects(length: number, sizeBytes = 0) {
  return { keySpace: Array.from({ length }, (_, i) => ({ key: String(i), sizeBytes })) };
}

it.each([
  [20_000, 1_000, '8MiB', 'clients'],
  [20_001, 0, '8MiB', 'bulk'],
  [500, 256 * 2 ** 20, '8MiB', 'bulk'],
  [500, 4 * 2 ** 20, '8MiB', 'clients'],
  [500, 4 * 2 ** 20, '64KiB', 'bulk'],
])('fills %i objects of %i bytes in blocks of %s by %s', (count, bytes, blockBytes, method) => {
  const scenario = smallScenario({ fill: undefined, cluster: { ...cluster, settings: { client: { blockBytes } } } });
  expect(choosePreloadMethod(variantOf(scenario, 'only').scenario, objects(count, bytes))).toBe(method);
});

it('fills through the clients if their settings turn on a cache that cluster.client turns off', () => {
  const cached = { ...cluster, client: { cacheBytes: 0 }, settings: { client: { cacheBytes: 1_000 } } };
  expect(choosePreloadMethod(variantOf(smallScenario({ cluster: cached }), 'only').scenario, objects(20_001))).toBe(
    'clients',
  );
});

it.each([
  [undefined, 0, 'clients'],
  ['fastest', 0, 'bulk'],
  ['fastest', 1_000, 'clients'],
  ['bulk', 1_000, 'bulk'],
] as const)('takes fill %s of a few keys, with a client cache of %i bytes, for %s', (fill, cacheBytes, method) => {
  const scenario = smallScenario({ fill, cluster: { ...cluster, client: { cacheBytes } } });
  expect(choosePreloadMethod(variantOf(scenario, 'only').scenario, objects(100))).toBe(method);
});
