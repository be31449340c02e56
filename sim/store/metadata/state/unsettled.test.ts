import { expect, it } from 'vitest';
import { codeOf } from '../../../algorithms/codes/code.ts';
import { NodeTable, newNodeRecord } from './node-table.ts';
import { Partition } from './partition.ts';
import { UnsettledPartitions } from './unsettled.ts';

const MACHINE = { diskId: 'disk', incarnation: 1, zone: 'a', rack: 'r1', host: 'h', weight: 1, capacityBytes: 1e9 };

it.each([
  [['up'], true],
  [['down'], false],
  [['down', 'up'], true],
] as const)('a partition whose former owners are %j has a copy to drop: %s', (states, isUnsettled) => {
  const nodes = new NodeTable();
  const partition = new Partition(0, codeOf(1, 2));
  for (const liveness of states) {
    nodes.put(newNodeRecord({ ...MACHINE, id: liveness }, liveness, 0));
    partition.former.set(liveness, 0);
  }
  expect(new UnsettledPartitions([partition], nodes).at(1).includes(partition)).toBe(isUnsettled);
});
