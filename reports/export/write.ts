import { join } from 'node:path';
import { writeWhole } from '../../sim/files.ts';
import type { RunRecord } from '../../sim/record/schema.ts';
import { csvOf } from './csv.ts';
import { type Cell, type ExportTable, TABLES } from './tables.ts';

export const EXPORT_FORMATS = ['csv', 'json'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

/** Writes each table into a file of its own, holding the rows of only one record in memory. */
export async function writeTables(records: readonly RunRecord[], folder: string, format: ExportFormat) {
  const written = [];
  for (const table of TABLES) {
    const file = join(folder, `${table.name}.${format}`);
    written.push({ file, row: table.row, rows: await writeTable(table, records, file, format) });
  }
  return written;
}

async function writeTable(table: ExportTable, records: readonly RunRecord[], path: string, format: ExportFormat) {
  const columns = ['variant', 'seed', ...table.columns];
  let count = 0;
  function* text(): Iterable<string> {
    yield format === 'csv' ? csvOf([columns]) : '[';
    for (const record of records) {
      const rows = [...table.rows(record)].map((cells): Cell[] => [record.variant.name, record.seed, ...cells]);
      if (rows.length === 0) continue;
      yield format === 'csv' ? `\n${csvOf(rows)}` : `${count > 0 ? ',' : ''}\n${jsonOf(rows, columns)}`;
      count += rows.length;
    }
    yield format === 'csv' ? '\n' : '\n]\n';
  }
  await writeWhole(path, text());
  return count;
}

function jsonOf(rows: readonly (readonly Cell[])[], columns: readonly string[]): string {
  return rows
    .map((cells) => JSON.stringify(Object.fromEntries(columns.map((column, i) => [column, cells[i] ?? null]))))
    .join(',\n');
}
