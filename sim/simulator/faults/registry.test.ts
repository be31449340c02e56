import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { cluster, registry } from '../testdata/small-cluster.ts';
import { defineFault } from './fault.ts';
import { FaultInjector } from './injector.ts';
import { FaultRegistry, faultSchema, WORLD_FAULTS } from './registry.ts';

describe('the schema of faults', () => {
  const schema = faultSchema(registry);
  const refusal = (fault: unknown) =>
    schema.safeParse(fault).error?.issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`);

  it('takes each kind with its own fields', () => {
    expect(schema.parse({ kind: 'crash', target: 'data-1', atMs: 5 })).toEqual({
      kind: 'crash',
      target: 'data-1',
      atMs: 5,
      mode: 'process',
      lost: 0,
    });
    expect(
      schema.parse({ kind: 'slow-disk', target: { random: 1, of: 'role:data' }, atMs: 5, factor: 3 }),
    ).toMatchObject({ factor: 3 });
  });

  it('refuses the rest, naming the field, what was found and what is meant', () => {
    expect(refusal({ kind: 'crush', target: 'a', atMs: 5 })).toEqual([
      'kind: unknown fault kind "crush"; did you mean "crash"?',
    ]);
    expect(refusal({ kind: 'earthquake', target: 'a', atMs: 5 })?.[0]).toMatch(/known: crash, pause, slow-disk/);
    expect(refusal({ kind: 'slow-disk', target: 'a', atMs: 5, facter: 3, factor: 2 })?.[0]).toMatch(
      /unknown field facter; did you mean "factor"\?/,
    );
    expect(refusal({ kind: 'slow-disk', target: 'a', atMs: 5, factor: 1 })?.[0]).toMatch(
      /^factor: .*found 1; accepted: more than 1 \(how many times slower the target becomes\)$/,
    );
    expect(refusal({ kind: 'slow-disk', target: 'a', factor: 2 })?.[0]).toMatch(
      /^atMs: .*missing; accepted: a number$/,
    );
    for (const target of [2, { count: 2 }])
      expect(refusal({ kind: 'pause', target, atMs: 0 })?.[0]).toMatch(
        /accepted: a name .*, a list of names, or { random/,
      );
    expect(refusal({ kind: 'pause', target: 'a', atMs: -5 })?.[0]).toMatch(/^atMs: .*found -5; accepted: at least 0$/);
    expect(refusal({ kind: 'packet-loss', target: 'a', atMs: 5, rate: 1.5 })?.[0]).toMatch(
      /^rate: .*found 1.5; accepted: at most 1 \(share of the messages, 0 to 1\)$/,
    );
    expect(refusal({ atMs: 5 })).toHaveLength(1);
  });

  it('accepts kinds that other folders define', () => {
    const seen: number[] = [];
    const addNode = defineFault({
      kind: 'add-node',
      summary: 'adds nodes',
      counts: 'nodes added',
      target: 'none',
      duration: 'none',
      params: { count: z.number().int() },
      describe: ({ params }) => `add ${params.count} nodes`,
      start: ({ params }) => {
        seen.push(params.count);
        return { stop: () => {}, effects: () => params.count };
      },
    });
    const more = new FaultRegistry([...WORLD_FAULTS, addNode]);
    const fault = faultSchema(more).parse({ kind: 'add-node', count: 3, atMs: 2000 });
    expect(refusal({ kind: 'add-node', count: 3, atMs: 2000 })?.[0]).toMatch(/unknown fault kind "add-node"/);
    expect(faultSchema(more).safeParse({ ...fault, target: 'data-1' }).success).toBe(false);
    const { world, kernel } = cluster([]);
    const injector = new FaultInjector(world, more, [fault]);
    injector.arm();
    kernel.run(3000);
    expect(seen).toEqual([3]);
    expect(injector.windows()).toEqual([
      { kind: 'add-node', line: 'add 3 nodes at 2 s', targets: [], startMs: 2000, endMs: null, effects: 3 },
    ]);
    expect(() => new FaultRegistry([addNode, addNode])).toThrow(/"add-node" is defined twice/);
    expect(() => new FaultInjector(world, registry, [fault])).toThrow(
      'faults[0] (add-node): unknown fault kind "add-node"',
    );
  });
});
