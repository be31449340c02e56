import { median } from 'simple-statistics';
import { sumOf } from '../../base/collections.ts';
import { atLine, InputError } from '../../input/input-error.ts';
import { naming } from '../../input/notices.ts';
import { type ListingFormat, TIB } from '../device.ts';
import { CEPH_LACKS } from '../lacks.ts';
import { printedBytes } from '../sizes.ts';
import { SYSTEMS } from '../systems.ts';
import { missingDisksError, type TreeNode, treeListing } from './tree-json.ts';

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
  /** The cell in the column SIZE, if there is one. */
  readonly size: string | undefined;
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
    const total = /^\s*TOTAL\s.*/m.exec(text)?.[0];
    const light = bucketsThatLackWeight(rows);
    refuseMissingRows(rows, light, total);
    const names = light.map(({ node }) => node.name);
    return treeListing(
      rows.map(({ node }) => node),
      naming('bucket-lacks-disks', names, {}),
    );
  },
};

/** The buckets that weigh more than the rows below them, from the top down. */
function bucketsThatLackWeight(rows: readonly Row[]): readonly Row[] {
  const weights = new Map<number, number>();
  // A bucket may weigh less than its own children, so each counts with the larger of the two.
  for (const { node } of rows.toReversed())
    weights.set(
      node.id,
      Math.max(
        node.crush_weight ?? 0,
        sumOf(node.children, (child) => weights.get(child) ?? 0),
      ),
    );
  const disks = rows.flatMap(({ node }) => (isWeightedDisk(node) ? (node.crush_weight ?? 0) : []));
  const halfDisk = disks.length > 0 ? median(disks) / 2 : 0;
  return rows.filter(({ node: { id, children, crush_weight = 0 } }) => {
    const lacking = crush_weight - sumOf(children, (child) => weights.get(child) ?? 0);
    return id < 0 && lacking > Math.min(halfDisk, WEIGHT_ROUNDING * crush_weight);
  });
}

/**
 * A bucket also lacks weight in output that is filtered by class, and in a map that was edited by hand. So rows are
 * missing only if it lacks size too, or if the text breaks off within it.
 *
 * @param light - The buckets that lack weight.
 * @param total - The row of totals, with which `ceph osd df` ends.
 */
function refuseMissingRows(rows: readonly Row[], light: readonly Row[], total: string | undefined): void {
  const byId = new Map(rows.map((row) => [row.node.id, row]));
  const childrenOf = ({ node }: Row) => node.children.flatMap((id) => byId.get(id) ?? []);
  const holdsLastRow = (row: Row): boolean => row === rows.at(-1) || childrenOf(row).slice(-1).some(holdsLastRow);
  const breaksOff = total === undefined && light.every(holdsLastRow);
  const short = light.findLast((row) => breaksOff || isLargerThan(row.size, childrenOf(row)));
  if (short !== undefined) throw missingDisksError(`the ${short.node.type} ${short.node.name}`);
  const disks = rows.filter(({ node }) => node.id >= 0);
  // The total may include a disk that is out, whose own row has no size.
  if (disks.every(({ node }) => node.kb) && isLargerThan(total?.match(SIZE_OR_WORD)?.[1], disks))
    throw missingDisksError('the row TOTAL');
}

/** Whether a printed size exceeds that of these rows by more than their rounding explains. */
function isLargerThan(size: string | undefined, rows: readonly Row[]): boolean {
  if (size === undefined || !/^\d/.test(size)) return false;
  const kbOf = (text: string) => printedBytes(text, 1024) / 1024;
  // Older releases cut digits off, so a size may lack twice as much as by rounding.
  const mostKb = ({ size: own = '0' }: Row) => 2 * (mostKbOf(own) ?? 0) - kbOf(own);
  return 2 * kbOf(size) - (mostKbOf(size) ?? 0) > sumOf(rows, mostKb);
}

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
    return { node: { id, name, type, children: [], crush_weight: weight }, indent: index, size: cell('SIZE') };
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
  return { node, indent: line.indexOf(node.name), size: cell('SIZE') };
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
