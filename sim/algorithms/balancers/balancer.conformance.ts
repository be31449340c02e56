import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { algorithmSuite, demand, holds } from '../algorithm.conformance.ts';
import { completed, parseOptions } from '../algorithm.ts';
import type { AttemptOutcome, BalancerContext, CustomBalancer } from './balancer.ts';
import { seededStream } from './shared/seeded-stream.ts';
import { SteppedGateway, type TestBackendSpec } from './shared/test-gateway.ts';

/**
 * Optional properties for {@link balancerConformance} to test.
 *
 * @example `balancerConformance(mine, { share: { of: 'weight', within: 0.05 } })`
 */
export interface BalancerPromises {
  /** Options to run the suite with; undefined for the defaults. */
  readonly options?: unknown;
  /** Long-run share of the picks while all backends are idle and healthy, and the relative error that is allowed. */
  readonly share?: { readonly of: 'weight' | 'equal'; readonly within: number };
  /** In every period (the sum of whole weights, or the number of backends for equal shares) shares are exact. */
  readonly exact?: boolean;
  /** The balancer may pick the same backend every time, by design. */
  readonly starves?: boolean;
  /** A key goes to the same backend in whatever order a gateway lists them, so that all gateways agree. */
  readonly agrees?: boolean;
}

type Step =
  | { readonly kind: 'send'; readonly mask: number; readonly key: string }
  | { readonly kind: 'finish'; readonly which: number; readonly outcome: AttemptOutcome }
  | { readonly kind: 'update'; readonly members: readonly TestBackendSpec[] };

const weights = fc.oneof(fc.integer({ min: 1, max: 9 }), fc.double({ min: 0.01, max: 100, noNaN: true }));
const member = fc.record({ id: fc.integer({ min: 0, max: 11 }).map((n) => `data-${n}`), weight: weights });
const members = fc.uniqueArray(member, { minLength: 1, maxLength: 12, selector: ({ id }) => id });
const outcome = fc.constantFrom<AttemptOutcome>('ok', 'failed', 'timeout', 'cancelled');
const send = fc.record({ kind: fc.constant('send' as const), mask: fc.nat(4095), key: fc.string({ maxLength: 12 }) });
const finish = fc.record({ kind: fc.constant('finish' as const), which: fc.nat(), outcome });
const update = fc.record({ kind: fc.constant('update' as const), members });
const steady = fc.array(fc.oneof({ arbitrary: send, weight: 3 }, { arbitrary: finish, weight: 2 }), { maxLength: 80 });
const changing = fc.array(
  fc.oneof({ arbitrary: send, weight: 6 }, { arbitrary: finish, weight: 4 }, { arbitrary: update, weight: 1 }),
  { maxLength: 80 },
);

/**
 * Registers vitest tests of the balancer contract and of `promises`. Call it at the top level of a test file.
 *
 * @example `balancerConformance(mine)`
 */
export function balancerConformance<Options>(given: CustomBalancer<Options>, promises: BalancerPromises = {}): void {
  const definition = completed(given);
  const build = (seed = 1, world: Omit<BalancerContext, 'random'> = { nowMs: () => 0 }) => {
    const options = parseOptions('balancer', definition, promises.options);
    return definition.create({ random: seededStream(seed), ...world }, options);
  };
  const gatewayOf = (table: readonly TestBackendSpec[], seed?: number) =>
    new SteppedGateway((world) => build(seed, world), table);
  const runs = 40;

  algorithmSuite('balancer', definition, promises.options, () => {
    it('always picks an eligible backend, and is deterministic', async () => {
      await holds(
        fc.property(members, changing, fc.nat(), (first, steps, seed) => {
          const script = play(gatewayOf(first, seed), steps);
          expect(play(gatewayOf(first, seed), steps)).toEqual(script);
        }),
        runs,
        describeScript,
      );
    });

    it('is not affected by an update to the same table', async () => {
      await holds(
        fc.property(members, steady, (first, steps) => {
          const script = play(gatewayOf(first), steps);
          const disturbed = steps.flatMap<Step>((step) => [{ kind: 'update', members: first }, step]);
          expect(play(gatewayOf(first), disturbed)).toEqual(script);
        }),
        runs,
        describeScript,
      );
    });

    it('picks the only eligible backend, and survives an empty table', () => {
      const table = [
        { id: 'a', weight: 1 },
        { id: 'b', weight: 2 },
      ];
      const gateway = gatewayOf([]);
      gateway.update(table);
      expect([0, 1, 1, 0].map((place) => gateway.send([place], 'key').id)).toEqual(['a', 'b', 'b', 'a']);
      gateway.update([]);
      for (let i = 0; i < 4; i++) gateway.finish(i, 'failed');
      gateway.update(table);
      expect(gateway.send([1], 'key').id).toBe('b');
    });

    it('refuses an empty list', () => {
      const balancer = build();
      balancer.update([]);
      expect(() => balancer.pick([], { key: 'key', keyHash: 1 })).toThrow();
    });

    it.skipIf(promises.starves === true)('starves no backend, even after all have failed', async () => {
      const few = fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 8 });
      await holds(
        fc.property(few, fc.nat(), (each, seed) => {
          const table = each.map((weight, i) => ({ id: `data-${i}`, weight }));
          const gateway = gatewayOf(table, seed);
          const all = each.map((_, place) => place);
          for (let i = 0; i < 60; i++) {
            gateway.send(i % 2 === 0 ? all : [i % each.length], `key-${i}`);
            gateway.finish(0, 'failed');
          }
          const starved = new Set(all);
          // Real balancers shun a failed backend for seconds or minutes, so the requests come ever more slowly.
          for (let i = 0; i < 4_000 && starved.size > 0; i++) {
            starved.delete(gateway.send(all, `key-${i}`, i < 1_000 ? 1 : 200).index);
            gateway.finish(0, 'ok');
          }
          const found = () => `${[...starved].map((place) => `data-${place}`).join(', ')} got no request`;
          demand(starved.size === 0, 'each backend is picked again within 10 minutes', found);
        }),
        10,
        describeWeights,
      );
    });

    it.runIf(promises.agrees === true)('sends a key to the same backend whatever the order of the table', async () => {
      await holds(
        fc.property(members, fc.array(fc.string({ minLength: 1 }), { minLength: 20, maxLength: 20 }), (first, keys) => {
          const script = (table: readonly TestBackendSpec[]) => {
            const gateway = gatewayOf(table);
            return keys.map((key) => gateway.pick([...table.keys()], key).id);
          };
          expect(script([...first].reverse())).toEqual(script(first));
        }),
        runs,
        describeMembers,
      );
    });

    const { share } = promises;
    if (share !== undefined) {
      const table = [5, 3, 2, 1, 1].map((weight, i) => ({ id: `data-${i}`, weight }));
      const shareOf = (place: number) => (share.of === 'weight' ? (table[place]?.weight ?? 0) : 1);

      it(`gives ${share.of === 'weight' ? 'shares in proportion to weight' : 'equal shares'}`, () => {
        const all = table.map((_, place) => place);
        const counts = count(gatewayOf(table), 12_000, () => all);
        expectShares(counts, proportions(all, shareOf, table.length), 12_000, share.within);
      });

      it('keeps to these shares where each request has its own replicas', () => {
        const draws = seededStream(7);
        const expected = table.map(() => 0);
        const counts = count(gatewayOf(table), 12_000, () => {
          const skipped = draws.below(table.length);
          const places = table.map((_, place) => place).filter((place) => place !== skipped);
          proportions(places, shareOf, table.length).forEach((part, place) => {
            expected[place] = (expected[place] ?? 0) + part / 12_000;
          });
          return places;
        });
        expectShares(counts, expected, 12_000, share.of === 'equal' ? Math.max(share.within, 0.12) : share.within);
      });
    }

    if (promises.exact === true) {
      it('is exact over every period', async () => {
        const whole = fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 8 });
        await holds(
          fc.property(whole, fc.nat(40), (each, offset) => {
            const gateway = gatewayOf(each.map((weight, i) => ({ id: `data-${i}`, weight })));
            const turns = share?.of === 'equal' ? each.map(() => 1) : each;
            const all = each.map((_, place) => place);
            count(gateway, offset, () => all);
            const period = turns.reduce((sum, turn) => sum + turn, 0);
            for (let cycle = 0; cycle < 3; cycle++) expect(count(gateway, period, () => all)).toEqual(turns);
          }),
          runs,
          describeWeights,
        );
      });
    }
  });
}

/** Plays the steps and returns the ids that were picked. */
function play(gateway: SteppedGateway, steps: readonly Step[]): string[] {
  const script: string[] = [];
  for (const step of steps) {
    switch (step.kind) {
      case 'send': {
        const places = gateway.table.map((_, place) => place).filter((place) => (step.mask >> place) & 1);
        script.push(gateway.send(places.length === 0 ? [0] : places, step.key).id);
        break;
      }
      case 'finish':
        gateway.finish(step.which, step.outcome);
        break;
      case 'update':
        gateway.update(step.members);
    }
  }
  return script;
}

/** Sends requests one after the other, each answered before the next, and counts them by place. */
function count(gateway: SteppedGateway, requests: number, eligible: () => readonly number[]): number[] {
  const counts = gateway.table.map(() => 0);
  for (let i = 0; i < requests; i++) {
    const { index } = gateway.send(eligible(), `key-${i}`);
    counts[index] = (counts[index] ?? 0) + 1;
    gateway.finish(0, 'ok');
  }
  return counts;
}

function proportions(places: readonly number[], shareOf: (place: number) => number, size: number): number[] {
  const total = places.reduce((sum, place) => sum + shareOf(place), 0);
  const parts = new Array<number>(size).fill(0);
  for (const place of places) parts[place] = shareOf(place) / total;
  return parts;
}

function expectShares(counts: readonly number[], expected: readonly number[], total: number, within: number): void {
  counts.forEach((picks, place) => {
    const share = (expected[place] ?? 0) * total;
    expect(Math.abs(picks - share) / share, `backend ${place}: ${picks} picks, ${share} expected`).toBeLessThanOrEqual(
      within,
    );
  });
}

function describeMembers(table: readonly TestBackendSpec[]): string {
  return `Backends: ${table.map(({ id, weight }) => `${id} of weight ${weight}`).join(', ')}`;
}

function describeWeights(each: readonly number[]): string {
  return describeMembers(each.map((weight, i) => ({ id: `data-${i}`, weight })));
}

function describeScript(first: readonly TestBackendSpec[], steps: readonly Step[]): string {
  return [describeMembers(first), ...steps.map((step) => `  ${JSON.stringify(step)}`)].join('\n');
}
