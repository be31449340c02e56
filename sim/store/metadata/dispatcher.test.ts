import { describe, expect, it } from 'vitest';
import type { MetadataRequest } from '../messages/metadata.ts';
import { MEMBERS, Rig } from './testdata/member-rig.ts';

describe('a member of the metadata service', () => {
  it('survives malformed requests and explains them, leading or not', () => {
    const rig = new Rig();
    for (const member of MEMBERS) {
      for (const kind of ['raft.join', 'raft.append', 'raft.vote', 'map.changed', 'constructor'])
        rig.send(member, { kind });
      expect(rig.askAt(member, { kind: 'steal' } as unknown as MetadataRequest)).toMatchObject({
        kind: 'metadata.bad-request',
        detail: 'kind: found steal, accepted: a request to metadata',
      });
      expect(rig.askAt(member, { kind: 'object.delete', key: 'k' } as MetadataRequest)).toMatchObject({
        kind: 'metadata.bad-request',
        detail: expect.stringMatching(/^token: found nothing/),
      });
      expect(rig.askAt(member, { kind: 'raft.part' } as unknown as MetadataRequest)).toEqual({
        kind: 'raft.part-taken',
      });
    }
    rig.put('k');
    expect(rig.world.nodes().map(({ state }) => state)).not.toContain('down');
    expect(rig.events.filter(({ kind }) => kind === 'election')).toHaveLength(1);
  });

  it('survives malformed messages from other members, and counts them', () => {
    const rig = new Rig();
    const { leader } = rig;
    const envelope = { from: leader, to: '', term: 1 };
    const nonsense = [
      { kind: 'raft.append', ...envelope },
      { kind: 'raft.append', ...envelope, prevIndex: 0, prevTerm: 0, commit: 9, entries: [{ index: 1, term: 1 }] },
      { kind: 'raft.heartbeat', ...envelope, commit: 'all', readRound: 0 },
      { kind: 'raft.snapshot', ...envelope, term: 99, snapshot: {} },
      { kind: 'raft.vote', ...envelope, term: Number.NaN, pre: false, transfer: true, lastIndex: 9, lastTerm: 9 },
      { kind: 'raft.append-accepted', ...envelope, index: -1 },
      { kind: 'raft.steal', ...envelope },
    ];
    for (const to of MEMBERS) {
      for (const message of nonsense) rig.send(to, Object.assign({}, message, { to }));
      const part = { kind: 'raft.part', ...envelope, to };
      expect(rig.askAt(to, part as unknown as MetadataRequest)).toMatchObject({ kind: 'raft.part-taken' });
    }
    rig.run(1_000);
    rig.put('k');
    expect(rig.world.nodes().map(({ state }) => state)).not.toContain('down');
    expect(rig.events.filter(({ kind }) => kind === 'election')).toHaveLength(1);
    const refusals = rig.events.filter((event) => 'by' in event && event.by === 'raft' && event.at === leader);
    expect(refusals.map((event) => ('chose' in event ? event.chose : ''))).toEqual(
      [1, 2, 4, 8].map((count) => `refuses malformed message ${count}`),
    );
  });
});
