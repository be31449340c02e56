import { countWithNoun, formatPeriodOn, formatWhen, shorten } from '../../answer/format.ts';
import { describeHotKeyCell } from '../../charts/data/heat-cell.ts';
import { chosenWindow, type PageData, sideBySideVariants, type ViewSelection } from '../../charts/data/model.ts';
import { latencyTable } from '../sections/latency-table.ts';
import { eventInFragment, isZoomedTo } from './link.ts';

/** The table of hotspots folds a variant's further rows in the chosen window. */
const MAX_OPEN_ROWS = 12;

/** Makes the controls, tables and lists of the page follow the reader's selection. */
export function showSelection(page: PageData, choice: ViewSelection): void {
  const { variant, node } = choice;
  const window = chosenWindow(page, choice);
  const period = window ? formatPeriodOn(page.time.clock, window.startMs, window.endMs) : '';
  for (const menu of all<HTMLSelectElement>('nav select')) menu.selectedIndex = variant;
  for (const button of all('[data-act="reset"]')) button.textContent = period;
  for (const button of all('[data-act="all-nodes"]')) button.textContent = shorten(node, 24);
  for (const button of all('[data-switch]')) {
    const chosen = choice[button.dataset['switch'] as keyof ViewSelection];
    button.ariaPressed = String(button.dataset['value'] === chosen);
  }
  for (const link of all<HTMLAnchorElement>('a[data-event]')) {
    const event = eventInFragment(link.hash);
    link.ariaCurrent = String(event !== undefined && isZoomedTo(page, choice, event));
  }

  for (const part of all('[data-of-variant]')) part.hidden = Number(part.dataset['ofVariant']) !== variant;
  for (const table of all('[data-events-of]'))
    table.hidden = !sideBySideVariants(page, variant).includes(Number(table.dataset['eventsOf']));
  for (const list of all<HTMLDetailsElement>('details[data-variants]'))
    list.open = list.matches(`[data-variants~="${variant}"]`);
  for (const place of all('[data-latencies-of]'))
    place.innerHTML = latencyTable(page, place.dataset['latenciesOf'] ?? '', choice).text;

  for (const row of all('tr[data-from-ms]')) {
    const fromMs = Number(row.dataset['fromMs']);
    const toMs = Number(row.dataset['toMs']);
    row.hidden = window !== undefined && (fromMs > window.endMs || toMs < window.startMs);
    const nodes = [row, ...row.querySelectorAll<HTMLElement>('[data-hot]')].map(({ dataset }) => dataset['hot']);
    row.classList.toggle('selected', nodes.includes(node));
  }
  for (const table of all<HTMLTableElement>('table:has(tr[data-from-ms])')) {
    const rows = [...table.querySelectorAll<HTMLElement>('tr[data-from-ms]')];
    const shown = rows.filter(({ hidden }) => !hidden).length;
    const caption = `The chosen time (${period}) has ${shown} of ${countWithNoun(rows.length, 'row')}.`;
    table.createCaption().textContent = window ? caption : '';
  }
  const byVariant = Map.groupBy(all('#hot tbody tr:not([hidden])'), (row) => row.firstChild?.textContent);
  const folded = [...byVariant.values()].flatMap((rows) => rows.slice(MAX_OPEN_ROWS));
  for (const row of all('#hot tr')) row.classList.toggle('folded', folded.includes(row));
  for (const button of all('[data-act="unfold"]')) {
    button.hidden = folded.length === 0;
    button.textContent = countWithNoun(folded.length, 'further row');
  }
}

/** Names the hovered or selected moment in the bar. */
export function showMoment({ time }: PageData, at: number | null): void {
  for (const output of all('.zoom output'))
    output.textContent = at === null ? '' : formatWhen(time.clock, at * time.msPerUnit);
}

/** Lists the busiest keys of the selected node at the selected moment, under each variant of the map. */
export function showKeysOfCell(page: PageData, { variant, node, at }: ViewSelection): void {
  const cells = sideBySideVariants(page, variant).flatMap((index) => {
    const grid = page.heatGrids[index];
    if (!grid?.windows.length || node === '' || at === null) return [];
    const row = grid.rows.findIndex(({ id }) => id === node);
    const column = grid.windows.findLastIndex(({ startMs }) => startMs <= at * page.time.msPerUnit);
    return describeHotKeyCell(grid, row, column) || 'The page holds keys for the busiest data nodes only.';
  });
  for (const output of all('.heat-cell')) output.textContent = [...new Set(cells)].join('\n');
}

function all<T extends HTMLElement>(selector: string): NodeListOf<T> {
  return document.querySelectorAll<T>(selector);
}
