import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { PartitionChanges } from './partition-changes.ts';

const ENTRIES = [['a'], ['b'], ['a', 'c']].map((replicas) => ({ replicas, joining: [] }));
const PARTITIONS = fc.array(fc.record({ entry: fc.constantFrom(...ENTRIES), bytes: fc.nat(3) }), {
  minLength: 5,
  maxLength: 5,
});

it('keeps sums equal to those over all partitions, and counts nothing while nothing changes', async () => {
  const property = fc.property(fc.array(PARTITIONS), (states) => {
    const sums: Record<string, number> = { a: 0, b: 0, c: 0 };
    let counted = 0;
    const changes = new PartitionChanges((_, { replicas }, bytes) => {
      counted++;
      for (const node of replicas) sums[node] = (sums[node] ?? 0) + bytes;
    });
    for (const state of states) {
      const update = () =>
        changes.update(
          state.map(({ entry }) => entry),
          (partition) => state[partition]?.bytes ?? 0,
        );
      update();
      for (const [node, sum] of Object.entries(sums))
        expect(sum).toBe(state.reduce((all, { entry, bytes }) => all + (entry.replicas.includes(node) ? bytes : 0), 0));
      counted = 0;
      update();
      expect(counted).toBe(0);
    }
  });
  await fc.assert(property, { seed: 1 });
});
