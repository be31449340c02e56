import { describe, expect, it } from 'vitest';
import { BlockLayout } from '../block-layout.ts';
import { operation } from '../testdata/check-events.ts';
import { PartitionBytes } from './partition-bytes.ts';

describe('PartitionBytes', () => {
  it('counts the newest version of each key, by partition', () => {
    const stored = new PartitionBytes(new BlockLayout((key) => Number(key.at(0))));
    for (let i = 0; i < 20; i++) {
      stored.onWrite(operation({ op: 'put', key: `${i % 2}-${i}`, sizeBytes: 10, generation: 1 + i }));
    }
    expect([stored.bytes(0), stored.total]).toEqual([100, 200]);
    stored.onWrite(operation({ op: 'put', key: '0-0', sizeBytes: 30, generation: 50 }));
    stored.onWrite(operation({ op: 'delete', key: '0-2', sizeBytes: 0, generation: 51 }));
    stored.onWrite(operation({ op: 'copy', key: '1-new', sizeBytes: 5, generation: 52 }));
    expect(stored.bytes(0)).toBe(110);
    expect([stored.bytes(1), stored.total]).toEqual([105, 215]);
  });

  it('counts each block of a large object where it lies', () => {
    const stored = new PartitionBytes(new BlockLayout((name) => Number(name.at(-1)), 100));
    stored.onWrite(operation({ op: 'put', key: 'k0', sizeBytes: 250, generation: 1 }));
    expect([0, 1, 2, 3].map((partition) => stored.bytes(partition))).toEqual([100, 100, 50, 0]);
    stored.countTurnoverFrom(0);
    stored.onWrite(operation({ op: 'put', key: 'k0', sizeBytes: 120, generation: 2 }));
    expect([0, 1, 2, 3].map((partition) => stored.bytes(partition))).toEqual([100, 20, 0, 0]);
    expect([stored.total, stored.turnover(1)]).toEqual([120, 100 + 20]);
  });
});
