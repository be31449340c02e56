import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { needsShared } from '../../../testdata/shared-data.ts';
import { ask, dumpsOf, folderWith, mappingOf, unzipped } from '../testdata/clusters.ts';

const DATA = needsShared('data/ceph-what-if');
const expectedOf = (name: string) => JSON.parse(readFileSync(`${DATA}/expected.json`, 'utf8'))[name];

describe.each(['small-24', 'racks-104', 'real-876'])('%s', (name) => {
  const cluster = `${DATA}/${name}`;

  it.each(['host-out', 'osd-out', 'osd-reweighted', 'host-added'] as const)(
    'agrees with Ceph on %s',
    { tags: 'full' },
    async (kind) => {
      const expected = expectedOf(name).changes[kind];
      const changes = {
        'host-out': { drain: [`host:${expected.host}`] },
        'osd-out': { lose: [`osd.${expected.osd}`] },
        'osd-reweighted': { reweight: [{ target: `osd.${expected.osd}`, factor: expected.reweight }] },
        'host-added': { after: `${cluster}/${kind}` },
      };
      // `osdmaptool` ignores the backfills under way.
      const dumps = dumpsOf(cluster);
      dumps['osd-dump'].pg_temp = [];
      const question = { cluster: folderWith(dumps), ...changes[kind] };
      const mapped = Object.entries(await mappingOf(question)).map(([pg, osds]) => `${pg}\t[${osds}]`);
      expect(mapped).toEqual(unzipped(`${cluster}/${kind}/pgs.txt.gz`).match(/^\d+\.\w+\t\[.*\]/gm));
      const { result } = await ask(question);
      expect(result).toMatchObject({ shardsToMove: expected.shardsMoved, disksOverLimit: expected.osdsOver90Percent });
      expect(result.bytesToMove / expected.bytesMoved).toBeCloseTo(1, 4);
      expect(result.fullest.percent).toBeCloseTo(expected.fullestHddPercent, 1);
    },
  );
});

it('balances racks-104 as far as osdmaptool with a third of its bytes', async () => {
  const tool = expectedOf('racks-104').upmap['deviation-1'];
  const { result } = await ask({ cluster: `${DATA}/racks-104`, balance: tool.fullestHddPercent / 100 });
  expect(result.fullest.percent).toBeLessThanOrEqual(tool.fullestHddPercent);
  expect(result.bytesToMove).toBeLessThan(tool.bytesMoved / 3);
});
