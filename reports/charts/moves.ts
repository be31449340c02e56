import type { Field } from 'vega-lite/types_unstable/channeldef.js';
import type { UnitSpec } from 'vega-lite/types_unstable/spec/index.js';
import { formatBytes, shorten } from '../compare/format.ts';
import { causeColour, causeLegend, causesOf } from './causes.ts';
import type { Chart, Row } from './chart.ts';
import { AXIS_PX, bandRows, MARGIN_PX, timeX } from './frame.ts';
import type { PageData } from './model.ts';
import { stripFrame, stripsSpec } from './strips.ts';

/** At most so many columns a strip: movement is bursty, and a column must stay visible. */
const COLUMNS = 150;

/** Bytes that arrived on other nodes, by cause. */
export const moves: Chart = {
  id: 'moves',
  timed: true,
  marginPx: MARGIN_PX,
  absent: 'Nothing was moved: no repair, no join or drain, no rebalancing for load.',
  title: () => 'What does balance cost in bytes moved?',
  look: () => 'Look for movement that no fault explains, and for a total far above the least needed.',
  legend: causeLegend,
  switches: () => [],
  drawable: (page) => causesOf(page).length > 0,
  table: {
    from: 'strips',
    columns: [
      { field: 'variant', label: 'variant' },
      { field: 't0', label: 'from' },
      { field: 't1', label: 'to' },
      { field: 'cause', label: 'cause' },
      { field: 'bytes', label: 'bytes/s' },
    ],
  },
  spec: (page) =>
    stripsSpec(page, [{ transform: [{ filter: "datum.kind === 'point'" }], ...moveBars(page) }], {
      readout: "datum.cause + ': ' + format(datum.bytes, '.3~s') + 'B/s'",
      height: page.variants.length > 6 ? 44 : 62,
    }),
  data: (page, choice) => ({
    strips: [
      ...page.variants.flatMap((_, v) => moveColumns(page, v)),
      ...stripFrame(page, choice, (v) => total(page, v)),
    ],
    bands: bandRows(page, page.variants[0]?.bands ?? []),
  }),
};

/** Draws {@link moveColumns}. */
export function moveBars(page: PageData): UnitSpec<Field> {
  return {
    mark: { type: 'bar', clip: true, binSpacing: 0, fill: { expr: 'datum.colour' } },
    encoding: {
      x: { ...timeX(page, 't0'), bin: 'binned' },
      x2: { field: 't1' },
      y: {
        field: 'bytes',
        type: 'quantitative',
        stack: 'zero',
        axis: {
          title: null,
          tickCount: 2,
          minExtent: AXIS_PX,
          maxExtent: AXIS_PX,
          labelExpr: "format(datum.value, '~s') + 'B/s'",
        },
      },
      detail: { field: 'cause', type: 'nominal' },
    },
  };
}

/** Bytes per second that arrived, by cause, in at most {@link COLUMNS} steps of time. */
export function moveColumns(page: PageData, v: number): Row[] {
  const variant = page.variants[v];
  if (variant === undefined) return [];
  const { starts, width, msPerUnit } = page.time;
  const group = Math.max(1, Math.ceil(starts.length / COLUMNS));
  return causesOf(page).flatMap((cause) => {
    const series = variant.moved[cause] ?? [];
    const rows: Row[] = [];
    for (let i = 0; i < series.length; i += group) {
      const part = series.slice(i, i + group);
      const bytes = part.reduce((sum, value) => sum + value, 0);
      if (bytes === 0) continue;
      const t0 = starts[i] ?? 0;
      const t1 = t0 + width * part.length;
      rows.push({
        kind: 'point',
        variant: variant.name,
        cause,
        colour: causeColour(cause),
        t: (t0 + t1) / 2,
        t0,
        t1,
        bytes: Math.round((bytes * 1000) / (width * msPerUnit * part.length)),
      });
    }
    return rows;
  });
}

function total(page: PageData, v: number): string {
  const variant = page.variants[v];
  if (variant === undefined) return '';
  const { movedBytes, leastBytes } = variant.rebalancing;
  const drawn = Object.values(variant.moved).reduce((sum, series) => sum + series.reduce((s, v) => s + v, 0), 0);
  const later = movedBytes - drawn;
  return [
    `${shorten(variant.name, 32)}  ·  ${formatBytes(movedBytes)} moved`,
    ...(later >= 1 ? [`${formatBytes(later)} of it after the end`] : []),
    ...(leastBytes === null ? [] : [`${formatBytes(leastBytes)} needed`]),
  ].join(', ');
}
