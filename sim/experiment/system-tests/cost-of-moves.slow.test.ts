import { expect, it } from 'vitest';
import { z } from 'zod';
import { placementTarget } from '../../algorithms/rebalancers/placement-target.ts';
import type { Rebalancer } from '../../algorithms/rebalancers/rebalancer.ts';
import { BytesPerNode } from '../../algorithms/rebalancers/shared/balance.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

const traffic = { rate: 2, keys: { count: 1_000 }, sizes: { kind: 'fixed', bytes: '8KiB' }, mix: { get: 1 } } as const;

async function run(changes: Partial<ScenarioInput>) {
  const scenario = smallScenario({ duration: '45s', fill: 'bulk', traffic, ...changes });
  const record = await runTrial(trialOf(variantOf(scenario, 'only'), 1));
  expect(record.checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  return record;
}

it.each([
  ['weighted-rendezvous', {}, 0.99, 1.01],
  ['crush', {}, 0.99, 1.05],
  ['crush', { departed: 'removed' }, 1.15, 3],
  ['modulo', {}, 3, 16],
])('charges %s %j for all moves of a drain', async (name, options, least, most) => {
  const disks = Array.from({ length: 12 }, (_, i) => [`data-${i + 1}`, { host: `host-${i % 4}` }]);
  const data = { count: disks.length, overrides: Object.fromEntries(disks) };
  const { figures } = await run({
    cluster: { zones: ['a'], data, partitions: 64, placement: { name, options } },
    faults: [{ kind: 'drain', target: 'data-1', at: '2s' }],
  });
  expect(figures['bytesMovedOverLeast']?.value).toBeGreaterThan(least);
  expect(figures['bytesMovedOverLeast']?.value).toBeLessThan(most);
  expect(figures['timeToBalanceMs']?.atLeast).toBeUndefined();
});

it('fills a new node about as fast as its link allows, and no faster', async () => {
  const { figures } = await run({
    duration: '20s',
    cluster: {
      data: { count: 15, standby: 1, disk: { bandwidthPerS: 3e9, seek: 0.1, sync: 0.2, queueDepth: 32 } },
      network: { bandwidthPerS: 125e6 },
      settings: { metadata: { transfers: { bytesPerSecond: 1e9, perNode: 16 } } },
    },
    traffic: { ...traffic, sizes: { kind: 'fixed', bytes: '8MiB' } },
    faults: [{ kind: 'add-nodes', target: 'data-16', at: '1s' }],
  });
  const bytesPerS = (1_000 * (figures['bytesMoved']?.value ?? 0)) / (figures['balanceCopyingMs']?.value ?? 0);
  expect(bytesPerS).toBeGreaterThan(100e6);
  expect(bytesPerS).toBeLessThanOrEqual(125e6);
});

const followPlacement = placementTarget.create(undefined, { holdMs: 0 }).plan;

async function joinUnder(plan: Rebalancer['plan']) {
  const rebalancer = { ...placementTarget, name: 'mine', options: z.object({}), create: () => ({ plan }) };
  const { figures } = await run({
    duration: '25s',
    cluster: { data: { count: 6, standby: 3 }, partitions: 64, rebalancer },
    faults: [{ kind: 'add-nodes', target: ['data-7', 'data-8', 'data-9'], at: '2s' }],
  });
  return figures;
}

it.each(['join', 'load', 'heat'] as const)('sees a join left undone by moves labelled %s', async (cause) => {
  const upTo = (partitions: number) =>
    joinUnder((view) =>
      followPlacement(view).flatMap((move) => (move.partition < partitions ? { ...move, cause } : [])),
    );
  const most = await upTo(52);
  const part = await upTo(32);
  expect([most['timeToBalanceMs']?.atLeast, part['timeToBalanceMs']?.atLeast]).toEqual([undefined, true]);
  expect(most['bytesMovedOverLeast']?.value).toBeLessThan(0.95);
  expect(part['bytesMovedOverLeast']?.value).toBeGreaterThan(0.4);
  expect(part['bytesMovedOverLeast']?.value).toBeLessThan(2 / 3);
});

it.each([
  ['finished if its last moves', 64, undefined],
  ['unfinished if half of its moves', 32, true],
])('takes a join for %s are held back', async (_, partitions, atLeast) => {
  const figures = await joinUnder((view) => {
    const moves = followPlacement(view).filter(({ partition }) => partition < partitions);
    if (moves.length > 0 || view.nodes.length < 9) return moves;
    const bytesPerNode = new BytesPerNode(view);
    const [to = ''] = view.nodes
      .map(({ id }) => id)
      .sort((a, b) => bytesPerNode.relative(a) - bytesPerNode.relative(b));
    const others = view.partitions.filter(({ replicas, joining }) => joining.length === 0 && !replicas.includes(to));
    return others.map(({ number, replicas: [from = ''] }) => ({ partition: number, from, to, cause: 'load', why: '' }));
  });
  expect(figures['bytesMovedOverLeast']?.value).toBeGreaterThan((0.85 * partitions) / 64);
  expect(figures['timeToBalanceMs']?.atLeast).toBe(atLeast);
});
