import { describe, expect, it } from 'vitest';
import type { Balancer } from '../../../algorithms/balancers/balancer.ts';
import type { ClusterMap } from '../../../algorithms/cluster-map.ts';
import type { Host } from '../../../host.ts';
import { Kernel } from '../../../simulator/kernel/kernel.ts';
import { smallNetwork, smallNode } from '../../../simulator/testdata/simulator.ts';
import { World } from '../../../simulator/world.ts';
import { dataNodeConfigSchema } from '../../datanode/config.ts';
import { dataNode } from '../../datanode/data-node.ts';
import { getRequest, mapOf, Rig, testBlock } from '../../testdata/rig.ts';
import { BackendPool } from './backend-pool.ts';
import { LoadProber } from './load-prober.ts';

const block = testBlock();

/** What data nodes hear when a gateway with this balancer reads a block ten times. */
function heardBy(name: string) {
  const rig = new Rig({ nodes: 4, gateway: { balancer: { name } } });
  for (const node of rig.data) {
    node.blocks.set(block.ref.id, block);
    node.received.length = 0;
  }
  for (let i = 0; i < 10; i++) expect(rig.ask(getRequest(block)).kind).toBe('gateway.data');
  const received = rig.data.flatMap((node) => node.received);
  const kinds = received.map(({ kind }): string => kind);
  return {
    reads: kinds.filter((kind) => kind === 'block.read').length,
    probes: kinds.filter((kind) => kind === 'block.probe').length,
    wanting: received.filter((request) => request.kind === 'block.read' && request.wantsLoad === true).length,
  };
}

describe('feedback from data nodes', () => {
  it.each([
    { balancer: 'power-of-two', wanting: 0, probes: 0 },
    { balancer: 'peak-ewma', wanting: 0, probes: 0 },
    { balancer: 'c3', wanting: 10, probes: 0 },
    { balancer: 'join-idle-queue', wanting: 10, probes: 0 },
    { balancer: 'prequal', wanting: 10, probes: 30 },
  ])('is asked for if $balancer wants it, and only then', ({ balancer, wanting, probes }) => {
    expect(heardBy(balancer)).toEqual({ reads: 10, probes, wanting });
  });
});

/** Probes that each data node hears from an idle gateway while so much time passes. */
function heardWhileIdle(balancer: object, ms: number, map?: ClusterMap) {
  const rig = new Rig({ nodes: 4, gateway: { balancer }, ...(map === undefined ? {} : { map }) });
  for (const node of rig.data) node.received.length = 0;
  rig.run(ms);
  return rig.data.map((node) => node.received.length);
}

describe('an idle gateway', () => {
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);

  it.each([
    { name: 'prequal', options: {}, expected: 60 },
    { name: 'prequal', options: { maxIdleMs: 100 }, expected: 300 },
    { name: 'zone-aware', options: { within: 'prequal' }, expected: 60 },
    { name: 'zone-aware', options: { within: 'c3' }, expected: 0 },
    { name: 'c3', options: {}, expected: 0 },
    { name: 'power-of-two', options: {}, expected: 0 },
  ])('asks $expected times for load in 10 s for $name $options', ({ name, options, expected }) => {
    expect(sum(heardWhileIdle({ name, options }, 10_000))).toBe(expected);
  });

  it('does not probe unhealthy nodes', () => {
    const [down, ...others] = heardWhileIdle({ name: 'prequal' }, 10_000, mapOf(4, { 'data-1': 'down' }));
    expect(down).toBe(0);
    expect(others).toEqual([20, 20, 20]);
  });

  it('knows who is fastest when a request comes at last', () => {
    const rig = new Rig({ gateway: { balancer: { name: 'prequal' } } });
    rig.data.forEach((node, place) => {
      node.blocks.set(block.ref.id, block);
      node.load = { ...node.load, latencyMs: place === 1 ? 2 : 9 };
    });
    for (let i = 0; i < 8; i++) {
      rig.run(5_000);
      rig.ask(getRequest(block));
    }
    expect(new Set(rig.tried())).toEqual(new Set(['data-2']));
  });
});

describe('the load prober', () => {
  it('brings the answer of a real data node to the balancer, and forgets those that do not answer', () => {
    const kernel = new Kernel('probe');
    const world = new World(kernel, smallNetwork, () => {});
    const settings = dataNodeConfigSchema.parse({ metadata: ['metadata-1'], zone: 'z1', rack: 'r1', host: 'h1' });
    for (const id of ['data-1', 'data-2']) world.addNode(smallNode(id), dataNode(settings));
    const hosts: Host[] = [];
    world.addNode(smallNode('asker'), (host) => hosts.push(host));
    for (const id of ['data-1', 'asker']) world.start(id);
    kernel.run(1_000);
    const reported: unknown[] = [];
    const balancer: Balancer = {
      update: () => {},
      pick: () => {
        throw new Error('nobody picks here');
      },
      onDone: () => {},
      onFeedback: ({ id }, feedback) => reported.push([id, feedback]),
    };
    const pool = new BackendPool(balancer);
    pool.update(mapOf(2));
    const [host] = hosts;
    if (host === undefined) throw new Error('the asker never started');
    const prober = new LoadProber(host, pool, balancer);
    for (let i = 0; i < 3; i++) {
      for (const id of ['data-1', 'data-2', 'nobody']) prober.ask(id);
      kernel.run(kernel.nowMs + 2_000);
    }
    expect(reported).toEqual(new Array(3).fill(['data-1', { kind: 'probe', inFlight: 0, latencyMs: 0 }]));
  });
});
