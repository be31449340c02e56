import { describe, expect, it } from 'vitest';
import { cluster } from '../testdata/small-cluster.ts';

describe('registration', () => {
  it('refuses a second node of the same id while the first is alive', () => {
    const made = cluster();
    const node = {
      id: 'data-1',
      diskId: 'other',
      incarnation: 1,
      zone: 'a',
      rack: '1',
      host: 'h',
      weight: 1,
      capacityBytes: 1e9,
    };
    const reply = made.ask({ kind: 'node.register', node, cluster: '' });
    expect(reply).toMatchObject({
      kind: 'metadata.bad-request',
      detail: expect.stringMatching(/^node\.id: found data-1 with disk other/),
    });
    expect(
      made.ask({ kind: 'node.register', node: { ...node, id: 'data-9', weight: Number.NaN }, cluster: '' }),
    ).toMatchObject({
      detail: expect.stringMatching(/^node\.weight/),
    });
  });

  it('refuses an unknown zone where zones are named', () => {
    const made = cluster({ zones: ['a', 'b', 'c'] });
    const node = {
      id: 'data-9',
      diskId: 'd',
      incarnation: 1,
      zone: 'z',
      rack: '1',
      host: 'h',
      weight: 1,
      capacityBytes: 1e9,
    };
    expect(made.ask({ kind: 'node.register', node, cluster: '' })).toMatchObject({
      detail: 'node.zone: found "z", accepted: a, b, c',
    });
  });

  it('marks a silent node suspect, then down, and up again when it registers', () => {
    const made = cluster();
    made.world.crash('data-1', { mode: 'process' });
    made.run(8_000);
    made.world.restart('data-1');
    made.run(2_000);
    const states = made.eventsOf('node-state').filter((event) => event['node'] === 'data-1');
    expect(states.map((event) => event['liveness'])).toEqual(['up', 'up', 'suspect', 'down', 'up']);
  });

  it('does not hold its own standstill against the nodes', () => {
    const made = cluster();
    made.world.pause('metadata-1');
    made.run(30_000);
    made.world.resume('metadata-1');
    made.run(5_000);
    expect(made.eventsOf('node-state').filter((event) => event['liveness'] === 'down')).toEqual([]);
  });
});
