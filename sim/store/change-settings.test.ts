import { describe, expect, it } from 'vitest';
import { changeSettings } from './change-settings.ts';
import { parseMetadataConfig } from './metadata/config.ts';
import { MetadataMachine } from './metadata/state/apply.ts';
import { TestCluster } from './metadata/testdata/test-cluster.ts';

describe('changed settings', () => {
  it('reach a part that holds one group of them, except those that are kept', () => {
    const group = { rate: 1, hold: 1 };
    const current = { group, raft: { tick: 1 }, raftBytes: 1 };
    const left = changeSettings(current, { group: { rate: 2, hold: 2 }, raft: { tick: 2 }, raftBytes: 2 }, [
      'group.hold',
      'raft',
    ]);
    expect(left).toEqual(['group.hold', 'raft.tick']);
    expect([group, current.raft, current.raftBytes]).toEqual([{ rate: 2, hold: 1 }, { tick: 1 }, 2]);
  });
});

describe('the configuration in metadata', () => {
  it('is stored before the first map, once for a repeated request, and not over a version that the writer has not seen', () => {
    const cluster = new TestCluster();
    cluster.run(1_000);
    const store = (text: string, version: number) => cluster.ask({ kind: 'admin.configure', text, version });
    expect([store('a', 0), store('a', 0), store('b', 0), store('c', 1)]).toMatchObject(
      ['done', 'done', 'refused', 'done'].map((kind) => ({ kind: `admin.${kind}` })),
    );
    expect(cluster.ask({ kind: 'config.get', knownVersion: 1 })).toEqual({ kind: 'config', version: 2, text: 'c' });
    expect(cluster.ask({ kind: 'config.get', knownVersion: 2 })).toEqual({ kind: 'config', version: 2 });
  });

  it('survives a snapshot', () => {
    const settings = parseMetadataConfig({ members: ['m'], partitions: 1 });
    const machine = new MetadataMachine(settings);
    const restored = new MetadataMachine(settings);
    machine.apply(1, { kind: 'config.set', atMs: 0, text: 'a', version: 0 });
    restored.restore(machine.snapshot());
    expect(restored.state.config).toEqual({ version: 1, text: 'a' });
  });
});
