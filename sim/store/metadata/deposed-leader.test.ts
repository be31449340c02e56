import { describe, expect, it } from 'vitest';
import type { LinkOverlay } from '../../simulator/fabric.ts';
import type { Heartbeat } from '../messages/node.ts';
import { MEMBERS, Rig } from './testdata/member-rig.ts';

const beat: Heartbeat = {
  kind: 'node.heartbeat',
  id: 'data-1',
  incarnation: 1,
  epoch: 1,
  usedBytes: 0,
  capacityBytes: 1e9,
  inFlight: 0,
  diskErrors: 0,
  diskFailing: false,
  readOnly: false,
  quarantined: 0,
  unreachable: [],
  corrupt: [],
  transfers: [],
  doneCommands: [],
  digests: [],
  traffic: [],
  controlBytes: 0,
};

/** Nothing passes between the members. */
const cut: LinkOverlay = {
  apply: (delivery) => {
    if (MEMBERS.includes(delivery.from.id) && MEMBERS.includes(delivery.to.id)) delivery.dropped = 'partition';
  },
};

describe('a leader that was deposed', () => {
  it('without knowing it renews no lease, which its successor would not wait for', () => {
    const rig = new Rig();
    const { leader } = rig;
    expect(rig.askAt(leader, beat)).toMatchObject({ kind: 'node.beat' });
    rig.world.fabric.overlays.add(cut);
    expect(rig.askAt(leader, beat)).toMatchObject({ kind: 'metadata.unavailable' });
  });

  it('stops leading as soon as it learns of it, even while its disk is blocked', () => {
    const rig = new Rig();
    const { leader } = rig;
    const { disk } = rig.world.node(leader);
    disk.overlays.add({ apply: (operation) => (operation.accessMs = 1e6) });
    const isolated: LinkOverlay = {
      apply: (delivery) => {
        const ends = [delivery.from.id, delivery.to.id];
        if (ends.includes(leader) && !ends.includes('client-1')) delivery.dropped = 'partition';
      },
    };
    rig.askAt(leader, { kind: 'object.delete', key: 'k', condition: { kind: 'none' }, token: 'client-2.1.1' }, 10);
    rig.world.fabric.overlays.add(isolated);
    rig.run(1_000);
    rig.world.fabric.overlays.remove(isolated);
    rig.run(100);
    expect(rig.leader).not.toBe(leader);
    expect(rig.askAt(leader, beat)).toEqual({ kind: 'metadata.not-leader', hint: rig.leader });
  });
});
