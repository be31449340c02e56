import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { AlgorithmInfo } from '../../algorithms/algorithm.ts';
import { completed } from '../../algorithms/algorithm.ts';
import type { Backend, Balancer, CustomBalancer } from '../../algorithms/balancers/balancer.ts';
import { seededStream } from '../../algorithms/balancers/shared/seeded-stream.ts';
import type { CustomPlacement, Placement, PlacementNode } from '../../algorithms/placements/placement.ts';
import type {
  CustomRebalancer,
  PlannedMove,
  Rebalancer,
  RebalanceView,
} from '../../algorithms/rebalancers/rebalancer.ts';
import { createWatchdogState, publishWatchdogStateTo, readWatchdogState } from './call-guard.ts';
import { allowNondeterminism, forbidNondeterminism } from './forbidden.ts';
import { guardedBalancer } from './guarded-balancer.ts';
import { guardedPlacement } from './guarded-placement.ts';
import { guardedRebalancer } from './guarded-rebalancer.ts';
import { PluginError } from './plugin-error.ts';

const about: AlgorithmInfo = { name: 'mine', summary: 'x', source: 'x', complexity: 'x', weakness: 'x' };
const request = { key: 'key', keyHash: 1 };

beforeAll(forbidNondeterminism);
afterAll(allowNondeterminism);

function failureOf(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    expect(error).toBeInstanceOf(PluginError);
    return error instanceof Error ? error.message : '';
  }
  throw new Error('nothing was thrown');
}

describe('a guarded balancer', () => {
  interface Entry {
    id: string;
    index: number;
    zone: string;
    weight: number;
    inFlight: number;
  }
  const table = (): Entry[] => ['a', 'b'].map((id, index) => ({ id, index, zone: 'z', weight: 1, inFlight: 0 }));

  function guarded(pick: (eligible: Entry[]) => Backend | undefined, extra: Partial<Balancer> = {}): Balancer {
    const definition = guardedBalancer(
      completed<CustomBalancer>({
        ...about,
        create: () => ({ update() {}, pick: pick as unknown as Balancer['pick'], onDone() {}, ...extra }),
      }),
    );
    return definition.create({ random: seededStream(1), nowMs: () => 0 }, {});
  }

  it.each<[string, (eligible: Entry[]) => Backend | undefined, string]>([
    ['throws', () => JSON.parse('{'), 'balancer "mine": pick threw: '],
    [
      'picks an unknown backend',
      () => table()[0],
      'balancer "mine": pick chose a, which is not eligible; accepted: one of a, b',
    ],
    ['picks nobody', () => undefined, 'balancer "mine": pick chose undefined, which is not eligible'],
    ['turns the list round', (eligible) => eligible.reverse()[0], 'balancer "mine": pick changed the list of eligible'],
    ['shortens the list', (eligible) => eligible.pop(), 'balancer "mine": pick changed the list of eligible backends'],
    [
      'writes to a backend',
      (eligible) => Object.assign(eligible[1] ?? {}, { inFlight: 7 }) as Entry,
      'pick changed the backend b',
    ],
    ['draws real lots', (eligible) => eligible[crypto.getRandomValues(new Uint8Array(1)).length], 'used crypto.get'],
    ['sets a timer', (eligible) => eligible[setTimeout(() => {}) ? 0 : 1], 'balancer "mine": pick used setTimeout'],
    ['ends the process', () => process.exit(), 'balancer "mine": pick used process.exit'],
    ['reads the timer', (eligible) => eligible[Number(process.hrtime.bigint() % 2n)], 'pick used process.hrtime'],
  ])('that %s is reported', (_what, pick, message) => {
    expect(failureOf(() => guarded(pick).pick(table(), request))).toContain(message);
  });

  it('that catches the error is still reported', () => {
    const sly = guarded((eligible) => {
      try {
        return eligible[Number(process.hrtime.bigint() % 2n)];
      } catch {
        return eligible[0];
      }
    });
    expect(failureOf(() => sly.pick(table(), request))).toContain('pick used process.hrtime');
  });

  it('behaves as it does unguarded, and other code may use the clock', () => {
    const backends = table();
    expect(guarded((eligible) => eligible[1]).pick(backends, request)).toBe(backends[1]);
    expect(Math.random()).toBeLessThan(1);
    expect(new Date(0).getTime()).toBe(0);
    expect(Date.now()).toBeGreaterThan(0);
    expect(new Date()).toBeInstanceOf(Date);
  });

  it('reports failures of the other calls, and gets load feedback only with onFeedback', () => {
    const fails = () => {
      throw new Error('no');
    };
    const failing = guarded((eligible) => eligible[0], { update: fails, onDone: fails, onFeedback: fails });
    expect(failureOf(() => failing.update(table()))).toBe('balancer "mine": update threw: no');
    const [first] = table();
    if (first === undefined) throw new Error('no table');
    expect(failureOf(() => failing.onDone(first, 'ok', 1))).toBe('balancer "mine": onDone threw: no');
    expect(failureOf(() => failing.onFeedback?.(first, { kind: 'probe', inFlight: 1, latencyMs: 1 }))).toContain('no');
    expect(guarded((eligible) => eligible[0]).onFeedback).toBeUndefined();
  });

  it('may schedule load probes between requests', () => {
    const refreshed = (refresh: Partial<Balancer>) => guarded((eligible) => eligible[0], refresh).refresh?.(table());
    expect(refreshed({ refresh: () => 5 })).toBe(5);
    expect(refreshed({})).toBe(Number.POSITIVE_INFINITY);
    expect(failureOf(() => refreshed({ refresh: () => 0 }))).toContain('refresh returned 0; accepted: ms until');
  });

  it('publishes the running call', () => {
    const watchdogState = createWatchdogState();
    publishWatchdogStateTo(watchdogState);
    let seen: unknown;
    guarded((eligible) => {
      seen = readWatchdogState(watchdogState).running;
      return eligible[0];
    }).pick(table(), request);
    expect(seen).toBe('pick');
    expect(readWatchdogState(watchdogState).running).toBeUndefined();
  });
});

describe('a guarded placement', () => {
  const nodes = ['a', 'b', 'c'].map((id): PlacementNode => ({ id, weight: 1, zone: id, rack: id, host: id }));
  const guarded = (replicas: Placement['replicas'], build: (nodes: readonly PlacementNode[]) => void = () => {}) =>
    guardedPlacement(
      completed<CustomPlacement>({
        ...about,
        create: (given: readonly PlacementNode[]) => {
          build(given);
          return { replicas };
        },
      }),
    ).create(nodes, {});

  it.each<[readonly string[], string]>([
    [['a', 'a'], 'placement "mine": replicas named a, a for partition 5; accepted: 2 distinct nodes'],
    [['a'], 'replicas named a for partition 5; accepted: 2 distinct nodes'],
    [[], 'replicas named no node'],
    [['a', 'x'], 'placement "mine": replicas named x, which it was not given'],
  ])('that names %j is reported', (named, message) => {
    expect(failureOf(() => guarded(() => ({ nodes: named })).replicas(5, 2))).toContain(message);
  });

  it('can’t change the nodes', () => {
    const write = (given: readonly PlacementNode[]) => Object.assign(given[0] ?? {}, { weight: 9 });
    expect(failureOf(() => guarded(() => ({ nodes: [] }), write))).toContain('create threw: the nodes were changed');
    const sort = (given: readonly PlacementNode[]) => Array.prototype.reverse.call(given);
    expect(failureOf(() => guarded(() => ({ nodes: [] }), sort))).toContain('create threw: the nodes were changed');
    expect(guarded(() => ({ nodes: ['c', 'a'] })).replicas(0, 2).nodes).toEqual(['c', 'a']);
  });
});

describe('a guarded stateful placement', () => {
  const nodes = ['a', 'b'].map((id): PlacementNode => ({ id, weight: 1, zone: id, rack: id, host: id }));
  const guarded = (rows: readonly (readonly number[])[]) =>
    guardedPlacement(
      completed<CustomPlacement>({
        ...about,
        create: (given, _options, before) => ({
          replicas: () => ({ nodes: [given[before?.rows.length ?? 0]?.id ?? ''] }),
          table: () => ({ nodes: given.map(({ id }) => id), rows }),
        }),
      }),
    );

  it('is given its table', () => {
    const table = guarded([[1]])
      .create(nodes, {})
      .table?.();
    expect(table).toEqual({ nodes: ['a', 'b'], rows: [[1]] });
    expect(
      guarded([[1]])
        .create(nodes, {}, table)
        .replicas(0, 1).nodes,
    ).toEqual(['b']);
  });

  it.each([[[[0.5]]], [[Int32Array.of(1)]]])('must return a serializable table, not %j', (rows) => {
    const reported = failureOf(() =>
      guarded(rows as unknown as number[][])
        .create(nodes, {})
        .table?.(),
    );
    expect(reported).toContain('placement "mine": table did not return nodes and rows');
  });
});

describe('a guarded rebalancer', () => {
  const node = { zone: 'z', rack: 'r', weight: 1, membership: 'active' as const, usedBytes: 0, capacityBytes: 1 };
  const view = (): RebalanceView => ({
    nowMs: 0,
    replication: 1,
    nodes: ['a', 'b', 'c'].map((id) => ({ ...node, id, host: id, accepts: id !== 'c' })),
    partitions: [{ number: 0, replicas: ['a'], joining: [], target: ['b'], bytes: 1, movedMs: 0 }],
  });
  const guarded = (plan: Rebalancer['plan'], serve?: Rebalancer['serve']) => {
    const custom: CustomRebalancer = { ...about, create: () => ({ plan, ...(serve && { serve }) }) };
    return guardedRebalancer(completed(custom)).create(undefined, {});
  };
  const move = (partition: number, from: string, to: string): PlannedMove => ({
    partition,
    from,
    to,
    cause: 'load',
    why: '',
  });

  it('may say why nothing moves, in words', () => {
    const saying = (reported: unknown) => {
      const custom = { ...about, create: () => ({ plan: () => [], whyNone: () => reported }) };
      return guardedRebalancer(completed(custom as CustomRebalancer))
        .create(undefined, {})
        .whyNone?.(view());
    };
    const words = { rule: 'it is Sunday', nodes: [{ node: 'a', why: 'it rests' }] };
    expect(saying(words)).toEqual(words);
    expect(saying(undefined)).toBeUndefined();
    expect(failureOf(() => saying('it is Sunday'))).toMatch(
      /whyNone returned something else; accepted: \{ rule, nodes/,
    );
    expect(failureOf(() => saying({ rule: 'x', nodes: [{ node: 'a' }] }))).toMatch(/accepted/);
  });

  it('may pick the reader among the nodes that hold a copy', () => {
    const change = (node: string) => ({ kind: 'prefer' as const, partition: 0, node, why: '' });
    const serving = (node: string) =>
      guarded(
        () => [],
        () => [change(node)],
      ).serve?.(view());
    expect(serving('a')).toEqual([change('a')]);
    expect(failureOf(() => serving('b'))).toContain('serve found prefer b for partition 0; accepted: prefer one of');
    // The guard must not add `serve`, or no custom rebalancer could run under an erasure code.
    expect(guarded(() => []).serve).toBeUndefined();
  });

  it.each<[PlannedMove, string]>([
    [move(7, 'a', 'b'), 'there is no such partition'],
    [move(0, 'b', 'a'), 'b holds no replica of it'],
    [move(0, 'a', 'a'), 'a already holds a replica of it'],
    [move(0, 'a', 'x'), 'there is no node x'],
    [move(0, 'a', 'c'), 'c accepts no replicas now'],
    [{ ...move(0, 'a', 'b'), cause: 'fun' as 'load' }, 'found the cause fun; accepted: repair, join'],
    [{ ...move(0, 'a', 'b'), why: undefined as unknown as string }, 'found undefined as why; accepted: a string'],
    [null as unknown as PlannedMove, 'returned a list with something else in it; accepted: a list of moves'],
  ])('that plans %j is reported', (planned, message) => {
    expect(failureOf(() => guarded(() => [planned]).plan(view()))).toContain(message);
  });

  it('may not change the view', () => {
    const changing = guarded(({ partitions }) => {
      Object.assign(partitions[0] ?? {}, { bytes: 9 });
      return [];
    });
    expect(failureOf(() => changing.plan(view()))).toContain('plan changed the view');
    expect(guarded(() => [move(0, 'a', 'b')]).plan(view())).toHaveLength(1);
  });
});

describe('a plugin that does not match its type', () => {
  const created = (value: unknown) => {
    const custom = { ...about, create: () => value } as CustomRebalancer;
    return () => guardedRebalancer(completed(custom)).create(undefined, {});
  };

  it.each([
    [{}, 'create returned an object without plan; accepted: an object with plan'],
    [undefined, 'create returned undefined; accepted: an object with plan'],
    [null, 'create returned null; accepted: an object with plan'],
  ])('is reported when it is built: %j', (value, message) => {
    expect(failureOf(created(value))).toContain(message);
  });

  it('is reported when it answers', () => {
    const view = { partitions: [], nodes: [] } as unknown as RebalanceView;
    expect(failureOf(() => created({ plan: () => undefined })().plan(view))).toContain('plan returned undefined');
    const custom = { ...about, create: () => ({ replicas: () => ['a'] }) } as unknown as CustomPlacement;
    const nodes = [{ id: 'a', weight: 1, zone: 'z', rack: 'r', host: 'h' }];
    const placement = guardedPlacement(completed(custom)).create(nodes, {});
    expect(failureOf(() => placement.replicas(0, 1))).toContain('replicas returned no list of nodes');
  });
});
