import type { TopLevelSpec } from 'vega-lite';
import { meanOf } from '../../sim/base/collections.ts';
import type { KeyRangeHeatMap } from '../../sim/record/schema.ts';
import { formatNumber } from '../answer/format.ts';
import { formatKey } from '../answer/messages/hotspot.ts';
import type { StudyChart } from '../answer/study.ts';
import type { Chart } from './chart.ts';
import { runsOfEqualValues } from './data/bins.ts';
import { type KeyRates, ratesOfRanges } from './data/key-rates.ts';
import type { PageData, ViewSelection } from './data/model.ts';
import { clockMarks } from './run-map/events.ts';
import { type Frame, isInFrame } from './run-map/frame.ts';
import { HEAT_COLOUR_STEPS } from './run-map/heat-scale.ts';
import { CHARACTER_PX, joinMarks, marksSpec, text, widthOf } from './run-map/marks.ts';

const ROW_PX = 14;
/** The height of the time axis and the colour scale below the rows. */
const BELOW_PX = 40;
const STEP_PX = 9;
/** The names of the keys take at most this share of the width. */
const NAMES_SHARE = 0.35;
/** The colour scale reaches at least this multiple of the mean rate. Otherwise an even load would look hot. */
const MIN_SCALE = 10;

const HOW_TO_READ = {
  ordered:
    'A diagonal is a tail of sequential keys, a band a hot key or range. Each row begins at its label and holds ' +
    'about equally many keys; a hot key or range begins a new row.',
  hashed:
    'The busiest keys, by the requests that data nodes served for them. A key counts only while it is among the ' +
    'three busiest of a node; the last row has the rest.',
};
const NO_RATES: KeyRates = { isOrdered: false, edgesMs: [], rows: [] };

/** A heatmap of requests by key and time, modelled on the key visualizers of Bigtable and TiDB. */
export const keyMap: Chart = {
  id: 'keys',
  timed: true,
  windowed: true,
  marginPx: 0,
  absent: '',
  title: () => 'Which keys are hot, and when?',
  look: (page, choice) => HOW_TO_READ[ratesOf(page, choice).isOrdered ? 'ordered' : 'hashed'],
  variants: (_page, { variant }) => [variant],
  switches: () => [],
  drawable: (page) => page.variants.some(({ keys }) => keys !== null),
  table: { from: 'table', columns: { key: 'key', from: 'from', to: 'to', value: 'value', unit: 'unit' } },
  spec: marksSpec,
  signals: (page, choice) => layOut(ratesOf(page, choice), choice.widthPx),
  data: (page, choice) => {
    const rates = ratesOf(page, choice);
    if (!choice.isTable) return marksOf(rates, choice, page.time.msPerUnit);
    const edges = rates.edgesMs.map((ms) => ms / page.time.msPerUnit);
    const table = rates.rows.flatMap(({ key, perS }) =>
      perS.map((value, i) => ({ key, from: edges[i] ?? 0, to: edges[i + 1] ?? 0, value, unit: 'requests/s' })),
    );
    return { table };
  },
};

/** The same picture for a study, which has no scripts. */
export function keyHeatmapChart(map: KeyRangeHeatMap, title: string): StudyChart {
  const rates = ratesOfRanges(map);
  const spec = (widthPx: number): TopLevelSpec => {
    const { height, ...edges } = layOut(rates, widthPx);
    const values = { ...edges, from: 0, to: map.durationMs, hover: -1 };
    return {
      ...marksSpec({ time: { end: map.durationMs } }),
      height,
      params: Object.entries(values).map(([name, value]) => ({ name, value })),
      datasets: { ...marksOf(rates, { ...values, widthPx }, 1) },
    };
  };
  return { title, caption: HOW_TO_READ.ordered, spec };
}

function ratesOf({ variants }: PageData, { variant }: ViewSelection): KeyRates {
  return variants[variant]?.keys ?? NO_RATES;
}

function labelsOf({ rows }: KeyRates, widthPx: number): string[] {
  return rows.map(({ key }) => formatKey(key, Math.floor((NAMES_SHARE * widthPx) / CHARACTER_PX)));
}

function layOut(rates: KeyRates, widthPx: number) {
  const left = Math.ceil(1.1 * Math.max(0, ...labelsOf(rates, widthPx).map(widthOf))) + 8;
  return { left, right: widthPx - 2, height: rates.rows.length * ROW_PX + BELOW_PX };
}

/** Colour follows the square root of the rate, so that moderate load stays visible beside a very hot key. */
function marksOf(rates: KeyRates, { from, to, widthPx }: Pick<Frame, 'from' | 'to' | 'widthPx'>, msPerUnit: number) {
  const { left, right, height } = layOut(rates, widthPx);
  const frame = { from, to, left, right, widthPx, isNarrow: true };
  const all = rates.rows.flatMap(({ perS }) => perS);
  const mostPerS = Math.max(...all, MIN_SCALE * (meanOf(all) ?? 0)) || 1;
  const levelOf = (perS: number) =>
    Math.min(HEAT_COLOUR_STEPS - 1, Math.floor(HEAT_COLOUR_STEPS * Math.sqrt(perS / mostPerS)));
  const edge = (column: number) => (rates.edgesMs[column] ?? 0) / msPerUnit;
  const cells = rates.rows.flatMap(({ perS }, row) =>
    runsOfEqualValues(perS.map(levelOf)).map(({ value, from: first, to: after }) => {
      return { from: edge(first), to: edge(after), y: row * ROW_PX, y2: (row + 1) * ROW_PX, fill: `var(--h${value})` };
    }),
  );
  const boxes = Array.from({ length: HEAT_COLOUR_STEPS }, (_, level) => {
    const x = left + level * STEP_PX;
    return { x, x2: x + STEP_PX, y: height - 12, y2: height - 2, fill: `var(--h${level})`, stroke: 'none' };
  });
  const texts = [
    ...labelsOf(rates, widthPx).map((label, row) => text(left - 6, (row + 0.5) * ROW_PX, label, { align: 'right' })),
    text(left - 6, height - 7, '0', { align: 'right' }),
    text(left + HEAT_COLOUR_STEPS * STEP_PX + 6, height - 7, `${formatNumber(mostPerS, 2)} requests/s`),
  ];
  return joinMarks([
    { spans: cells.filter((cell) => isInFrame(frame, cell)), boxes, texts },
    clockMarks({ clock: 'trial', msPerUnit }, frame, height - BELOW_PX),
  ]);
}
