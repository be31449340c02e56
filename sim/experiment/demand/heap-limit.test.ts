import { expect, it } from 'vitest';
import { checkKeySpaceFitsHeap } from './heap-limit.ts';

const MIB = 1024 * 1024;
const keys = (keyCount: number, sizeBytes: number) => ({
  keyCount,
  keySpace: Array.from({ length: keyCount }, (_, i) => ({ key: `k${i}`, sizeBytes })),
});

it('refuses more keys than the heap can hold, and names a limit that would do', () => {
  expect(() => checkKeySpaceFitsHeap(keys(2_000, 10), 3, MIB)).toThrow(
    /found 2000 keys, .* of 1 MiB; .*--max-old-space-size=5 /,
  );
  expect(() => checkKeySpaceFitsHeap(keys(2_000, 10), 3, 5 * MIB)).not.toThrow();
});

it('accepts as many with one replica, or without content', () => {
  expect(() => checkKeySpaceFitsHeap(keys(2_000, 10), 1, MIB)).not.toThrow();
  expect(() => checkKeySpaceFitsHeap(keys(2_000, 0), 3, MIB)).not.toThrow();
});
