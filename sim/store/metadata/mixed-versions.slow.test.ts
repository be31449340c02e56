import { describe, expect, it } from 'vitest';
import { codeOf } from '../../algorithms/codes/code.ts';
import type { Host, Message } from '../../host.ts';
import { ReadFailure } from '../datanode/testdata/disk-overlays.ts';
import type { AdminState } from '../messages/admin.ts';
import { WholeStore } from '../testdata/whole-store.ts';

const members = ['metadata-1', 'metadata-2', 'metadata-3'];
const third = 'metadata-3';

/** The same object with some properties replaced. */
function replacing<T extends object>(original: T, replaced: object): T {
  const get = (_: T, name: string) => {
    const value = Reflect.get(name in replaced ? replaced : original, name);
    return typeof value === 'function' ? value.bind(original) : value;
  };
  return new Proxy(original, { get });
}

/** Three members and two copies. Members in `old` state no version, as releases before 0.9.0. */
function start(old = new Set<string>(), rewrite = (text: string) => text) {
  const appended: string[] = [];
  const aborts: string[] = [];
  const hostOf = (host: Host) => {
    const send = (to: string, message: Message) => {
      const text = JSON.stringify(old.has(host.id) ? { ...message, logVersion: undefined } : message);
      if (message.kind === 'raft.append') appended.push(text);
      host.network.send(to, JSON.parse(to === third ? rewrite(text) : text));
    };
    const abort = (why: string) => {
      aborts.push(why);
      host.abort(why);
    };
    return replacing(host, { abort, network: replacing(host.network, { send }) });
  };
  const store = new WholeStore(
    'mixed',
    0,
    {},
    {},
    codeOf(1, 1),
    { members, partitions: 1, snapshotBytes: 2_000 },
    {},
    hostOf,
  );
  const status = () => store.ask({ kind: 'admin.status' }) as AdminState;
  const fill = () => {
    for (let n = 0; n < 20; n++) store.put(`key-${n}`, 'content');
    store.run(3_000);
  };
  const stop = (id: string) => store.world.crash(id, { mode: 'process' });
  /** @returns whether the lost owner has been replaced a while later. */
  const loseOwner = (hasBadSector = true) => {
    const owners = () => status().map.partitions[0]?.replicas ?? [];
    const [lost = '', last = ''] = owners();
    const block = store.events.findLast((event) => event.kind === 'block-accepted')?.id;
    if (hasBadSector) store.world.node(last).disk.overlays.add(new ReadFailure(block));
    stop(lost);
    return () => {
      store.run(90_000);
      return !owners().includes(lost);
    };
  };
  store.ask({ kind: 'admin.lead', to: 'metadata-1', epoch: 'any' });
  fill();
  const newEntries = () => appended.filter((text) => text.includes('\\"unreadable\\":'));
  return { store, status, fill, stop, loseOwner, newEntries, appended, aborts };
}

describe('a repair past a bad sector', () => {
  it.each(['runs', 'has died'])('waits for the upgrade of an older member that %s', (state) => {
    const old = new Set([third]);
    const { store, status, stop, loseOwner, newEntries } = start(old);
    if (state === 'has died') stop(third);
    const isRepaired = loseOwner();
    expect([isRepaired(), status().olderMembers, newEntries()]).toEqual([false, [third], []]);

    stop(third);
    old.clear();
    if (state === 'has died') store.world.wipeDisk(third);
    store.world.start(third);
    expect([isRepaired(), status().olderMembers]).toEqual([true, []]);
    expect(newEntries()[0]).toContain('\\"logVersion\\":2');
  });

  it('is the only one that waits', () => {
    expect(start(new Set([third])).loseOwner(false)()).toBe(true);
  });

  it('does not wait for a member that went down after its upgrade, despite snapshots and elections', () => {
    const old = new Set([third]);
    const { store, fill, stop, loseOwner } = start(old);
    const restartOthers = () => {
      for (const id of members.slice(0, 2)) if (stop(id)) store.world.start(id);
      store.run(10_000);
    };
    old.clear();
    store.run(1_000);
    stop(third);
    restartOthers();
    for (let round = 0; round < 6; round++) fill();
    restartOthers();
    expect(store.eventsOf('raft-snapshot')).not.toEqual([]);
    expect(loseOwner()()).toBe(true);
  });

  it('waits again once a member has gone back, whatever it stated to this leader in an earlier term', () => {
    const old = new Set<string>();
    const { store, stop, loseOwner } = start(old);
    store.ask({ kind: 'admin.lead', to: 'metadata-2', epoch: 'any' });
    old.add(third);
    store.run(1_000);
    stop(third);
    store.ask({ kind: 'admin.lead', to: 'metadata-1', epoch: 'any' });
    expect(loseOwner()()).toBe(false);
  });
});

describe('a change of the number of copies', () => {
  const order = { kind: 'admin.replication', copies: 3, epoch: 'any' } as const;

  it('is refused until every member understands it, and leaves the log as it was', () => {
    const old = new Set([third]);
    const { store, status, appended } = start(old);
    const detail = expect.stringContaining(`a change of the number of copies waits for the upgrade of ${third}`);
    expect(store.ask(order)).toMatchObject({ kind: 'admin.refused', detail });
    expect(status().copies).toMatchObject({ replication: 2, olderMembers: [third] });
    old.clear();
    store.run(1_000);
    expect(store.ask({ ...order, writeQuorum: 4 })).toMatchObject({ kind: 'admin.refused' });
    expect(appended.filter((text) => text.includes('replication.set'))).toEqual([]);
    expect(store.ask(order)).toMatchObject({ kind: 'admin.done' });
  });

  it('is finished by a member that learnt of it from a snapshot', () => {
    const { store, status, fill, stop } = start();
    const pause = (paused: boolean) => store.ask({ kind: 'admin.pause', what: 'rebalance', paused, epoch: 'any' });
    stop(third);
    pause(true);
    store.ask(order);
    for (let round = 0; round < 6; round++) fill();
    store.world.wipeDisk(third);
    store.world.start(third);
    store.run(10_000);
    store.ask({ kind: 'admin.lead', to: third, epoch: 'any' });
    store.run(5_000);
    expect(status()).toMatchObject({ leader: third, copies: { replication: 3, partitionsBelow: 1 } });
    pause(false);
    store.run(30_000);
    expect(status()).toMatchObject({ partitionsLacking: [1, 0, 0, 0], copies: { partitionsBelow: 0 } });
    expect(store.read('key-7')).toBeDefined();
  });
});

it('stops a member at an entry that is too new, and again at its next start', () => {
  const tooNew = (text: string) => text.replace('\\"key\\":\\"late\\"', '$&,\\"logVersion\\":99');
  const { store, aborts } = start(new Set(), tooNew);
  store.put('late', 'content');
  for (let starts = 0; starts < 2; starts++) {
    store.run(3_000);
    expect(store.world.node(third).state).toBe('down');
    expect(aborts.splice(0)[0]).toContain('version: found 99, accepted: up to 3');
    store.world.start(third);
  }
  expect(store.read('late')).toBeDefined();
});
