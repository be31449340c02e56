import { type Cell, type Chart, type ChartRow, chartPeriod } from './chart.ts';
import type { PageData, ViewSelection } from './data/model.ts';

/** A chart's data in the zoomed time window, as the page shows it and as it is saved. */
export interface ChartTable {
  readonly columns: readonly { readonly title: string; readonly isTime: boolean }[];
  readonly rows: readonly (readonly Cell[])[];
}

/** The fields that are on the time axis of a timed chart. */
const TIME_FIELDS = ['t', 'from', 'to'];

/** Each row names its scenario, variant, seed and time, so that a saved table stands alone. */
export function tableOf(chart: Chart, page: PageData, choice: ViewSelection): ChartTable {
  const hasOperation = page.operations.length > 1 && chart.switches(page).some(({ name }) => name === 'operation');
  const titles = {
    scenario: 'scenario',
    variant: 'variant',
    seed: 'seed',
    ...(hasOperation && { operation: 'operation' }),
    ...(!chart.timed && !chart.isOfWholeRun && { period: 'period' }),
    ...chart.table.columns,
  };
  const columns = Object.entries(titles).map(([field, title]) => {
    const isTime = chart.timed && TIME_FIELDS.includes(field);
    return { field, isTime, title: isTime ? `${title}, ${page.time.unit} into the run` : title };
  });
  const isShown = ({ kind = 'point', t, from = t, to = t }: ChartRow) =>
    kind === 'point' && (!chart.timed || typeof from !== 'number' || (Number(to) >= choice.from && from <= choice.to));
  const period = chartPeriod(chart, page, choice);
  const rows = (chart.data(page, { ...choice, isTable: true })[chart.table.from] ?? []).filter(isShown).map((row) => {
    const own = page.variants.find(({ name }) => name === row['variant']) ?? page.variants[choice.variant];
    const seed = chart.isOfAllSeeds && page.seeds > 1 ? 'all' : own?.seed;
    const cells = { scenario: page.scenario, variant: own?.name, seed, operation: choice.operation, period, ...row };
    return columns.map(({ field }) => withoutRoundingError(cells[field as keyof typeof cells] ?? null));
  });
  return { columns, rows };
}

/** Sums of times come out as 0.44999999999999996. */
function withoutRoundingError(value: Cell): Cell {
  return typeof value === 'number' && !Number.isInteger(value) ? Number(value.toPrecision(7)) : value;
}
