import seedrandom from 'seedrandom';
import { mean } from 'simple-statistics';
import { expect, it } from 'vitest';
import { parseCode } from '../../algorithms/codes/code.ts';
import { SYSTEMS, type System } from '../../topology/systems.ts';
import { repairMsOf } from './repair-time.ts';

function busiestShareOf(hosts: number, code: string, system: System, partitions: number): number {
  const nodes = Array.from({ length: 48 }, (_, i) => ({ weight: 1, zone: '', rack: '', host: `h${i % hosts}` }));
  const repair = { bytes: 1, bytesPerS: 1_000, waitMs: 0 };
  const design = { hardware: { nodes, topology: { system } }, code: parseCode(code), partitions, repair } as never;
  return repairMsOf(design, { sets: [[...nodes.keys()]] });
}

it.each([
  ['all disks, which send and receive', 12, '3', SYSTEMS.any, 2 / 47],
  ['the other disks of one of three hosts', 3, '3', SYSTEMS.any, 1 / 15],
  ['all disks, which send four shards for one', 12, '4+2', SYSTEMS.any, 5 / 47],
  ['the neighbours of a coded disk in Ceph', 12, '4+2', SYSTEMS.ceph, 1 / 3],
])('a repair is as slow as %s', (_, hosts, code, system, share) => {
  expect(busiestShareOf(hosts, code, system, Infinity)).toBeCloseTo(share, 5);
});

it('a repair in Ceph waits for the receiver that CRUSH happens to favour', () => {
  const random = seedrandom('receivers');
  const drawMost = () => {
    const counts = new Array(15).fill(0);
    for (let shard = 0; shard < 96; shard++) counts[Math.floor(15 * random())]++;
    return Math.max(...counts) / 96;
  };
  const drawn = mean(Array.from({ length: 500 }, drawMost));
  expect(busiestShareOf(3, '3', SYSTEMS.ceph, 1_536) / drawn).toBeCloseTo(1, 0.8);
  expect(busiestShareOf(3, '3', SYSTEMS.any, 1_536)).toBeCloseTo(1 / 15, 5);
});
