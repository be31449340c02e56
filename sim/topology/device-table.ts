import { groupBy } from '../base/collections.ts';
import { bytesPer, splitSize } from '../base/units.ts';
import { atLine, InputError, inField } from '../input/input-error.ts';
import { naming, noticeIf } from '../input/notices.ts';
import { numbersLike } from '../input/numbers.ts';
import { type Row, type Table, tableOf } from '../input/table.ts';
import { type Notice, notice } from '../notices/notice.ts';
import { type Device, deviceOn, type Listing, TIB } from './device.ts';
import { MIN_UNITLESS_BYTES } from './sizes.ts';

const UNITS = ['bytes', 'kb', 'kib', 'mb', 'mib', 'gb', 'gib', 'tb', 'tib', 'pb', 'pib'];

function withUnits(...names: readonly string[]): string[] {
  return names.flatMap((name) => [...UNITS.map((unit) => `${name} ${unit}`), name]);
}

/** Accepted titles of each column. */
const COLUMNS = {
  weight: ['weight', 'crush_weight'],
  name: ['name', 'osd', 'disk', 'device', 'drive'],
  host: ['host', 'hostname', 'node', 'server', 'machine'],
  rack: ['rack'],
  zone: ['zone', 'az', 'availability zone', 'failure domain'],
  datacenter: ['datacenter', 'datacentre', 'dc', 'site'],
  room: ['room'],
  region: ['region'],
  root: ['root'],
  deviceClass: ['class', 'device_class', 'tier', 'media', 'disk type'],
  state: ['state', 'status'],
  reweight: ['reweight'],
  free: withUnits('free', 'avail', 'available'),
  capacity: withUnits('capacity', 'size', 'total', 'disk size', 'disk total'),
  used: [...withUnits('used', 'usage', 'disk used'), 'used %', 'use %', '% used', '% use'],
};
type Column = keyof typeof COLUMNS;

const HEALTHY = /^(?:up|in|ok|un|online|active|healthy|normal|ready|running|live|alive|good|in service)?$/i;

/** Matches titles of unused columns that may change the answer: disk counts, health states and capacity limits. */
const SIGNIFICANT_TITLES =
  /^(?:up|in|out|down)$|disks|drives|osds|\bcount\b|qty|quantity|drain|decom|health|stat[eu]|limit|reserv/i;
const REDUNDANCY_TITLES = /^(?:rf|ec|code)$|replica|copies|erasure|redundan/i;
/** The share of a disk by which rounded sizes may fail to add up. */
const ROUNDING = 0.03;

/** Zones are read from the first of these columns that has more than one value. */
const ZONE_COLUMNS = ['zone', 'datacenter', 'room', 'region'] as const;

/**
 * Parses a table with a header and one line for each disk or host. Undefined if it has neither weights nor capacities.
 *
 * @throws InputError that names the line and the column.
 */
export function parseDeviceTable(text: string): Listing | undefined {
  const table = tableOf(text, COLUMNS, { hasHints: true });
  if (table?.columns.weight === undefined && table?.columns.capacity === undefined) return undefined;
  const place = locationReader();
  const levels = ZONE_COLUMNS.filter((column) => table.columns[column] !== undefined);
  const divides = (column: Column) => new Set(table.rows.map((row) => place(row, column))).size > 1;
  const zone = levels.find(divides) ?? levels[0] ?? 'zone';
  const unused = [...table.ignored, ...levels.flatMap((level) => (level !== zone && table.title(level)) || [])];
  const titled = groupBy(unused, (title) => [REDUNDANCY_TITLES, SIGNIFICANT_TITLES].find((kind) => kind.test(title)));
  const unusedOf = (kind?: RegExp) =>
    naming('columns-unused', titled.get(kind) ?? [], {}, kind ? 'decisive' : 'detail');
  const notices = [...unusedOf(SIGNIFICANT_TITLES), ...unusedOf()];
  const sizes = (column: 'capacity' | 'used' | 'free', wholes: readonly number[] = []) => {
    try {
      return readSizes(table, column, wholes);
    } catch (error) {
      // Beside weights, a column such as `size` or `usage` may mean something else.
      const isNeeded =
        (table.columns.weight === undefined && column !== 'free') || unitInTitle(table, column) === 'bytes';
      if (isNeeded || !(error instanceof InputError)) throw error;
      notices.push(notice('column-unreadable', 'decisive', { error: error.message }));
      return [];
    }
  };
  const weight = numberReader(table, 'weight');
  const capacities = sizes('capacity');
  const reweight = numberReader(table, 'reweight');
  const used = sizes('used', capacities);
  const free = capacities.length > 0 ? sizes('free', capacities) : [];
  const freeTitle = table.title('free');
  if (capacities.length === 0 && freeTitle)
    notices.push(notice('free-without-capacity', 'decisive', { title: freeTitle }));
  const isNamed = table.samples('host').length > 0;
  const devices = table.rows.flatMap((row, at) =>
    atLine(row.line, () => {
      const capacityBytes = capacities[at];
      const usage = usageOf(capacityBytes, used[at], free[at]);
      const share = (weight(row) ?? (capacityBytes ?? 0) / TIB) * (reweight(row) ?? 1);
      const state = HEALTHY.test(row.cell('state')) ? undefined : row.cell('state').replace(/\s+/g, ' ');
      if (state === undefined && ((share === 0 && !usage.usedBytes) || capacityBytes === 0)) return [];
      if (row.cell('host') === '' && isNamed)
        throw new InputError('host: found nothing; accepted: a name on each line');
      const host = place(row, 'host') || `host-${row.line - 1}`;
      return deviceOn(host, {
        weight: capacityBytes === 0 ? 0 : share,
        state,
        deviceClass: row.cell('deviceClass').toLowerCase(),
        ...usage,
        root: place(row, 'root'),
        zone: place(row, zone),
        rack: place(row, 'rack'),
        // 5 in the column `osd` is osd.5.
        name: row.cell('name').replace(/^\d+$/, (id) => `${table.title('name')?.toLowerCase()}.${id}`) || host,
      });
    }),
  );
  return {
    devices,
    notices: [...notices, ...spreadsheetNotices(table, devices)],
    codeNotices: unusedOf(REDUNDANCY_TITLES),
  };
}

/**
 * A disk's usage. Space that is neither used nor free is reserved or belongs to another program, and counts as
 * `otherBytes`.
 */
function usageOf(capacityBytes?: number, usedBytes?: number, freeBytes?: number): Partial<Device> {
  if (capacityBytes === undefined || freeBytes === undefined) return { capacityBytes, usedBytes };
  const takenBytes = Math.max(0, capacityBytes - freeBytes);
  const otherBytes = takenBytes - (usedBytes ?? takenBytes);
  if (otherBytes > ROUNDING * capacityBytes) return { capacityBytes, usedBytes: takenBytes, otherBytes };
  return { capacityBytes, usedBytes: usedBytes ?? takenBytes };
}

/** Notices about likely damage from a spreadsheet, which saves a merged cell only once, and 80 % as 0.8. */
function spreadsheetNotices(table: Table<Column>, devices: readonly Device[]): Notice[] {
  const hosts = (isSo: (device: Device) => boolean) => devices.filter(isSo).map(({ host }) => host);
  const levels = (['zone', 'rack'] as const).filter((level) => devices.some((each) => each[level]));
  const fillOf = ({ usedBytes = 0, capacityBytes }: Device) => usedBytes / (capacityBytes || Infinity);
  const fullest = devices.reduce((most, each) => Math.max(most, fillOf(each)), 0);
  const areShares = unitInTitle(table, 'used') === '%' && fullest > 0 && fullest <= 0.01;
  return [
    ...levels.flatMap((level) =>
      naming(
        'hosts-without-place',
        hosts((each) => !each[level]),
        { level },
      ),
    ),
    ...naming(
      'hosts-as-one',
      hosts(({ host }) => /\[\d+[-,].*\]|\d\.\.+\w|\w, ?\w/.test(host)),
      {},
    ),
    ...naming(
      'hosts-over-capacity',
      hosts((each) => fillOf(each) > 1),
      {},
    ),
    ...noticeIf(areShares, 'shares-as-percent', { title: table.title('used') ?? '' }),
  ];
}

function unitInTitle(table: Table<Column>, column: Column): string | undefined {
  const title = table.title(column)?.toLowerCase() ?? '';
  const short = title.replace(/(?:kilo|mega|giga|tera|peta)(?=bytes?)|(?:ki|me|gi|te|pe)bi(?=bytes?)/, (prefix) =>
    prefix.endsWith('bi') ? `${prefix[0]}i` : prefix.charAt(0),
  );
  // `bytes` is tried last, because titles such as `GBytes` contain it too.
  return ['%', ...UNITS.toReversed()].find((unit) => short.includes(unit));
}

/** The size in bytes in each row of a column; empty if the table lacks the column. Percentages refer to `wholes`. */
function readSizes(table: Table<Column>, column: Column, wholes: readonly number[]): number[] {
  const title = table.title(column);
  if (title === undefined) return [];
  const counts = table.samples(column).map((cell) => splitSize(cell)[0]);
  const numberOf = numbersLike(counts, table.separator);
  const values = table.rows.map(({ line, cell }) =>
    atLine(line, () => inField(title, () => numberOf(splitSize(cell(column))[0]))),
  );
  const usual = unitInTitle(table, column) ?? (values.some((value) => value >= MIN_UNITLESS_BYTES) ? 'b' : '');
  return table.rows.map(({ line, cell }, at) => {
    const value = values[at] ?? 0;
    const unit = splitSize(cell(column))[1] || usual;
    const bytes = value === 0 ? 0 : value * (unit === '%' ? (wholes[at] ?? Number.NaN) / 100 : bytesPer(unit, 1000));
    if (bytes >= 0) return Math.round(bytes);
    throw new InputError(`${title}: found '${cell(column)}'; accepted: a size with its unit, such as 4 TB`, { line });
  });
}

/** Reads location names case-insensitively, keeping the first spelling. */
function locationReader(): (row: Row<Column>, column: Column) => string {
  const spellings = new Map<string, string>();
  return ({ cell }, column) => {
    const plain = `${column} ${cell(column).normalize('NFKC').toLowerCase()}`;
    const name = spellings.get(plain) ?? cell(column);
    spellings.set(plain, name);
    return name;
  };
}

/** Reads the numbers of a column; undefined if the table lacks it. */
function numberReader(table: Table<Column>, column: Column): (row: Row<Column>) => number | undefined {
  const { columns, samples, separator } = table;
  if (columns[column] === undefined) return () => undefined;
  const numberOf = numbersLike(samples(column), separator);
  const title = table.title(column) ?? column;
  return ({ cell }) => {
    const value = inField(title, () => numberOf(cell(column)));
    if (value >= 0) return value;
    throw new InputError(`${title}: found '${cell(column)}'; accepted: a number from 0`);
  };
}
