import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { algorithmSuite, demand, holds } from '../algorithm.conformance.ts';
import { completed, parseOptions } from '../algorithm.ts';
import type { CustomPlacement, Disruption, Placement, PlacementNode, PlacementTable } from './placement.ts';
import { createPlacement } from './registry.ts';
import { arrivals, distinctDomains, heldBy, owners, strayMove } from './shared/replica-sets.ts';

/**
 * Optional properties for {@link placementConformance} to test.
 *
 * @example `placementConformance(mine, { weights: 'equal', shareWithin: 0.2 })`
 */
export interface PlacementPromises {
  /** Options to run the suite with; undefined for the defaults. */
  readonly options?: unknown;
  /** Whether nodes may differ in weight, the default, or such nodes are refused. */
  readonly weights?: 'any' | 'equal';
  /** Largest relative error of a node's share over 8,192 partitions; undefined where shares are not promised. */
  readonly shareWithin?: number;
}

const partitions = 128;
const NO_STRAY_MOVES = 'replicas move only to or from the node that changed, unless `disruption` allows more';
const degrees = ['zone', 'rack', 'host'] as const;

const topology = fc.record({
  zone: fc.nat(3).map((n) => `zone-${n}`),
  rack: fc.nat(2).map((n) => `rack-${n}`),
  host: fc.nat(2).map((n) => `host-${n}`),
});
const weight = fc.oneof(fc.integer({ min: 1, max: 9 }), fc.double({ min: 0.1, max: 20, noNaN: true }));
const node = fc
  .tuple(fc.nat(19), weight, topology)
  .map(([n, nodeWeight, place]): PlacementNode => ({ id: `data-${n}`, weight: nodeWeight, ...place }));
const anyNodes = fc.uniqueArray(node, { minLength: 1, maxLength: 16, selector: ({ id }) => id });
const nodesOfOneWeight = anyNodes.map((nodes) => nodes.map((each) => ({ ...each, weight: 1 })));

/**
 * Registers vitest tests of the placement contract and of `promises`. Call it at the top level of a test file.
 *
 * @example `placementConformance(mine)`
 */
export function placementConformance<Options>(given: CustomPlacement<Options>, promises: PlacementPromises = {}): void {
  const definition = completed(given);
  const build = (nodes: readonly PlacementNode[], before?: PlacementTable): Placement =>
    createPlacement(definition, promises.options, nodes, before);
  const nodeSets = promises.weights === 'equal' ? nodesOfOneWeight : anyNodes;
  const runs = 30;

  algorithmSuite('placement', definition, promises.options, () => {
    it('refuses a count that the nodes cannot serve', () => {
      const placement = build(cluster(3, 1));
      for (const count of [0, -1, 4, 1.5, Number.NaN]) {
        const rule = `Rule: on 3 nodes, replicas(0, ${count}) throws a RangeError with 'count: found ${count}'`;
        expect(() => placement.replicas(0, count), rule).toThrow(RangeError);
        expect(() => placement.replicas(0, count), rule).toThrow(`count: found ${count}`);
      }
      expect(placement.replicas(0, 3).nodes).toHaveLength(3);
    });

    it('returns the requested number of nodes, maximally spread, and reports degraded spread', async () => {
      const setsDomains = definition.setsDomains?.(parseOptions('placement', definition, promises.options)) === true;
      await holds(
        fc.property(nodeSets, fc.nat(15), (nodes, wish) => {
          const count = 1 + (wish % nodes.length);
          const possible = distinctDomains(nodes).map((domains) => Math.min(count, domains));
          const degraded = degrees.findLast((_, level) => (possible[level] ?? 0) < count);
          const placement = build(nodes);
          for (let partition = 0; partition < 16; partition++) {
            const set = placement.replicas(partition, count);
            const owners = set.nodes.flatMap((id) => nodes.find((each) => each.id === id) ?? []);
            const found = () => `partition ${partition} is on ${set.nodes.join(', ')}, with degraded: ${set.degraded}`;
            const reached = distinctDomains(owners);
            demand(set.nodes.length === count && reached[3] === count, `return ${count} distinct nodes`, found);
            if (setsDomains) continue;
            for (const [level, domain] of degrees.entries())
              demand(
                reached[level] === possible[level],
                `spread the replicas over ${possible[level]} ${domain}s, unless \`setsDomains\` gives true`,
                found,
              );
            demand(set.degraded === degraded, `degraded names the narrowest shared domain, here ${degraded}`, found);
          }
        }),
        runs,
        describeNodes,
      );
    });

    it('is a function of the set of nodes: neither their order nor earlier lookups matter', async () => {
      await holds(
        fc.property(nodeSets, fc.integer({ min: 1, max: 15 }), (nodes, shift) => {
          const count = Math.min(3, nodes.length);
          const turned = nodes.map((_, i) => nodes[(i + shift) % nodes.length]).filter((each) => each !== undefined);
          const other = build(turned.reverse());
          const backwards = Array.from({ length: 32 }, (_, i) => other.replicas(31 - i, count));
          for (const [partition, set] of owners(build(nodes), 32, count).entries()) {
            const [once, again] = [set, backwards[31 - partition]].map((each) => JSON.stringify(each));
            const found = () => `partition ${partition} has ${once}, then ${again}`;
            demand(once === again, 'the same nodes give the same owners', found);
          }
        }),
        runs,
        describeNodes,
      );
    });

    it('leaves its input alone', () => {
      const nodes = Object.freeze(cluster(9, 3).map((each) => Object.freeze(each)));
      expect(() => owners(build(nodes), partitions, 3)).not.toThrow();
    });

    it('moves no more than it promises when a node joins or leaves', async () => {
      let held = 0;
      let moved = 0;
      const follow = (before: Placement, nodes: readonly PlacementNode[], anew: Placement) =>
        before.table === undefined ? anew : build(nodes, before.table());
      await holds(
        fc.property(fc.integer({ min: 4, max: 24 }), fc.integer({ min: 1, max: 3 }), fc.nat(), (size, count, which) => {
          const all = cluster(size, 4);
          const one = `data-${which % size}`;
          const rest = all.filter(({ id }) => id !== one);
          const without = build(rest);
          const full = build(all);
          for (const [before, after] of [
            [without, follow(without, all, full)],
            [full, follow(full, rest, without)],
          ] as const) {
            const old = owners(before, partitions, count);
            const now = owners(after, partitions, count);
            const ofOne = heldBy(old, one) + heldBy(now, one);
            const found = () => `when ${one} ${before === full ? 'leaves' : 'joins'}, ${strayMove(old, now, one)}`;
            if (definition.disruption === undefined) demand(arrivals(old, now) <= ofOne, NO_STRAY_MOVES, found);
            held += ofOne;
            moved += arrivals(old, now);
          }
        }),
        runs,
        (size) => describeNodes(cluster(size, 4)),
      );
      demandFewMoves(moved, held, 'disruption', definition.disruption);
    });

    it.runIf(promises.weights !== 'equal')(
      'moves no more than it promises when a node changes its weight',
      async () => {
        const promised = definition.weightDisruption ?? definition.disruption;
        let gained = 0;
        let moved = 0;
        await holds(
          fc.property(fc.integer({ min: 8, max: 24 }), fc.nat(), fc.constantFrom(0.25, 3), (size, which, weight) => {
            const equal = cluster(size, 4);
            const one = `data-${which % size}`;
            const before = build(equal);
            const after = build(
              equal.map((each) => (each.id === one ? { ...each, weight } : each)),
              before.table?.(),
            );
            const [old, now] = [before, after].map((each) => owners(each, partitions, 3));
            if (old === undefined || now === undefined) return;
            const more = Math.abs(heldBy(now, one) - heldBy(old, one));
            const found = () => `when ${one} gets the weight ${weight}, ${strayMove(old, now, one)}`;
            if (promised === undefined) demand(arrivals(old, now) === more, NO_STRAY_MOVES, found);
            gained += more;
            moved += arrivals(old, now);
          }),
          runs,
          (size) => describeNodes(cluster(size, 4)),
        );
        demandFewMoves(moved, gained, 'weightDisruption', promised);
      },
    );

    const { shareWithin } = promises;
    it.runIf(shareWithin !== undefined)('gives shares in proportion to weight', () => {
      const weights = promises.weights === 'equal' ? [] : [1, 2, 3, 4];
      const nodes = cluster(24, 6).map((each, i) => ({ ...each, weight: weights[Math.floor(i / 6)] ?? 1 }));
      const total = nodes.reduce((sum, each) => sum + each.weight, 0);
      for (const count of [1, 3]) {
        const counts = new Map(nodes.map(({ id }) => [id, 0]));
        for (const set of owners(build(nodes), 8192, count)) {
          for (const id of set.nodes) counts.set(id, (counts.get(id) ?? 0) + 1);
        }
        for (const each of nodes) {
          const expected = (8192 * count * each.weight) / total;
          const error = Math.abs((counts.get(each.id) ?? 0) - expected) / expected;
          expect(error, `${each.id} of weight ${each.weight}, ${count} replicas`).toBeLessThan(shareWithin ?? 0);
        }
      }
    });

    it.runIf(promises.weights === 'equal')('refuses nodes of different weights, which it cannot honour', () => {
      const nodes = cluster(3, 3).map((each, i) => ({ ...each, weight: 1 + (i >> 1) }));
      expect(() => build(nodes)).toThrow(`placement "${definition.name}": node data-2: weight: found 2, accepted: 1`);
    });

    it('refuses invalid nodes', () => {
      const two = cluster(2, 1);
      const heavy = (value: number) => two.map((each) => ({ ...each, weight: value }));
      const create = (nodes: readonly PlacementNode[]) => () => createPlacement(definition, promises.options, nodes);
      expect(create([])).toThrow(`placement "${definition.name}": nodes: found 0, accepted: at least one`);
      expect(create([...two, ...two])).toThrow('nodes: id: found "data-0", accepted: each id once');
      for (const value of [0, -1, Number.NaN, Number.POSITIVE_INFINITY]) {
        expect(create(heavy(value))).toThrow(`node data-0: weight: found ${value}, accepted: a finite number above 0`);
      }
    });
  });
}

/** A placement that ignores weights moves nothing when they change, and so keeps any promise about moves. */
function demandFewMoves(moved: number, least: number, field: keyof Disruption, promised = 1): void {
  demand(
    moved === 0 || moved / least <= promised,
    `at most ${promised} times the fewest possible replicas move; declare more as \`${field}\` of the placement`,
    () => `${moved} moved where ${least} would do`,
  );
}

/** Nodes of weight 1 over zones in turn, each on a host and in a rack of its own. */
function cluster(size: number, zones: number): PlacementNode[] {
  return Array.from({ length: size }, (_, i) => ({
    id: `data-${i}`,
    weight: 1,
    zone: `zone-${i % zones}`,
    rack: `rack-${i}`,
    host: `host-${i}`,
  }));
}

function describeNodes(nodes: readonly PlacementNode[]): string {
  const lines = nodes.map(({ id, zone, rack, host, weight }) => `  ${id}: ${zone}, ${rack}, ${host}, weight ${weight}`);
  return ['Nodes:', ...lines].join('\n');
}
