import { expect, it } from 'vitest';
import { parseCode } from '../../algorithms/codes/code.ts';
import { SYSTEMS } from '../../topology/systems.ts';
import { repairMsOf } from './repair-time.ts';

it.each([
  ['all disks, which send and receive', 12, '3', SYSTEMS.any, 2 / 47],
  ['the other disks of one of three hosts', 3, '3', SYSTEMS.any, 1 / 15],
  ['all disks, which send four shards for one', 12, '4+2', SYSTEMS.any, 5 / 47],
  ['the neighbours of a coded disk in Ceph', 12, '4+2', SYSTEMS.ceph, 1 / 3],
])('a repair is as slow as %s', (_, hosts, code, system, share) => {
  const nodes = Array.from({ length: 48 }, (_, i) => ({ weight: 1, zone: '', rack: '', host: `h${i % hosts}` }));
  const repair = { bytes: 1, bytesPerS: 1, waitMs: 0 };
  const design = Object({ hardware: { nodes, topology: { system } }, code: parseCode(code), repair });
  expect(repairMsOf(design, { sets: [[...nodes.keys()]] })).toBeCloseTo(1_000 * share);
});
