import { describe, expect, it } from 'vitest';
import type { PlacementNode } from '../placement.ts';
import { type Ring, type RingOptions, rebalance } from './ring-builder.ts';
import { countTiers } from './ring-state.ts';

/** Swift's balance value for a device of weight 0 that still holds replicas. */
const drainingBalance = 999.99;

/**
 * How far the worst device is off its weight's share, in percent.
 *
 * Source: OpenStack Swift, `RingBuilder.get_balance`.
 */
function ringBalance({ state, options }: Ring): number {
  const total = state.devices.reduce((sum, { node }) => sum + node.weight, 0);
  const perWeight = (state.parts * options.replicas) / total;
  return Math.max(
    ...state.devices.map(({ node, parts }) => {
      if (node.weight === 0) return parts === 0 ? 0 : drainingBalance;
      return Math.abs((100 * parts) / (node.weight * perWeight) - 100);
    }),
  );
}

/**
 * Replicas in places where an even spread would not have as many, in percent of all.
 *
 * Source: OpenStack Swift, `RingBuilder._build_dispersion_graph`.
 */
function ringDispersion({ state, options }: Ring): number {
  const { tree, plan, parts } = state;
  const counts = new Int32Array(tree.tiers.length);
  let atRisk = 0;
  for (let part = 0; part < parts; part++) {
    countTiers(state, part, counts);
    const byDepth = [0, 0, 0, 0, 0];
    for (const { index, depth } of tree.tiers) {
      if (depth > 0)
        byDepth[depth] = (byDepth[depth] ?? 0) + Math.max(0, (counts[index] ?? 0) - (plan.dispersed[index] ?? 0));
    }
    atRisk += Math.max(...byDepth);
  }
  return (100 * atRisk) / (parts * options.replicas);
}

import recorded from '../../testdata/swift-ring.json' with { type: 'json' };

function device(id: number, region: number, zone: number, ip: string, weight: number): PlacementNode {
  return { id: String(id).padStart(3, '0'), weight, zone: `${region}`, rack: `${zone}`, host: ip };
}

it.each(recorded.scenarios)('is Swift’s ring builder, bit for bit: $name', (scenario) => {
  const { partPower, replicas, minPartHours, steps } = scenario;
  let ring: Ring | undefined;
  for (const { weights, overload, hours, seed, rows, changed, balance, dispersion } of steps) {
    const nodes = scenario.devices.flatMap((where, id) => {
      const [region, zone, ip = ''] = where.split(' ');
      const weight = weights[id];
      return typeof weight === 'number' ? [device(id, Number(region), Number(zone), ip, weight)] : [];
    });
    ring = rebalance(nodes, { partPower, replicas, minPartHours, overload, seed }, ring, hours);
    const { devices, rows: found } = ring.state;
    const digit = (place: number) => Number(devices[place]?.node.id).toString(36);
    expect(found.map((row) => Array.from(row, digit).join(''))).toEqual(rows);
    expect(ring.changedParts).toBe(changed);
    expect(ringBalance(ring)).toBeCloseTo(balance, 5);
    expect(ringDispersion(ring)).toBeCloseTo(dispersion, 5);
  }
});

describe('Swift’s rebalance', () => {
  const options: RingOptions = { partPower: 8, replicas: 3, minPartHours: 24, overload: 0, seed: 3 };
  const nodes = Array.from({ length: 12 }, (_, id) => device(id, 1, id % 4, `10.0.0.${id}`, 100));
  const more = [...nodes, device(12, 1, 0, '10.0.0.12', 100)];
  const differing = (a: Ring, b: Ring) =>
    Array.from({ length: a.state.parts }, (_, part) => {
      const [old, now] = [a, b].map(({ state }) => state.rows.map((row) => state.devices[row[part] ?? -1]?.node.id));
      return now?.filter((id) => old?.includes(id) === false).length ?? 0;
    });

  it('moves at most one replica of a partition, and none of one that moved less than minPartHours ago', () => {
    const first = rebalance(nodes, options);
    const tooSoon = rebalance(more, options, first, 23);
    expect(tooSoon.changedParts).toBe(0);
    const second = rebalance(more, options, tooSoon, 1);
    expect(second.changedParts).toBeGreaterThan(40);
    expect(Math.max(...differing(first, second))).toBe(1);
    expect(rebalance(more, options, second, 23).changedParts).toBeLessThan(second.changedParts);
  });

  it('moves the replicas of a device that is gone at once', () => {
    const first = rebalance(nodes, options);
    const second = rebalance(nodes.slice(1), options, first, 0);
    expect(second.changedParts).toBe(64);
    expect(second.state.rows.every((row) => row.every((place) => place >= 0))).toBe(true);
  });

  it('favours dispersion over weight, up to the overload', () => {
    // Two zones of one device each, one of two: 0.75 replicas for each device by weight, one for each zone if spread.
    const uneven = [device(0, 1, 0, 'a', 1), device(1, 2, 0, 'b', 1), device(2, 3, 0, 'c', 1), device(3, 3, 0, 'd', 1)];
    const farthest = (overload: number, shares: readonly number[]) => {
      const { devices } = rebalance(uneven, { ...options, overload }).state;
      return Math.max(...devices.map(({ parts }, place) => Math.abs(parts - (shares[place] ?? 0))));
    };
    expect(farthest(0, [192, 192, 192, 192])).toBe(0);
    // 10 % over 192 is 211.2.
    expect(farthest(0.1, [211.2, 211.2, 172.8, 172.8])).toBeLessThan(1);
    expect(farthest(1, [256, 256, 128, 128])).toBe(0);
  });
});
