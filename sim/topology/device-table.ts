import { atLine, InputError, inField } from '../input/input-error.ts';
import { numbersLike } from '../input/numbers.ts';
import { type Row, type Table, tableOf } from '../input/table.ts';
import type { Device } from './device.ts';

/** Accepted titles of each column. */
const COLUMNS = {
  weight: ['weight', 'crush_weight'],
  host: ['host', 'hostname', 'node', 'server'],
  rack: ['rack'],
  zone: ['zone', 'datacenter', 'room'],
  root: ['root'],
  deviceClass: ['class', 'device_class'],
  capacityBytes: ['capacity_bytes'],
  usedBytes: ['used_bytes'],
};
type Column = keyof typeof COLUMNS;

const TIB = 1024 * 1024 * 1024 * 1024;

/** A table with a header and a line for each disk or host. @throws InputError naming line and column */
export function deviceTable(text: string): Device[] {
  const table = tableOf(text, COLUMNS);
  if (table?.columns.weight === undefined && table?.columns.capacityBytes === undefined)
    throw new InputError(
      `has no column weight; accepted: ${Object.values(COLUMNS).flat().join(', ')}, or what ceph osd df tree -f json prints`,
    );
  const weight = numbersOf(table, 'weight');
  const capacity = numbersOf(table, 'capacityBytes');
  const used = numbersOf(table, 'usedBytes');
  const isNamed = table.samples('host').length > 0;
  const place = placesIn();
  return table.rows.flatMap((row) =>
    atLine(row.line, () => {
      const [capacityBytes, usedBytes] = [capacity(row), used(row)];
      const share = weight(row) ?? (capacityBytes ?? 0) / TIB;
      if (share === 0 || capacityBytes === 0) return [];
      if (row.cell('host') === '' && isNamed)
        throw new InputError('host: found nothing; accepted: a name on each line');
      const host = place(row, 'host') || `host-${row.line - 1}`;
      return {
        ...{ weight: share, capacityBytes, usedBytes, deviceClass: row.cell('deviceClass').toLowerCase() },
        ...{ root: place(row, 'root'), zone: place(row, 'zone'), rack: place(row, 'rack') },
        host,
        name: host,
      };
    }),
  );
}

/** Reads location names case-insensitively, keeping the first spelling. */
function placesIn(): (row: Row<Column>, column: Column) => string {
  const spellings = new Map<string, string>();
  return ({ cell }, column) => {
    const plain = `${column} ${cell(column).normalize('NFKC').toLowerCase()}`;
    const name = spellings.get(plain) ?? cell(column);
    spellings.set(plain, name);
    return name;
  };
}

/** Reads the numbers of a column; undefined if the table lacks it. */
function numbersOf(table: Table<Column>, column: Column): (row: Row<Column>) => number | undefined {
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
