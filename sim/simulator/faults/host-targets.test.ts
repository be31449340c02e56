import { expect, it } from 'vitest';
import { Kernel } from '../kernel/kernel.ts';
import { smallNetwork, smallNode } from '../testdata/simulator.ts';
import { registry } from '../testdata/small-cluster.ts';
import { World } from '../world.ts';
import type { FaultSpec } from './fault.ts';
import { FaultInjector } from './injector.ts';

const HOSTS = ['old-1', 'old-2', 'old-ssd-1', 'new-1'];

/** Hosts of two disks, of which the last stands by. */
function play(fault: Omit<FaultSpec, 'atMs'> & { kind: string }, seed = 'hosts') {
  const kernel = new Kernel(seed);
  const world = new World(kernel, smallNetwork, () => {});
  for (const [at, host] of HOSTS.flatMap((name) => [name, name]).entries()) {
    const id = `data-${at + 1}`;
    world.addNode({ ...smallNode(id), host, group: host.slice(0, -2) }, () => {});
    if (host !== 'new-1') world.start(id);
  }
  const injector = new FaultInjector(world, registry, [{ ...fault, atMs: 0 }]);
  injector.arm();
  const stoppedAt = (atMs: number) => {
    kernel.run(atMs);
    return world.nodes().flatMap(({ id, hasStarted, running }) => (hasStarted && !running ? id : []));
  };
  return { stoppedAt };
}

const crashed = (target: FaultSpec['target'], seed?: string) => play({ kind: 'crash', target }, seed).stoppedAt(1);

it('names the hosts of a group, or all hosts, with a star', () => {
  expect(crashed('old-*')).toEqual(['data-1', 'data-2', 'data-3', 'data-4']);
  expect(crashed('group:old')).toEqual(crashed('old-*'));
  expect(crashed('host-*')).toHaveLength(6);
});

it('draws whole hosts that run, and single disks of one host', () => {
  const draws = (of: string | string[]) =>
    [...new Set(Array.from({ length: 20 }, (_, seed) => crashed({ random: 1, of }, `${seed}`).join()))].sort();
  expect(draws('host-*')).toEqual(['data-1,data-2', 'data-3,data-4', 'data-5,data-6']);
  expect(draws(['host:old-1', 'host:old-2'])).toEqual(['data-1,data-2', 'data-3,data-4']);
  expect(draws('host:old-1')).toEqual(['data-1', 'data-2']);
  expect(() => crashed({ random: 3, of: 'old-*' })).toThrow('which has 2');
});

it.each(['host-*', 'role:data'])(
  'restarts the disks of a host together, and gives standby hosts no turn: %s',
  (target) => {
    const { stoppedAt } = play({ kind: 'rolling-restart', target, durationMs: 300, downMs: 90 });
    expect([80, 95, 180, 280].map(stoppedAt)).toEqual([
      ['data-1', 'data-2'],
      [],
      ['data-3', 'data-4'],
      ['data-5', 'data-6'],
    ]);
  },
);
