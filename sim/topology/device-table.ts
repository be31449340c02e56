import { bytesPer, splitSize } from '../base/units.ts';
import { atLine, InputError, inField } from '../input/input-error.ts';
import { naming } from '../input/notices.ts';
import { numbersLike } from '../input/numbers.ts';
import { type Row, type Table, tableOf } from '../input/table.ts';
import type { Notice } from '../notices/notice.ts';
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
const SIZE_COLUMNS = ['capacity', 'used', 'free'] as const;
type SizeColumn = (typeof SIZE_COLUMNS)[number];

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
  const sized = SIZE_COLUMNS.filter((column) => hasSizes(table, column));
  const skipped = [
    ...levels.filter((level) => level !== zone),
    ...SIZE_COLUMNS.filter((each) => !sized.includes(each)),
  ];
  const unused = [...table.ignored, ...skipped.flatMap((column) => table.title(column) ?? [])];
  const titled = Map.groupBy(unused, (title) =>
    [REDUNDANCY_TITLES, SIGNIFICANT_TITLES].find((kind) => kind.test(title)),
  );
  const unusedOf = (kind?: RegExp) =>
    naming('columns-unused', titled.get(kind) ?? [], {}, kind ? 'decisive' : 'detail');
  const weight = numberReader(table, 'weight');
  const reweight = numberReader(table, 'reweight');
  const { capacities, used, free } = readSizeColumns(table, sized);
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
    notices: [...unusedOf(SIGNIFICANT_TITLES), ...unusedOf(), ...spreadsheetNotices(devices)],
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

/** Notices about likely damage from a spreadsheet, which saves a merged cell only once. */
function spreadsheetNotices(devices: readonly Device[]): Notice[] {
  const hosts = (isSo: (device: Device) => boolean) => devices.filter(isSo).map(({ host }) => host);
  const levels = (['zone', 'rack'] as const).filter((level) => devices.some((each) => each[level]));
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
  ];
}

/** Whether the table has these sizes. Beside weights, a column such as `size` or `usage` may hold words instead. */
function hasSizes(table: Table<Column>, column: SizeColumn): boolean {
  if (table.columns[column] === undefined) return false;
  const isNeeded = table.columns.weight === undefined && column !== 'free';
  return isNeeded || table.samples(column).some((cell) => /^[\d.,]/.test(cell));
}

/** The bytes in each row of these columns; empty for the others. @throws InputError if they contradict each other */
function readSizeColumns(table: Table<Column>, columns: readonly SizeColumn[]) {
  const read = (column: SizeColumn, wholes: readonly number[]) =>
    columns.includes(column) ? withinCapacities(table, column, readSizes(table, column, wholes), wholes) : [];
  const capacities = read('capacity', []);
  const used = read('used', capacities);
  const free = read('free', capacities);
  if (capacities.length > 0 || free.length === 0) return { capacities, used, free };
  if (used.length > 0) return { capacities: used.map((bytes, at) => bytes + (free[at] ?? 0)), used, free };
  throw new InputError(
    `has a column ${table.title('free')}, which alone gives no usage; accepted: a column capacity or used beside it`,
  );
}

/** Caps sizes that only rounding puts above their disk's capacity. @throws InputError for larger ones */
function withinCapacities(table: Table<Column>, column: Column, sizes: readonly number[], wholes: readonly number[]) {
  return table.rows.map(({ line, cell }, at) => {
    const bytes = sizes[at] ?? 0;
    // A failed disk may be listed without a size.
    const capacityBytes = wholes[at] || Number.POSITIVE_INFINITY;
    if (bytes <= (1 + ROUNDING) * capacityBytes) return Math.min(bytes, capacityBytes);
    throw new InputError(
      `${table.title(column)}: found '${cell(column)}'; accepted: at most the capacity, '${cell('capacity')}'. ` +
        'Check the units of both columns',
      { line },
    );
  });
}

/** A spreadsheet saves 80 % as 0.8. @throws InputError if the numbers of a column of percentages may be such shares */
function refuseShares(table: Table<Column>, column: Column, values: readonly number[]): void {
  const bare = table.rows.flatMap((row, at) => (splitSize(row.cell(column))[1] ? [] : { row, value: values[at] ?? 0 }));
  const first = bare.find(({ value }) => value > 0);
  if (first === undefined || bare.some(({ value }) => value > 1)) return;
  const asShare = Number((100 * first.value).toPrecision(12));
  throw new InputError(
    `${table.title(column)}: found '${first.row.cell(column)}', which can be ${asShare} % or ${first.value} %; ` +
      `accepted: a % sign in each cell, as in ${asShare}%`,
    { line: first.row.line },
  );
}

function unitInTitle(table: Table<Column>, column: Column): string | undefined {
  const title = table.title(column)?.toLowerCase() ?? '';
  const short = title.replace(/(?:kilo|mega|giga|tera|peta)(?=bytes?)|(?:ki|me|gi|te|pe)bi(?=bytes?)/, (prefix) =>
    prefix.endsWith('bi') ? `${prefix[0]}i` : prefix.charAt(0),
  );
  // `bytes` is tried last, because titles such as `GBytes` contain it too.
  return ['%', ...UNITS.toReversed()].find((unit) => short.includes(unit));
}

/** The size in bytes in each row of a column. Percentages refer to `wholes`. */
function readSizes(table: Table<Column>, column: Column, wholes: readonly number[]): number[] {
  const title = table.title(column) ?? column;
  const counts = table.samples(column).map((cell) => splitSize(cell)[0]);
  const numberOf = numbersLike(counts, table.separator);
  const values = table.rows.map(({ line, cell }) =>
    atLine(line, () => inField(title, () => numberOf(splitSize(cell(column))[0]))),
  );
  const usual = unitInTitle(table, column) ?? (values.some((value) => value >= MIN_UNITLESS_BYTES) ? 'b' : '');
  if (usual === '%' && wholes.length > 0) refuseShares(table, column, values);
  return table.rows.map(({ line, cell }, at) => {
    const value = values[at] ?? 0;
    const unit = splitSize(cell(column))[1] || usual;
    const bytes = value === 0 ? 0 : value * (unit === '%' ? (wholes[at] ?? Number.NaN) / 100 : bytesPer(unit, 1000));
    if (bytes >= 0) return Math.round(bytes);
    const ofCapacity = wholes.length > 0 ? ', or a share of the capacity, such as 64%' : '';
    const other = unit === '%' && wholes.length === 0 ? ', or a percentage beside a column capacity' : ofCapacity;
    throw new InputError(`${title}: found '${cell(column)}'; accepted: a size with its unit, such as 4 TB${other}`, {
      line,
    });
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
