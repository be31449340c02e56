import { readFile } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { sharedData } from '../testdata/shared-data.ts';
import { readTopology } from './read.ts';

it('the disks of the real cluster of CERN stand in 2 rooms, 9 racks and 50 hosts', async (context) => {
  const file = sharedData(context, 'ceph-crush/cern_1131osd_topology.csv');
  const { devices } = readTopology(await readFile(file, 'utf8'));
  const count = (of: (device: (typeof devices)[number]) => string) => new Set(devices.map(of)).size;
  expect([devices.length, count(({ zone }) => zone), count(({ rack }) => rack), count(({ host }) => host)]).toEqual([
    1131, 2, 9, 50,
  ]);
});
