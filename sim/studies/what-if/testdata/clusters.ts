import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { folderForTest } from '../../../testdata/folders.ts';
import { assessCeph } from '../dumps/assess.ts';
import { loadCluster } from '../pgs/load.ts';
import type { WhatIfQuestion } from '../question.ts';

export const SMALL = 'scenarios/examples/small-24';

/**
 * Made up, and given to a monitor of Ceph 16.2.15: 5 racks of 3 hosts, each with two hard disks and then an SSD. It has
 * five pools with unusual rules, and random upmaps. `rules-45-pgs.json.gz` has the mappings of `osdmaptool`.
 */
export const RULES = 'sim/studies/what-if/testdata/rules-45';

/**
 * Dumps made for this project, without most of the fields that are not read. They are of Ceph 16.2.15 with up to 12
 * OSDs; `ws-positions`, `straw-a`, `mixed-a` and `three-hosts` are made up, and mapped by `crushtool`.
 */
export function recorded(name: string) {
  return JSON.parse(unzipped('sim/studies/what-if/testdata/recorded.json.gz'))[name];
}

export function unzipped(file: string): string {
  return (file.endsWith('.gz') ? gunzipSync(readFileSync(file)) : readFileSync(file)).toString();
}

export function ask(question: WhatIfQuestion) {
  return assessCeph(question, '.', async () => {});
}

export async function mappingOf(question: WhatIfQuestion): Promise<Record<string, readonly number[]>> {
  const { cluster } = await loadCluster(question, '.');
  return Object.fromEntries(cluster.pgs.map(({ id, osds }) => [id, osds]));
}

export function folderWith(files: Readonly<Record<string, unknown>> = {}): string {
  const folder = folderForTest();
  for (const [name, content] of Object.entries(files))
    if (content !== undefined)
      writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
  return folder;
}

/** The parsed files of a cluster, by their names without ending. */
export function dumpsOf(cluster: string) {
  const files = readdirSync(cluster).filter(
    (name) => /^[a-z-]+(\.json(\.gz)?)?$/.test(name) && statSync(join(cluster, name)).isFile(),
  );
  return Object.fromEntries(
    files.map((name) => [name.replace(/\.json.*/, ''), JSON.parse(unzipped(join(cluster, name)))] as const),
  );
}

/** A copy of the cluster in which the commands of these scripts have run. */
export function withScripts(cluster: string, scripts: readonly string[]): string {
  const dumps = dumpsOf(cluster);
  dumps['osd-dump'].pg_upmap_items ??= [];
  for (const [, pgid, ids = ''] of scripts.join('').matchAll(/^ceph osd (?:rm-)?pg-upmap-items (\S+)([ \d]*)/gm)) {
    const pairs = ids.matchAll(/(\d+) (\d+)/g);
    const mappings = Array.from(pairs, ([, from, to]) => ({ from: Number(from), to: Number(to) }));
    // If a PG has several entries, the last one counts.
    dumps['osd-dump'].pg_upmap_items.push({ pgid, mappings });
  }
  return folderWith(dumps);
}

/** An empty cluster with this CRUSH map. Its 256 PGs of 4 shards are the inputs 0 to 255 of `crushtool --test`. */
export function dumpsAround(
  crush: { readonly devices: readonly { id: number }[] },
  rule: number,
  more = {},
  ofPool = {},
): string {
  const pool = {
    pool: 0,
    pool_name: 'all',
    flags: 0,
    type: 1,
    size: 4,
    min_size: 2,
    pg_num: 256,
    pg_placement_num: 256,
  };
  return folderWith({
    crush,
    map: {
      pools: [{ ...pool, crush_rule: rule, ...ofPool }],
      osds: crush.devices.map(({ id }) => ({ osd: id, up: 1, weight: 1 })),
    },
    disks: { nodes: crush.devices.map(({ id }) => ({ id, kb: 1e9, kb_used: 0 })) },
    df: { pools: [{ id: 0, stats: { stored: 0 } }] },
    ...more,
  });
}
