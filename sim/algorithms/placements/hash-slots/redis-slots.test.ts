import { describe, expect, it } from 'vitest';
import recorded from '../../testdata/redis-cli.json' with { type: 'json' };
import { crc16, slotCount, slotOfKey } from './crc16.ts';
import { createSlots, rebalanceSlots, type SlotOwner } from './redis-slots.ts';

// Redis cluster specification, as recorded in hashes.json: the check value, and slots with and without hash tags.
const slots: readonly [string, number][] = [
  ['', 0],
  ['a', 15495],
  ['foo', 12182],
  ['bar', 5061],
  ['somekey', 11058],
  ['foo{hash_tag}', 2515],
  ['bar{hash_tag}', 2515],
  ['{user1000}.following', 3443],
  ['{user1000}.followers', 3443],
  ['foo{}{bar}', 8363],
  ['foo{{bar}}zap', 4015],
  ['foo{bar}{zap}', 5061],
];

function masters(...weights: readonly number[]): SlotOwner[] {
  return weights.map((weight, i) => ({ id: `m${i}`, weight }));
}

function counts(owners: readonly string[], of: readonly SlotOwner[]): number[] {
  return of.map(({ id }) => owners.filter((owner) => owner === id).length);
}

describe('Redis hash slots', () => {
  it('are by CRC16', () => {
    expect(crc16(new TextEncoder().encode('123456789'))).toBe(0x31c3);
    for (const [key, slot] of slots) expect(slotOfKey(key)).toBe(slot);
  });

  it('are created in runs: the documented 0–5460, 5461–10922, 10923–16383 of three masters', () => {
    const owners = createSlots(['m0', 'm1', 'm2']);
    expect(owners).toHaveLength(slotCount);
    expect([owners.lastIndexOf('m0'), owners.lastIndexOf('m1'), owners.lastIndexOf('m2')]).toEqual([
      5460, 10922, 16383,
    ]);
  });

  it('are rebalanced onto a new master with no other move', () => {
    const before = createSlots(['m0', 'm1', 'm2']);
    const all = masters(1, 1, 1, 1);
    const after = rebalanceSlots(before, all, 2);
    expect(counts(after, all)).toEqual([4096, 4096, 4096, 4096]);
    const moved = after.filter((owner, slot) => owner !== before[slot]);
    expect(new Set(moved)).toEqual(new Set(['m3']));
    // The lowest slots move first.
    expect(after.indexOf('m0')).toBe(before.lastIndexOf('m0') + 1 - 4096);
  });

  it('leave a master of weight 0', () => {
    const all = masters(0, 1, 1);
    const after = rebalanceSlots(createSlots(['m0', 'm1', 'm2']), all, 2);
    expect(counts(after, all)).toEqual([0, 8192, 8192]);
  });

  it('go by weight, and stay where all are within the threshold', () => {
    const all = masters(1, 2, 5);
    const even = createSlots(['m0', 'm1', 'm2']);
    const weighted = rebalanceSlots(even, all, 2);
    expect(counts(weighted, all)).toEqual([2048, 4096, 10240]);
    expect(rebalanceSlots(weighted, masters(1.01, 2, 5), 2)).toBe(weighted);
  });
});

describe('recorded from redis-cli and its servers', () => {
  it.each(Object.values(recorded.created))('slots of a new cluster, the last of each master: %j', (...lasts) => {
    const owners = createSlots(lasts.map((_, place) => `${place}`));
    expect(lasts.map((_, place) => owners.lastIndexOf(`${place}`))).toEqual(lasts);
  });

  it.each(recorded.histories)('rebalances of $created masters and those that joined them', ({ created, steps }) => {
    let owners: readonly string[] = createSlots(Array.from({ length: created }, (_, place) => `${place + 1}`));
    for (const { masters: seen, threshold, slots: runs } of steps) {
      const all = seen.map(([id, weight]) => ({ id: `${id}`, weight: Number(weight) }));
      owners = rebalanceSlots(owners, all, threshold);
      const wanted = runs.split(' ').flatMap((run) => {
        const [owner = '', length] = run.split(':');
        return new Array<string>(Number(length)).fill(owner);
      });
      expect(owners.findIndex((owner, slot) => owner !== wanted[slot])).toBe(-1);
    }
  });
});
