import { sum } from 'simple-statistics';
import { atLine, InputError } from '../../input/input-error.ts';
import { naming } from '../../input/notices.ts';
import { type ListingFormat, TIB } from '../device.ts';
import { CEPH_LACKS } from '../lacks.ts';
import { printedBytes } from '../sizes.ts';
import { SYSTEMS } from '../systems.ts';
import { type TreeNode, treeListing } from './tree-json.ts';

const HEADER = /^[ \t#]*ID\s+(?:CLASS\s+)?WEIGHT\s+(?:REWEIGHT|TYPE NAME)/im;
const ACCEPTED = 'accepted: whole lines as ceph prints them, or ceph osd df tree -f json';
const ROW = /^\s*-?\d+\s+\S/;
const SIZE_OR_WORD = /[\d.]+ (?:[KMGTPE]i)?B\b|\S+/g;

/** Ceph's default bucket types, from the top down. They restore the tree if pasted text has lost its indentation. */
const TYPES = ['root', 'region', 'zone', 'datacenter', 'room', 'pod', 'pdu', 'row', 'rack', 'chassis', 'host', 'osd'];
/**
 * Ceph may print a size with only two digits. If the CRUSH weight is within this share of it, the weight is used as the
 * exact size.
 */
const SIZE_ROUNDING = 0.05;
const WEIGHT_ROUNDING = 0.01;

interface Row {
  readonly node: TreeNode;
  readonly indent: number;
}

/** The text of `ceph osd df tree`, `osd df`, `osd tree` and `osd crush tree`, whose columns differ by release. */
export const cephText: ListingFormat = {
  name: 'ceph osd df tree',
  system: SYSTEMS.ceph,
  lacks: CEPH_LACKS,
  signature: HEADER,
  read(text) {
    const rows = parseRows(text.split(/\r\n|\n|\r/));
    linkChildren(rows);
    const nodes = rows.map(({ node }) => node);
    const weights = new Map(nodes.map(({ id, crush_weight = 0 }) => [id, crush_weight]));
    const short = nodes.filter(
      ({ id, children, crush_weight = 0 }) =>
        id < 0 && sum(children.map((child) => weights.get(child) ?? 0)) < (1 - WEIGHT_ROUNDING) * crush_weight,
    );
    const names = short.map(({ name }) => name);
    return treeListing(nodes, naming('bucket-lacks-disks', names, {}));
  },
};

function parseRows(lines: readonly string[]): Row[] {
  const [head = 0, second] = lines.flatMap((line, at) => (HEADER.test(line) ? at : []));
  if (second !== undefined)
    throw new InputError('found a second table; accepted: one, best that of ceph osd df tree', { line: second + 1 });
  const header = (lines[head] ?? '').toUpperCase().replace(/#|RAW |TYPE /g, '');
  const titles = header.replace('UP/DOWN', 'STATUS').replace('PRIMARY-AFFINITY', 'PRI-AFF').trim().split(/\s+/);
  const end = lines.findIndex((line, at) => at > head && /^\s*TOTAL\s|^\S*[$#] /.test(line));
  return lines.flatMap((line, at) =>
    at > head && (end < 0 || at < end) && ROW.test(line) ? atLine(at + 1, () => parseRow(line, titles)) : [],
  );
}

function parseRow(line: string, titles: readonly string[]): Row {
  const cells: string[] = line.match(SIZE_OR_WORD) ?? [];
  if (titles[1] === 'CLASS' && /^[\d.]+$/.test(cells[1] ?? '')) cells.splice(1, 0, '');
  const cell = (title: string) => cells[titles.indexOf(title)];
  const malformed = () => new InputError(`found '${line.trim()}'; ${ACCEPTED}`);
  const number = (title: string) => {
    const written = cell(title)?.replace(/^-?nan$/, '0');
    if (written !== undefined && !(Number(written) >= 0)) throw malformed();
    return written === undefined ? undefined : Number(written);
  };
  const id = Number(cells[0]);
  const weight = number('WEIGHT') ?? 0;
  if (id < 0) {
    const { 1: type, 2: name, index = 0 } = /(?<=\s)([a-z]\S*)\s+(\S+)\s*$/i.exec(line) ?? { 1: '', 2: '' };
    if (!type || !name || !titles.includes('NAME')) throw malformed();
    return { node: { id, name, type, children: [], crush_weight: weight }, indent: index };
  }
  if (cells.length !== titles.length && cell('STATUS') !== 'DNE') throw malformed();
  const node: TreeNode = {
    id,
    name: `osd.${id}`,
    type: 'osd',
    children: [],
    device_class: cell('CLASS'),
    crush_weight: weight,
    reweight: number('REWEIGHT'),
    status: cell('STATUS'),
    pgs: Number(cell('PGS')) || undefined,
    primary_affinity: number('PRI-AFF'),
    ...usageOf(weight, cell('SIZE'), cell('USE'), number('%USE')),
    kb_used_data: cell('DATA') === cell('USE') ? undefined : mostKbOf(cell('DATA')),
    kb_used_omap: mostKbOf(cell('OMAP')),
  };
  return { node, indent: line.indexOf(node.name) };
}

/** The largest size that rounds to this text. */
function mostKbOf(size: string | undefined): number | undefined {
  if (size === undefined || Number.parseFloat(size) === 0) return undefined;
  const most = size.replace(/[\d.]+/, (digits) => digits + (digits.includes('.') ? '5' : '.5'));
  return printedBytes(most, 1024) / 1024;
}

function usageOf(weight: number, size?: string, used?: string, percent?: number): Partial<TreeNode> {
  if (size === undefined) return {};
  const printed = printedBytes(size, 1024);
  const isRough = size.replace(/\D/g, '').length <= 2 && Math.abs(weight * TIB - printed) <= SIZE_ROUNDING * printed;
  const kb = Math.round((isRough ? weight * TIB : printed) / 1024);
  if (percent) return { kb, kb_used: Math.round((kb * percent) / 100) };
  return { kb, kb_used: used === undefined ? undefined : printedBytes(used, 1024) / 1024 };
}

/** Adds each row to the children of the bucket above it. */
function linkChildren(rows: readonly Row[]): void {
  const top = rows[0]?.indent ?? 0;
  const isIndented = rows.every(
    ({ indent, node }) => (indent - top) % 4 === 0 && (indent > top || !isWeightedDisk(node)),
  );
  const depthOf = ({ node: { type }, indent }: Row) => {
    if (isIndented || TYPES.includes(type)) return isIndented ? indent : TYPES.indexOf(type);
    throw new InputError(`has lost its indentation, which shows where a ${type} belongs; ${ACCEPTED}`);
  };
  let above: Row[] = [];
  for (const row of rows) {
    above = above.filter((bucket) => depthOf(bucket) < depthOf(row));
    above.at(-1)?.node.children.push(row.node.id);
    if (row.node.id < 0) above.push(row);
  }
}

/**
 * Whether a node is a disk with a weight. Such a disk is always inside a bucket; only stray disks stand at the top
 * level.
 */
function isWeightedDisk({ id, crush_weight }: TreeNode): boolean {
  return id >= 0 && crush_weight !== 0;
}
