import { recordOf } from '../../../sim/base/collections.ts';
import { formatNumber, formatRunClock } from '../../answer/format.ts';
import type { Cell, Chart, ChartRow } from '../../charts/chart.ts';
import type { PageData, ViewSelection } from '../../charts/data/model.ts';

/** Tables with more rows than this slow the browser down. */
const MAX_ROWS = 1500;

/** A chart's data as a table, limited to the zoomed time window. */
export interface ChartTable {
  readonly columns: string[];
  readonly rows: Record<string, Cell>[];
}

export function tableOf(chart: Chart, page: PageData, choice: ViewSelection): ChartTable {
  const rows = (chart.data(page, { ...choice, isTable: true })[chart.table.from] ?? []).filter((row) => {
    if ('kind' in row && row['kind'] !== 'point') return false;
    const { t, from = t, to = t } = row;
    return !chart.timed || typeof from !== 'number' || (Number(to) >= choice.from && from <= choice.to);
  });
  const columns = Object.entries(chart.table.columns);
  return {
    columns: columns.map(([, label]) => label),
    rows: rows.map((row) => Object.fromEntries(columns.map(([field, label]) => [label, row[field] ?? null]))),
  };
}

/** The table for a reader, with the moments of a long run on its clock. Files keep them as numbers. */
export function withRunClock({ columns, rows }: ChartTable, { timed }: Chart, { time }: PageData): ChartTable {
  const titles = timed && time.clock === 'run' ? ['from', 'to'] : [];
  const clocksOf = (row: ChartRow) => recordOf(titles, (title) => formatRunClock(Number(row[title]) * time.msPerUnit));
  return { columns, rows: rows.map((row) => ({ ...row, ...clocksOf(row) })) };
}

export function fillTable(details: HTMLElement, { columns, rows }: ChartTable): void {
  const target = details.querySelector('.scroll');
  if (!target) return;
  const table = document.createElement('table');
  const head = table.createTHead().insertRow();
  for (const column of columns) head.appendChild(document.createElement('th')).textContent = column;
  const body = table.createTBody();
  for (const row of rows.slice(0, MAX_ROWS)) {
    const line = body.insertRow();
    for (const column of columns) line.insertCell().textContent = formatCell(row[column] ?? null);
  }
  const note = document.createElement('p');
  note.className = 'muted';
  note.textContent =
    rows.length > MAX_ROWS ? `The first ${MAX_ROWS} of ${rows.length} rows; zoom in for the others.` : '';
  target.replaceChildren(table, note);
}

function formatCell(value: Cell): string {
  return value === null ? 'no sample' : typeof value === 'number' ? formatNumber(value, 6) : value;
}
