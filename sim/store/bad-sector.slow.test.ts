import { describe, expect, it } from 'vitest';
import { codeOf } from '../algorithms/codes/code.ts';
import { ReadFailure } from './datanode/testdata/disk-overlays.ts';
import { bytesOf } from './testdata/test-blocks.ts';
import { WholeStore } from './testdata/whole-store.ts';

describe('a bad sector in a last copy', () => {
  it.each([
    ['two copies', codeOf(1, 1)],
    ['2+1', codeOf(2, 1)],
  ])('blocks neither the repair nor new writes under %s, and its block returns with it', (_, code) => {
    const store = new WholeStore('bad sector', 0, {}, {}, code, { partitions: 1 });
    const keys = Array.from({ length: 9 }, (_, n) => `key-${n}`);
    for (const key of keys) store.put(key, key);
    store.run(3_000);
    const owners = () => store.events.findLast((event) => event.kind === 'epoch')?.map.partitions[0]?.replicas ?? [];
    const [lost = '', last = ''] = owners();
    const sector = new ReadFailure(store.events.findLast((event) => event.kind === 'block-accepted')?.id);
    store.world.node(last).disk.overlays.add(sector);
    store.world.crash(lost, { mode: 'machine' });
    store.run(80_000);

    expect(owners()).not.toContain(lost);
    expect(store.eventsOf('copied')).toHaveLength(keys.length - 1);
    const put = store.put('new', 'new');
    store.run(200_000);
    expect(store.outcomes.get(put)?.status).toBe('ok');
    expect(store.eventsOf('lost')).toEqual([]);

    store.world.node(last).disk.overlays.remove(sector);
    store.run(60_000);
    store.world.crash(last, { mode: 'process' });
    for (const key of keys) expect(store.read(key)).toEqual(bytesOf(key, 100));
  });
});
