import { describe, expect, it, vi } from 'vitest';
import { type MetadataConfig, parseMetadataConfig } from './config.ts';
import { type ConfigCheck, GuardedMachine } from './guarded-machine.ts';
import { MetadataMachine } from './state/apply.ts';
import type { Command } from './state/commands.ts';

function register(id: string): Command {
  const node = { id, diskId: 'd', incarnation: 1, zone: id, rack: 'r', host: id, weight: 1, capacityBytes: 1e9 };
  return { kind: 'node.register', atMs: 0, node, knownDisk: '', liveness: 'up' };
}

/** Of a cluster that began with two partitions and one copy. */
const LOG: readonly Command[] = [
  { kind: 'config.set', atMs: 0, text: 'first', version: 0 },
  register('n1'),
  register('n2'),
  { kind: 'map.create', atMs: 0, owners: [['n1'], ['n2']] },
  { kind: 'config.set', atMs: 0, text: 'second', version: 1 },
];
const RAISE: Command = { kind: 'replication.set', atMs: 0, replication: 2, writeQuorum: 2, epoch: 'any' };

function member(changes: Partial<MetadataConfig>, checkConfig?: ConfigCheck) {
  const settings = parseMetadataConfig({ members: ['m'], partitions: 2, replication: 1, writeQuorum: 1, ...changes });
  const machine = new MetadataMachine(settings);
  const stop = vi.fn();
  const guarded = new GuardedMachine(machine, stop, checkConfig);
  const replay = (commands = LOG) => {
    for (const [position, command] of commands.entries()) guarded.apply(position + 1, command);
  };
  return { machine, guarded, stop, replay };
}

function snapshotAfter(commands = LOG): string[] {
  const { guarded, replay } = member({});
  replay(commands);
  return [...guarded.snapshot()];
}

describe.each([
  [{ replication: 2 }, 'replication: found 2, accepted: 1'],
  [{ partitions: 4 }, 'partitions: found 4, accepted: 2'],
])('a member with %j', (changes, message) => {
  it('stops at the first map, and applies nothing after it', () => {
    const { machine, stop, replay } = member(changes);
    replay();
    expect(stop).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(message));
    expect(machine.state.revision).toBe(3);
  });

  it('stops at a snapshot', () => {
    const { guarded, stop } = member(changes);
    guarded.restore(snapshotAfter());
    expect(stop).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(message));
  });
});

it('goes on with the first values, also from a snapshot in the middle of a change', () => {
  const { machine, guarded, stop, replay } = member({});
  replay();
  guarded.restore(snapshotAfter());
  guarded.restore(snapshotAfter([...LOG, RAISE]));
  expect(machine.state.map).toMatchObject({ replication: 2, partitions: [{ replicas: ['n1'] }, { replicas: ['n2'] }] });
  expect(stop).not.toHaveBeenCalled();
});

describe('the check of the configuration', () => {
  it('gets only the first that the log has', () => {
    const check = vi.fn(() => undefined);
    member({}, check).replay();
    expect(check).toHaveBeenCalledExactlyOnceWith('first');
  });

  it('stops the member before a node is registered', () => {
    const { machine, stop, replay } = member({ replication: 2 }, (text) => `not ${text}`);
    replay();
    expect(stop).toHaveBeenCalledExactlyOnceWith('not first');
    expect(machine.state.nodes.all()).toEqual([]);
  });

  it('stops the member before it reads partitions for which it has no place', () => {
    const { guarded, stop } = member({ partitions: 1 }, (text) => `not ${text}`);
    guarded.restore(snapshotAfter());
    expect(stop).toHaveBeenCalledExactlyOnceWith('not second');
  });
});
