import { execFileSync } from 'node:child_process';
import { beforeAll, expect, it } from 'vitest';
import { dumpsAround, folderWith, mappingOf } from '../testdata/clusters.ts';
import { requireCeph } from '../testdata/loopback-ceph.ts';
import { oldMap } from '../testdata/old-maps.ts';

beforeAll(requireCeph);

it.each([...Array(24).keys()])('maps as crushtool under straw buckets and weight sets: map %i', async (seed) => {
  const cwd = folderWith({ text: oldMap(seed) });
  const crushtool = (words: string) => execFileSync('crushtool', words.split(' '), { cwd, encoding: 'utf8' });
  crushtool('-c text -o map');
  const crush = JSON.parse(crushtool('-i map --dump'));
  for (const rule of [0, 1, 2, 3]) {
    const real = crushtool(`-i map --test --show-mappings --rule ${rule} --num-rep 4 --min-x 0 --max-x 255`);
    const mapping = await mappingOf({ cluster: dumpsAround(crush, rule) });
    expect(Object.values(mapping).map((osds) => `[${osds}]`)).toEqual(real.match(/\[.*\]/g));
    // Raising straw_calc_version leaves existing straw values unchanged, which only the PGs' locations reveal.
    const raised = { ...crush, tunables: { ...crush.tunables, straw_calc_version: 1 } };
    const pgs = Object.entries(mapping).map(([pgid, up]) => ({ pgid, up, stat_sum: { num_bytes: 0 } }));
    expect(await mappingOf({ cluster: dumpsAround(raised, rule, { pgs }) })).toEqual(mapping);
  }
});
