import { describe, expect, it } from 'vitest';
import { cluster } from '../testdata/small-cluster.ts';
import type { FaultSpec } from './fault.ts';
import type { FaultInjectorOptions } from './injector.ts';
import { TargetResolver } from './targets.ts';

describe('targets', () => {
  const inject = (target: FaultSpec['target'], seed = 'targets', options: FaultInjectorOptions = {}) => {
    const { kernel, injector } = cluster([{ kind: 'pause', target, atMs: 10, durationMs: 10 }], seed, options);
    kernel.run(30);
    return injector.windows()[0];
  };

  it('are names, zones, racks, roles, all, and lists of them, each once', () => {
    expect(inject('data-2')?.targets).toEqual(['data-2']);
    expect(inject('zone:b')?.targets).toEqual(['data-2', 'data-4']);
    expect(inject('rack:a/1')?.targets).toEqual(['beat-1', 'data-1', 'idle-1']);
    expect(inject('role:data')?.targets).toEqual(['data-1', 'data-2', 'data-3', 'data-4']);
    expect(inject(['data-4', 'zone:b', 'data-1'])?.targets).toEqual(['data-1', 'data-2', 'data-4']);
    expect(inject('all')?.targets).toHaveLength(6);
    expect(inject('zone:b')?.line).toBe('pause data-2, data-4 (zone:b) at 10 ms for 10 ms');
  });

  it('spare the clients as servers, and not as all', () => {
    const resolved = (target: string) => {
      const { world, kernel } = cluster([]);
      world.addNode({ ...world.node('idle-1').spec, id: 'client-1', role: 'client' }, () => {});
      return new TargetResolver(world).resolve(target, kernel.stream('t'), () => 0).map(({ id }) => id);
    };
    expect(resolved('all')).toEqual([...resolved('servers'), 'client-1']);
  });

  it('at random are so many different ones, by the seed, whatever else happens', () => {
    const drawn = new Set<string>();
    for (let seed = 0; seed < 40; seed++) {
      const first = inject({ random: 2, of: 'role:data' }, `${seed}`)?.targets ?? [];
      expect(new Set(first).size).toBe(2);
      expect(inject({ random: 2, of: 'role:data' }, `${seed}`)?.targets).toEqual(first);
      drawn.add(first.join());
    }
    expect(drawn.size, 'all six pairs of four').toBe(6);
    // Another fault that draws does not move it.
    const random: FaultSpec = { kind: 'pause', target: { random: 1, of: 'role:data' }, atMs: 10 };
    const loss: FaultSpec = { kind: 'packet-loss', target: 'all', rate: 0.5, atMs: 0 };
    for (const seed of ['1', '2', '3', '4']) {
      const targets = [[random], [random, loss]].map((faults) => {
        const { kernel, injector } = cluster(faults, seed);
        kernel.run(30);
        return injector.windows()[0]?.targets;
      });
      expect(targets[0]).toEqual(targets[1]);
    }
  });

  it('may be the nodes of one role that share a rack with another target', () => {
    const dynamic = { names: ['hottest'], resolve: () => ['data-1'] };
    expect(inject('rack-of:hottest', 'd', { dynamic })?.targets).toEqual(['data-1']);
    expect(inject('rack-of:data-2')?.targets).toEqual(inject('rack:b/1')?.targets);
  });

  it('that are dynamic are resolved when the fault starts', () => {
    const dynamic = { names: ['leader'], resolve: (selector: string) => (selector === 'leader:x' ? ['data-3'] : []) };
    expect(inject('leader:x', 'd', { dynamic })).toMatchObject({
      targets: ['data-3'],
      line: 'pause data-3 (leader:x) at 10 ms for 10 ms',
    });
    expect(inject('leader', 'd', { dynamic }), 'nobody leads: nothing happened').toMatchObject({
      targets: [],
      effects: 0,
    });
  });

  it('that match nothing are refused before the run', () => {
    const arm = (target: FaultSpec['target'], options: FaultInjectorOptions = {}) =>
      cluster([{ kind: 'pause', target, atMs: 1 }], 's', options);
    expect(() => arm('data-9')).toThrow(
      /^faults\[0\] \(pause\): target "data-9" matches no node; accepted: .*data-1 to /,
    );
    expect(() => arm('role:dta')).toThrow('write `role:data`');
    expect(() => arm('zone-a')).toThrow('write `zone:a`');
    expect(() => arm('zone:q')).toThrow(/"zone:q" matches no node/);
    expect(() => arm(['data-1', 'nobody-at-all'])).toThrow(/"nobody-at-all" matches no node; accepted: /);
    expect(() => arm({ random: 5, of: 'role:data' })).toThrow('target wants 5 at random of role:data, which has 4');
    expect(() => arm('data-9', { futureNodes: ['data-9'] })).not.toThrow();
  });

  it('that put a node on both sides of a partition are refused before the run', () => {
    const arm = (target: FaultSpec['target'], other: FaultSpec['target']) =>
      cluster([{ kind: 'partition', target, other, atMs: 1 }]);
    for (const target of ['data-1', ['beat-1', 'data-1'], 'zone:a']) {
      expect(() => arm(target, ['data-1', 'data-2'])).toThrow(
        'faults[0] (partition): groups must not share nodes, found on both sides: data-1',
      );
    }
    expect(() => arm('data-1', ['data-2', 'beat-1'])).not.toThrow();
  });

  it('that a draw puts on both sides of a partition stay on the side of the target', () => {
    const { injector, kernel, beats } = cluster([
      { kind: 'partition', target: { random: 1, of: ['beat-1'] }, other: ['beat-1', 'data-1'], atMs: 1 },
    ]);
    kernel.run(500);
    expect(injector.windows()[0]?.effects).toBeGreaterThan(0);
    expect(beats('data-1').replies).toBeLessThan(3);
    expect(beats('data-2').replies).toBeGreaterThan(10);
  });
});
