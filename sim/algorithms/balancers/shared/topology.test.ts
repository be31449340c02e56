import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Backend, GatewaySeat } from '../balancer.ts';
import { apertureArcs } from '../deterministic-aperture.ts';
import { subsetOf } from '../deterministic-subset.ts';
import { createBalancer } from '../registry.ts';
import { seededStream } from './seeded-stream.ts';
import { zoneShares } from './zone-shares.ts';

const request = { key: 'key', keyHash: 1 };
const tableOf = (zones: readonly string[]): Backend[] =>
  zones.map((zone, index) => ({ id: `data-${index}`, index, zone, weight: 1, inFlight: 0 }));
const repeated = (counts: Readonly<Record<string, number>>) =>
  Object.entries(counts).flatMap(([zone, count]) => Array.from({ length: count }, () => zone));

function build(name: string, options: unknown, table: readonly Backend[], seat?: GatewaySeat) {
  const context = { random: seededStream(1), nowMs: () => 0, ...(seat === undefined ? {} : { seat }) };
  const balancer = createBalancer(name, options, context);
  balancer.update(table);
  return balancer;
}

describe('zone shares', () => {
  // The example that Envoy's source explains: gateways 40, 40, 20 %, backends 25, 50, 25 %.
  const zones = ['a', 'b', 'c'];
  const gateways = repeated({ a: 4, b: 4, c: 2 });

  it('keep local what the zone can take, and compute the residual capacity of the others', () => {
    expect(zoneShares(zones, [2, 4, 2], gateways, 'a', 6)).toEqual({ local: 6250, residual: [0, 1000, 500] });
    expect(zoneShares(zones, [2, 4, 2], gateways, 'b', 6).local).toBe(10_000);
    expect(zoneShares(zones, [2, 4, 2], gateways, 'c', 6).local).toBe(10_000);
  });

  const FEW_NODES = 'there are 5 data nodes, and zone routing needs 6 (set its option minClusterSize to 1)';
  const ONE_ZONE = 'all gateways are in one zone (raise cluster.gateways.count to have one in each)';

  it.each([
    [FEW_NODES, { a: 3, b: 2 }, ['a', 'b']],
    [ONE_ZONE, { a: 4, b: 4, c: 3 }, ['a']],
    [`${ONE_ZONE}; ${FEW_NODES}`, { a: 3, b: 2 }, ['a']],
    ['all data nodes are in one zone (list several in cluster.zones)', { a: 9 }, ['a', 'b']],
    [undefined, { a: 4, b: 4 }, ['a', 'b']],
  ])('explain why they are ignored: %s', (why, counts, gatewayZones) => {
    const seat = { zone: 'a', position: 0, zones: gatewayZones };
    expect(build('zone-aware', {}, tableOf(repeated(counts)), seat).offBecause).toBe(why);
  });

  it('are ignored in small or single-zone clusters, and by a gateway in an unknown zone', () => {
    expect(zoneShares(zones, [2, 2, 1], gateways, 'a', 6).local).toBeUndefined();
    expect(zoneShares(['a'], [9], gateways, 'a', 6).local).toBeUndefined();
    expect(zoneShares(zones, [3, 3, 3], ['a', 'a'], 'a', 6).local).toBeUndefined();
    expect(zoneShares(zones, [3, 3, 3], gateways, 'd', 6).local).toBeUndefined();
  });

  it('send every zone its share of the load, to within rounding, wherever gateways and backends are', async () => {
    const counts = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 2, maxLength: 5 });
    await fc.assert(
      fc.property(counts, fc.array(fc.nat(9), { minLength: 5, maxLength: 5 }), (backends, peers) => {
        const names = backends.map((_, i) => `zone-${i}`);
        const all = names.flatMap((name, i) => Array.from({ length: peers[i] ?? 0 }, () => name));
        const total = backends.reduce((sum, count) => sum + count, 0);
        if (new Set(all).size < 2) return;
        const load = names.map(() => 0);
        for (const own of all) {
          const { local = 0, residual } = zoneShares(names, backends, all, own, 1);
          const room = residual.reduce((sum, each) => sum + each, 0);
          names.forEach((name, i) => {
            const spilled = room === 0 ? 0 : ((10_000 - local) * (residual[i] ?? 0)) / room;
            load[i] = (load[i] ?? 0) + ((name === own ? local : 0) + spilled) / (10_000 * all.length);
          });
        }
        load.forEach((share, i) => {
          expect(Math.abs(share - (backends[i] ?? 0) / total)).toBeLessThan(0.002);
        });
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});

describe('zone-aware', () => {
  const table = tableOf(['a', 'a', 'b', 'b', 'b', 'b', 'c', 'c']);
  const seat = { zone: 'a', position: 0, zones: repeated({ a: 4, b: 4, c: 2 }) };

  it('spills over in proportion to the room', () => {
    const balancer = build('zone-aware', {}, table, seat);
    const counts: Record<string, number> = { a: 0, b: 0, c: 0 };
    for (let i = 0; i < 8000; i++) {
      const { zone } = balancer.pick(table, request);
      counts[zone] = (counts[zone] ?? 0) + 1;
    }
    // 62.5, 25 and 12.5 %, within four standard deviations.
    expect(Math.abs((counts['a'] ?? 0) - 5000)).toBeLessThan(180);
    expect(Math.abs((counts['b'] ?? 0) - 2000)).toBeLessThan(160);
    expect(Math.abs((counts['c'] ?? 0) - 1000)).toBeLessThan(120);
  });

  it('goes where an eligible backend is', () => {
    const balancer = build('zone-aware', {}, table, seat);
    const far = table.filter(({ zone }) => zone === 'c');
    for (let i = 0; i < 50; i++) expect(balancer.pick(far, request).zone).toBe('c');
  });

  it('names the balancers that it can have inside', () => {
    expect(() => build('zone-aware', { within: 'zone-aware' }, table)).toThrow(
      /options.within: found "zone-aware", accepted: random, .*round-robin/,
    );
    expect(() => build('zone-aware', { within: 'random', withinOptions: { weigted: true } }, table)).toThrow('weigted');
  });
});

describe('deterministic subset', () => {
  it('deals the orders that the book prints', () => {
    const round = (number: number) => [0, 1, 2, 3].flatMap((id) => [...subsetOf(12, 4 * number + id, 3)]);
    expect(round(0)).toEqual([0, 6, 3, 5, 1, 7, 11, 9, 2, 4, 8, 10]);
    expect(round(1)).toEqual([8, 11, 4, 0, 5, 6, 10, 3, 2, 7, 9, 1]);
  });

  // Figure 20-5: 300 clients with 10 of 300 backends each; every backend gets exactly 10.
  it('gives all backends as many clients', () => {
    const counts = new Array<number>(300).fill(0);
    for (let client = 0; client < 300; client++) {
      for (const place of subsetOf(300, client, 10)) counts[place] = (counts[place] ?? 0) + 1;
    }
    expect(new Set(counts)).toEqual(new Set([10]));
  });

  it('stays within the subset while it can', () => {
    const table = tableOf(Array.from({ length: 30 }, () => 'a'));
    const balancer = build('deterministic-subset', { subsetSize: 10 }, table, {
      zone: 'a',
      position: 1,
      zones: ['a', 'a', 'a'],
    });
    const used = new Set(Array.from({ length: 200 }, () => balancer.pick(table, request)));
    expect(used.size).toBe(10);
    const outside = table.filter((backend) => !used.has(backend)).slice(0, 3);
    const inside = [...used][0];
    expect(outside).toContain(balancer.pick(outside, request));
    expect(balancer.pick(inside === undefined ? [] : [...outside, inside], request)).toBe(inside);
  });
});

// 12 data nodes, as many as scenarios mostly have: by default neither leaves any out.
it.each([
  ['deterministic-subset', {}, 2, 'there are 12 data nodes, and a subset has room for 20'],
  ['deterministic-subset', { subsetSize: 11 }, 2, undefined],
  ['deterministic-aperture', {}, 2, 'there are 12 data nodes, and an aperture covers at least 12'],
  ['deterministic-aperture', { minAperture: 4 }, 1, 'there is one gateway, which has to reach all data nodes'],
  [
    'deterministic-aperture',
    { minAperture: 7 },
    2,
    '2 gateways are too few to divide 12 data nodes into apertures of at least 7',
  ],
  ['deterministic-aperture', { minAperture: 6 }, 2, undefined],
])('%s with %j and %i gateways says why it leaves no data node out', (name, options, gateways, why) => {
  const seat = { zone: 'a', position: 0, zones: Array.from({ length: gateways }, () => 'a') };
  const table = tableOf(Array.from({ length: 12 }, () => 'a'));
  const balancer = build(name, options, table, seat);
  expect(balancer.offBecause).toBe(why);
  const used = new Set(Array.from({ length: 2_000 }, () => balancer.pick(table, request)));
  expect(used.size === 12).toBe(why !== undefined);
});

describe('deterministic aperture', () => {
  // WeightedApertureTest, "adjustWeights creates reasonable subsets" and "can wrap around": its weights, normalised.
  const fifteen = [
    0.0986300904076233, 0.0387183897820382, 0.035093702837104696, 0.08712447735409877, 0.03133675532132662,
    0.06628162428081825, 0.012878378706966257, 0.017684943643967176, 0.048910812321821505, 0.13482282538906853,
    0.09806213735460213, 2.722658693108315e-4, 0.07230959587464579, 0.14188587715773285, 0.11598812369887528,
  ];
  const ten = [
    0.1681633019, 0.137550061, 0.01381497297, 0.1529585545, 0.1111692138, 0.1744473066, 0.02860589621, 0.1873358498,
    0.01260073564, 0.01335410775,
  ];
  it.each([
    { weights: fifteen, gateway: 1, gateways: 5, from: 3, to: 14, width: 0.8 },
    { weights: fifteen, gateway: 0, gateways: 5, from: 0, to: 13, width: 0.8 },
    { weights: ten, gateway: 1, gateways: 4, from: 0, to: 9, width: 1 },
  ])('of gateway $gateway of $gateways has the backends that Finagle’s has', (test) => {
    const arcs = apertureArcs(test.weights, test.gateway, test.gateways, 12);
    const inside = [...arcs.keys()].filter((place) => arcs[place] !== 0);
    expect([inside[0], inside.at(-1), inside.length]).toEqual([test.from, test.to, test.to - test.from + 1]);
    expect(arcs.reduce((sum, arc) => sum + arc, 0)).toBeCloseTo(test.width, 6);
  });

  it('covers all backends as often as their weights call for, and is as wide as it must be', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 60 }),
        fc.integer({ min: 1, max: 40 }),
        fc.integer({ min: 1, max: 20 }),
        (weights, gateways, least) => {
          const covered = new Float64Array(weights.length);
          for (let gateway = 0; gateway < gateways; gateway++) {
            const arcs = apertureArcs(weights, gateway, gateways, least);
            arcs.forEach((arc, place) => {
              covered[place] = (covered[place] ?? 0) + arc / (weights[place] ?? 1);
            });
            const width = arcs.reduce((sum, arc) => sum + arc, 0);
            expect(width * weights.length).toBeGreaterThan(Math.min(least, weights.length) - 1e-3);
          }
          for (const times of covered) expect(times).toBeCloseTo(covered[0] ?? 0, 6);
        },
      ),
      { seed: 1, numRuns: 100 },
    );
  });

  it('loads all backends equally over all gateways, those at the edges of an aperture too', () => {
    const gateways = 5;
    const table = tableOf(Array.from({ length: 12 }, () => 'a')).map((backend) => ({ ...backend, inFlight: 0 }));
    for (let position = 0; position < gateways; position++) {
      const seat = { zone: 'a', position, zones: Array.from({ length: gateways }, () => 'a') };
      const balancer = build('deterministic-aperture', { minAperture: 4 }, table, seat);
      const own = table.map((backend) => ({ ...backend, inFlight: 0 }));
      balancer.update(own);
      for (let i = 0; i < 2400; i++) {
        const { index } = balancer.pick(own, request);
        for (const each of [own[index], table[index]]) if (each !== undefined) each.inFlight++;
      }
    }
    for (const { inFlight } of table) expect(Math.abs(inFlight - 1000)).toBeLessThan(100);
  });
});
