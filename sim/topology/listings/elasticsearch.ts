import { hasJson, jsonIn } from '../../input/embedded-json.ts';
import { isObject } from '../../input/fields.ts';
import { InputError } from '../../input/input-error.ts';
import { formatBytes } from '../../units.ts';
import { type Device, deviceOn, type ListingFormat, leftOut } from '../device.ts';
import { MIN_UNITLESS_BYTES, printedBytes } from '../sizes.ts';
import { eachLine } from './lines.ts';

type Row = Readonly<Record<string, unknown>>;

/** The columns of output without a header. */
const DEFAULT_TITLES = 'shards disk.indices disk.used disk.avail disk.total disk.percent host ip node'.split(' ');
/** Later versions of Elasticsearch 8 add three columns after the first, and one at the end. */
const NEWER_TITLES = ['shards', 'undesired', 'write load', 'forecast', ...DEFAULT_TITLES.slice(1), 'node.role'];
const MAX_SHARD_RATIO = 1.2;
const FIVE_SIZES = /(?: +[\d.]+[kmgtp]?b){5} /;

/** Elasticsearch and OpenSearch, as text or JSON. They list no zones. */
export const elasticsearch: ListingFormat = {
  name: '_cat/allocation',
  signature: /(?:^|\s)disk\.total\s|"disk\.total"\s*:|^ *\d+(?: +\d+ +\S+ +\S+b)?(?: +[\d.]+[kmgtp]?b){4} +\d+ /m,
  read(text) {
    const devices: Device[] = [];
    const unsized: string[] = [];
    const shardBytes: number[] = [];
    const add = (row: Row) => {
      const cell = (title: string) => String(row[title] ?? '');
      const name = cell('node') || cell('host') || cell('ip');
      if (name === '') throw new InputError('names no node; accepted: the columns of _cat/allocation?v');
      if (cell('disk.total') === '') {
        if (name !== 'UNASSIGNED') unsized.push(name);
        return;
      }
      const capacityBytes = printedBytes(cell('disk.total'), 1024);
      if (capacityBytes < MIN_UNITLESS_BYTES)
        throw new InputError(`has a disk.total of ${cell('disk.total')}; accepted: sizes with units, or bytes=b`);
      const usedBytes = cell('disk.used') === '' ? undefined : printedBytes(cell('disk.used'), 1024);
      if (usedBytes !== undefined && Number(cell('shards')) > 0) shardBytes.push(usedBytes / Number(cell('shards')));
      devices.push(deviceOn(cell('host') || cell('ip') || name, { name, capacityBytes, usedBytes }));
    };
    if (hasJson(text)) jsonIn(text).flat().filter(isObject).forEach(add);
    else eachRow(text, add);
    return { devices, warnings: [...leftOut(unsized, 'they report no disk'), ...unequalShards(shardBytes)] };
  },
};

/** A run cuts the used bytes into equal partitions, so its counts follow the listed ones only if shards are alike. */
function unequalShards(meanBytes: readonly number[]): string[] {
  const [least, most] = [Math.min(...meanBytes), Math.max(...meanBytes)];
  if (most <= MAX_SHARD_RATIO * least) return [];
  return [
    `the listed shard counts are not used: a node's shards average ${formatBytes(least)} to ${formatBytes(most)}, ` +
      'but a run makes all equal, so balancing by count evens out bytes here and would not in your cluster',
  ];
}

function eachRow(text: string, add: (row: Row) => void): void {
  let titles = text.includes('disk.total') ? [] : FIVE_SIZES.test(text) ? NEWER_TITLES : DEFAULT_TITLES;
  eachLine(text, (line) => {
    const cells = line.split(/\s+/);
    if (cells.includes('disk.total')) titles = cells;
    const isRow = titles[0] === 'shards' ? /^\d+\s/ : /(?:^|\s)\d[\d.]*[kmgtp]?b?(?:\s|$)/;
    if (titles.length === 0 || !isRow.test(line) || cells.includes('UNASSIGNED')) return;
    const [node, spare] = [titles.indexOf('node'), cells.length - titles.length];
    // Empty cells vanish among the blanks, and a node's name may hold blanks.
    if (spare < 0) return add({ node: node === 0 ? cells[0] : cells.at(node - titles.length) });
    if (node >= 0) cells.splice(node, spare + 1, cells.slice(node, node + spare + 1).join(' '));
    add(Object.fromEntries(titles.map((title, at) => [title, cells[at]])));
  });
}
