import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderForTest } from '../../testdata/folders.ts';
import { deviceOn } from '../device.ts';
import { parseShardTable, shardsBeside } from './shard-table.ts';

const NODES = [deviceOn('Iron Man', { assigned: 3 }), deviceOn('b', { assigned: 2 }), deviceOn('7', { assigned: 2 })];
const HEADER = 'index shard prirep state        docs store ip       node';
const ROWS = `logs  0     r      STARTED        10   1kb 10.0.0.2 b
logs  0     p      RELOCATING     20   2kb 10.0.0.1 Iron Man -> 10.0.0.3 x9-Q 7
logs  1     p      STARTED        30   3kb 10.0.0.3 7
logs  1     r      INITIALIZING            10.0.0.1 Iron Man
old   0     p      STARTED                 10.0.0.1 Iron Man
old   0     r      UNASSIGNED
2027  0     p      STARTED         0  208b 10.0.0.2 b
`;
const TABLE = `${HEADER}\n${ROWS}`;
const SHARDS = [
  { name: 'logs/0', bytes: 2048, nodes: ['b', 'Iron Man'], primary: 'Iron Man', replicas: ['b'] },
  { name: 'logs/1', bytes: 3072, nodes: ['7', 'Iron Man'], primary: '7', replicas: [] },
  { name: 'old/0', bytes: 1, nodes: ['Iron Man', undefined], primary: 'Iron Man', replicas: [] },
  { name: '2027/0', bytes: 208, nodes: ['b'], primary: 'b', replicas: [] },
];
const ENTRIES = [
  ['logs', '0', 'r', 'STARTED', '1kb', 'b'],
  ['logs', '0', 'p', 'RELOCATING', '2kb', 'Iron Man -> 10.0.0.3 x9-Q 7'],
  ['logs', '1', 'p', 'STARTED', '3072', '7'],
  ['logs', '1', 'r', 'INITIALIZING', null, 'Iron Man'],
  ['old', '0', 'p', 'STARTED', null, 'Iron Man'],
  ['old', '0', 'r', 'UNASSIGNED', null, null],
  ['2027', '0', 'p', 'STARTED', '208b', 'b'],
].map(([index, shard, prirep, state, store, node]) => ({ index, shard, prirep, state, store, node }));
const REORDERED = ENTRIES.map(({ index, shard, prirep, state, store, node }) =>
  [node, store, index, shard, prirep, state, node ? '' : 'NODE_LEFT'].join(' '),
);
const withDataset = (text: string) => text.replace('store', 'store dataset').replace(/\d+k?b /g, '$&9gb ');

function folderWith(files: Record<string, string | Buffer>): string {
  const folder = folderForTest();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return join(folder, 'allocation.txt');
}

it.each([
  ['with a header', TABLE],
  ['without a header', ROWS],
  ['with the column dataset', withDataset(TABLE)],
  ['with that column and no header', withDataset(ROWS)],
  ['with other columns', ['node store index shard prirep state unassigned.reason', ...REORDERED].join('\n')],
  ['between prompts', `$ curl 'es:9200/_cat/shards?v'\n${TABLE}$ exit\n`],
  ['with tabs', TABLE.replace(/ +/g, '\t')],
  ['with a BOM and CRLF', `\ufeff${TABLE.replaceAll('\n', '\r\n')}`],
  ['as UTF-16', Buffer.from(`\ufeff${TABLE}`, 'utf16le')],
  ['as JSON', JSON.stringify(ENTRIES)],
  ['as pretty JSON', JSON.stringify(ENTRIES, null, 2)],
])('reads _cat/shards %s', async (_, text) => {
  expect(await shardsBeside(folderWith({ saved: text }), NODES)).toEqual(SHARDS);
});

it.each([
  ['index shard prirep state\nlogs 0 p STARTED', 'line 1: found no column node; accepted: the output of _cat/shards?v'],
  [`${TABLE}logs 2 p STARTED`, 'line 9: found no node'],
  [`${TABLE}logs 2 p STAR`, 'line 9: found no node'],
  [TABLE.replace('3kb', 'big'), "line 4: store: found 'big'"],
  [JSON.stringify([{ prirep: 'p', node: 'b' }]), 'JSON entry 1: found no index'],
  [JSON.stringify(ENTRIES).slice(0, -9), 'is not valid JSON'],
  [TABLE.replaceAll(' b\n', ' c\n'), 'has 0 of its shards on b, where the listing has 2'],
  [TABLE + 'new 0 p STARTED 1 1b 10.0.0.2 b\n'.repeat(3), 'has 5 of its shards on b, where the listing has 2'],
  [`${TABLE}new 0 p STARTED 1 1b 10.0.0.9 Mr X`, 'has shards on Mr X, for which the listing has no disk'],
])('names the mistake in table %#', (text, message) => {
  expect(() => parseShardTable(text, NODES)).toThrow(message);
});

it('allows for an index that was created after the listing was saved', () => {
  expect(parseShardTable(`${TABLE}new 0 p STARTED 1 1b 10.0.0.2 b`, NODES)).toHaveLength(5);
});

it('takes the table that matches, and refuses a folder in which none does', async () => {
  const other = TABLE.replaceAll(' b\n', ' c\n');
  expect(await shardsBeside(folderWith({ 'a.txt': other, 'b.txt': TABLE }), NODES)).toEqual(SHARDS);
  await expect(shardsBeside(folderWith({ 'a.txt': other }), NODES)).rejects.toThrow('a.txt has 0 of its shards on b');
});

it('takes no notes or scripts for a table', async () => {
  const files = { 'save.sh': 'curl es/_cat/shards?h=index,shard,prirep,node', notes: 'prirep says which shard leads' };
  expect(await shardsBeside(folderWith(files), NODES)).toBeUndefined();
});
