import { formatNumber, formatRunClock } from '../../answer/format.ts';
import type { Cell } from '../../charts/chart.ts';
import type { PageData } from '../../charts/data/model.ts';
import type { ChartTable } from '../../charts/table.ts';

/** A table gets this many rows at a time, because more would slow the browser down. */
const PAGE_ROWS = 500;

/** Shows a chart's table. The moments of a long run are written on its clock, whereas files keep them as numbers. */
export function fillTable(place: Element, { columns, rows }: ChartTable, { time }: PageData): void {
  const table = document.createElement('table');
  const head = table.createTHead().insertRow();
  const isOnClock = (i: number) => time.clock === 'run' && columns[i]?.isTime;
  for (const [i, { title }] of columns.entries())
    head.appendChild(document.createElement('th')).textContent = isOnClock(i) ? title.replace(/,.*/, '') : title;
  const format = (value: Cell, i: number) => {
    if (typeof value !== 'number') return value ?? 'no sample';
    return isOnClock(i) ? formatRunClock(value * time.msPerUnit) : formatNumber(value, 10);
  };
  const body = table.createTBody();
  const more = Object.assign(document.createElement('button'), { type: 'button' });
  const addRows = () => {
    for (const row of rows.slice(body.rows.length, body.rows.length + PAGE_ROWS)) {
      const line = body.insertRow();
      for (const [i, value] of row.entries()) line.insertCell().textContent = format(value, i);
    }
    more.hidden = body.rows.length === rows.length;
    more.textContent = `Show more than ${formatNumber(body.rows.length, 9)} of ${formatNumber(rows.length, 9)} rows`;
  };
  more.addEventListener('click', addRows);
  addRows();
  place.replaceChildren(table, more);
}
