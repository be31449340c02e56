import { dirname, join } from 'node:path';
import { withoutControlCharacters } from '../../base/control-characters.ts';
import { jsonIn } from '../../input/embedded-json.ts';
import { isObject } from '../../input/fields.ts';
import { InputError, inField } from '../../input/input-error.ts';
import { readText } from '../../input/read-text.ts';
import { type Device, storedOn } from '../device.ts';
import { printedBytes } from '../sizes.ts';
import { filesBeside } from './in-folder.ts';
import { eachLine } from './lines.ts';

/** Reads which of Elasticsearch's nodes hold each shard from the output of `_cat/shards`. */

export interface ListedShard {
  readonly name: string;
  /** The size of its largest copy. Replicas may lag behind, but a new copy gets all that the primary has. */
  readonly bytes: number;
  /** For each copy, the node that it is assigned to; undefined for an unassigned one. */
  readonly nodes: readonly (string | undefined)[];
  readonly primary: string | undefined;
  /** The nodes whose copies can take over from the primary. */
  readonly replicas: readonly string[];
}

interface Copy {
  readonly shard: string;
  readonly node: string | undefined;
  /** The node that it is moving to, which the listing counts too. */
  readonly target: string | undefined;
  /** `p` or `r` for a copy that can send. */
  readonly role: string;
  readonly bytes: number;
}

type Row = Readonly<Record<string, unknown>>;

const ACCEPTED = 'accepted: the output of _cat/shards?v';
const NEEDED = ['index', 'shard', 'prirep', 'node'];
/** These cells are empty for a closed index, and for a copy that is still being made. */
const SIZES = ['docs', 'store', 'dataset'];
const PLACES = ['ip', 'id', 'node'];
const JSON_FIELD = /"prirep"\s*:/;
const HEADER = /^(?=.*(?:^|\s)prirep(?:\s|$))(?=.*(?:^|\s)(?:shard|node)(?:\s|$))[\w. \t]+$/m;
/** Notes may have a line like a header, but no row of a primary or a replica follows it. */
const HEADER_AND_ROW = /\bprirep\b.*\s+(?:.*[ \t])?[prs](?:\s|$)/;
const DEFAULT_ROW = /^[ \t]*\S+[ \t]+\d+[ \t]+[prs][ \t]+(?:STARTED|RELOCATING|INITIALIZING|UNASSIGNED)\b/m;
const SIZE = /^\d+(?:[.,]\d+)?(?:[kmgtp]?b)?$/i;
const ADDRESS = /^(?:\d+(?:\.\d+){3}|[\da-f]*:[\da-f:]+)$/i;
/** Follows the node of a copy that is moving: the address, id and name of its target. */
const RELOCATION = / -> \S+ \S+ (\S+)/;
/** Stands for the blanks within a node's name while a line is split into cells. */
const GLUE = '\u0001';
/** Indices come and go between two requests, so a node's counts may differ by this many shards, or by this share. */
const MAX_DRIFT = { shards: 2, share: 0.1 };
const MAX_FILE_BYTES = 64 * 1024 * 1024;

/**
 * The shards of the first `_cat/shards` in the listing's folder that matches its nodes; undefined if there is none.
 *
 * @throws InputError if the folder has such output, but none that can be used
 */
export async function shardsBeside(
  path: string,
  nodes: readonly Device[],
): Promise<readonly ListedShard[] | undefined> {
  let refusal: string | undefined;
  for (const file of await filesBeside(path, /shard/i)) {
    const text = await readText(join(dirname(path), file), MAX_FILE_BYTES).catch(() => '');
    try {
      const shards = parseShardTable(text, nodes);
      if (shards) return shards;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      refusal ??= error.about(file);
    }
  }
  if (refusal === undefined) return undefined;
  throw new InputError(
    `has an unusable _cat/shards in its folder: ${withoutControlCharacters(refusal)}. ` +
      'Without that file, the time is a range',
  );
}

/** Undefined for any other text. @throws InputError */
export function parseShardTable(pasted: string, nodes: readonly Device[]): readonly ListedShard[] | undefined {
  const text = pasted.replaceAll('\u00a0', ' ');
  const copies: Copy[] = [];
  if (JSON_FIELD.test(text)) {
    const rows = jsonIn(text).flat().filter(isObject);
    for (const [at, row] of rows.entries())
      if ('prirep' in row) copies.push(inField(`has a mistake in JSON entry ${at + 1}`, () => copyOf(row)));
  } else if (DEFAULT_ROW.test(text) || (HEADER_AND_ROW.test(text) && HEADER.test(text)))
    eachRow(text, nodes, (row) => copies.push(copyOf(row)));
  else return undefined;
  requireMatch(copies, nodes);
  return Array.from(
    Map.groupBy(copies, ({ shard }) => shard),
    ([name, own]) => ({
      name,
      // Without sizes, all shards count alike.
      bytes: Math.max(1, ...own.map(({ bytes }) => bytes)),
      nodes: own.map(({ node }) => node),
      primary: own.find(({ role }) => role === 'p')?.node,
      replicas: own.flatMap(({ role, node }) => (role === 'r' && node ? node : [])),
    }),
  );
}

function copyOf(row: Row): Copy {
  const cell = (title: string) => String(row[title] ?? '').trim();
  const [node = '', moving] = cell('node').split(' -> ');
  const isUnassigned = node === '' && ['', 'UNASSIGNED'].includes(cell('state'));
  const lacking = NEEDED.find((title) => cell(title) === '' && !(title === 'node' && isUnassigned));
  if (lacking) throw new InputError(`found no ${lacking}; ${ACCEPTED}`);
  if (!/^\d+$/.test(cell('shard')) || !/^[prs]$/.test(cell('prirep')))
    throw new InputError(`found '${cell('shard')} ${cell('prirep')}' as shard and prirep; ${ACCEPTED}`);
  return {
    shard: `${cell('index')}/${cell('shard')}`,
    node: node || undefined,
    target: moving?.split(' ').slice(2).join(' '),
    role: cell('state') === 'INITIALIZING' ? '' : cell('prirep'),
    bytes: cell('store') === '' ? 0 : inField('store', () => printedBytes(cell('store'), 1024)),
  };
}

function eachRow(text: string, nodes: readonly Device[], add: (row: Row) => void): void {
  const spaced = nodes.map(({ name }) => name).filter((name) => name.includes(' '));
  spaced.sort((a, b) => b.length - a.length);
  const glued = (part: string) => part.replaceAll(' ', GLUE);
  let header: readonly string[] | undefined;
  eachLine(text, (line) => {
    if (line.includes('prirep') && HEADER.test(line)) {
      const titles = line.split(/\s+/);
      const lacking = NEEDED.find((title) => !titles.includes(title));
      if (lacking) throw new InputError(`found no column ${lacking}; ${ACCEPTED}`);
      header = titles;
      return;
    }
    if (!(header ? /(?:^|\s)[prs](?:\s|$)/ : DEFAULT_ROW).test(line)) return;
    const cells = spaced
      .reduce((rest, name) => rest.replaceAll(` ${name} `, ` ${glued(name)} `), ` ${line.replace(/\s+/g, ' ')} `)
      .replace(RELOCATION, glued)
      .trim()
      .split(' ');
    const titles = header ? filledTitles(header, cells) : defaultTitles(cells);
    const node = titles.indexOf('node');
    // The name of a node that is not listed may have blanks too.
    const spare = cells.length - titles.length;
    if (node >= 0 && spare > 0) cells.splice(node, spare + 1, cells.slice(node, node + spare + 1).join(' '));
    add(Object.fromEntries(titles.map((title, at) => [title, cells[at]?.replaceAll(GLUE, ' ')])));
  });
}

/** The titles of the cells that are not empty in this row. */
function filledTitles(header: readonly string[], cells: readonly string[]): readonly string[] {
  if (cells.includes('UNASSIGNED')) return header.filter((title) => !SIZES.includes(title) && !PLACES.includes(title));
  const titles = header.filter((title) => !/^(?:unassigned|recoverysource)\./.test(title));
  return cells.length < titles.length ? titles.filter((title) => !SIZES.includes(title)) : titles;
}

/** The titles of a row without a header. Which sizes it has depends on the version, and on the copy's state. */
function defaultTitles(cells: readonly string[]): readonly string[] {
  const first = ['index', 'shard', 'prirep', 'state'];
  if (cells.includes('UNASSIGNED')) return first;
  const between = cells.slice(first.length, -1);
  const sizes = [...between, ''].findIndex((cell) => !SIZE.test(cell));
  const address = ADDRESS.test(between[sizes] ?? '') ? ['ip'] : [];
  return [...first, ...(sizes === 1 ? ['store'] : SIZES.slice(0, sizes)), ...address, 'node'];
}

/** A table of another cluster, another day or only some indices would name the wrong senders. */
function requireMatch(copies: readonly Copy[], nodes: readonly Device[]): void {
  const places = Map.groupBy(
    copies.flatMap(({ node, target }) => [node, target]),
    (name) => name,
  );
  const refuse = (what: string) =>
    new InputError(`${what}; ${ACCEPTED} for all indices, saved together with the listing`);
  for (const node of nodes) {
    const count = places.get(node.name)?.length ?? 0;
    const { name, assigned } = node;
    const hasDrifted = Math.abs(count - (assigned ?? count)) > Math.max(MAX_DRIFT.shards, MAX_DRIFT.share * count);
    if (hasDrifted || (count === 0 && (assigned ?? storedOn(node)) > 0))
      throw refuse(`has ${count} of its shards on ${name}, where the listing has ${assigned ?? 'data'}`);
  }
  const listed = new Set(nodes.map(({ name }) => name));
  const stranger = copies.find(({ node }) => node !== undefined && !listed.has(node));
  if (stranger) throw refuse(`has shards on ${stranger.node}, for which the listing has no disk`);
}
