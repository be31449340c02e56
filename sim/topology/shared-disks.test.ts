import { expect, it } from 'vitest';
import { readTopology } from './read.ts';

const GIB = 1024 * 1024 * 1024;
const sizes = (...rows: string[]) =>
  readTopology(['disk.indices disk.used disk.total host node', ...rows].join('\n')).devices.map(
    ({ usedBytes = 0, capacityBytes = 0 }) => `${usedBytes / GIB} of ${capacityBytes / GIB}`,
  );

it('counts a disk once that two nodes of a host report', () => {
  expect(sizes('400gb 620gb 1000gb h a', '200gb 620gb 1000gb h b')).toEqual(['410 of 600', '210 of 400']);
});

it('keeps equal disks apart if one could not hold the data of both', () => {
  expect(sizes('300gb 320gb 1000gb h a', '300gb 320gb 1000gb h b')).toEqual(['320 of 1000', '320 of 1000']);
});

it('only doubts the disks of nodes with addresses of their own', () => {
  const text = 'disk.indices disk.used disk.total host node\n3gb 7gb 9gb g a\n3gb 7gb 9gb h b';
  expect(readTopology(text, { hasCode: true }).notices).toMatchObject([
    { kind: 'sizes-cut' },
    { facts: { groups: [['a', 'b']], isSure: false } },
    { kind: 'listing-lacks' },
  ]);
});
