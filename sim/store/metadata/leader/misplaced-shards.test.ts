import { expect, it } from 'vitest';
import { MisplacedShards } from './misplaced-shards.ts';

it("forgets a node's shards only in the partitions that are outdated", () => {
  const partitions = [{}, {}] as never[];
  const misplaced = new MisplacedShards({} as never);
  for (const partition of partitions) misplaced.set(partition, 'a', new Map());
  misplaced.forget('a', (partition) => partition === partitions[0]);
  expect(partitions.map((partition) => misplaced.areSpare(partition, 'a'))).toEqual([false, true]);
});
