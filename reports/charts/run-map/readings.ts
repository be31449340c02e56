import { formatPeriodOn, formatTimeOn, shorten } from '../../answer/format.ts';
import type { ChartRow } from '../chart.ts';
import { binSpan } from '../data/bins.ts';
import type { PageData, ViewSelection } from '../data/model.ts';
import { nameCopying } from '../parts/causes.ts';
import { MEASURES } from './heat-scale.ts';
import { formatHeld } from './held-data.ts';
import { LANES, lanePoints } from './lane-kinds.ts';
import { type Block, layOutMap } from './layout.ts';
import type { HeatRow } from './rows.ts';

/** The values of the run map, as its table lists them and as its tooltip says them. */

/** A single moment of a lane can be read from this many pixels away. */
const NEAR_PX = 6;

/** All that a block shows, with a row for each step of time. */
export function tableRows(page: PageData, { variant, heat, lanes }: Block, choice: ViewSelection): ChartRow[] {
  const { name: measure, unit } = MEASURES[choice.heat];
  const [held, heldUnit] = page.hasFills ? ['fill', '%'] : ['data held', 'bytes'];
  const ofNodes = heat.rows.flatMap((row) => [
    ...row.load[choice.heat].flatMap((value, bin) => {
      const span = spanOfBin(page, heat, bin);
      return value === null ? [] : { id: row.name, measure, ...span, value, unit, state: statesIn(row, span) || 'up' };
    }),
    ...(['start', 'end'] as const).flatMap((when) => {
      const whole = { id: row.name, measure: `${held} at the ${when}`, from: 0, to: page.time.end };
      return row.data ? { ...whole, value: row.data[when], unit: heldUnit, state: '' } : [];
    }),
  ]);
  const ofLanes = lanes.flatMap(({ kind }) =>
    lanePoints(page, variant, kind).map(({ from, to, value, cause }) => {
      const title = `${LANES[kind].title(page)}${cause ? ` (${cause})` : ''}`;
      return { id: 'all', measure: title, from, to, value, unit: LANES[kind].unit, state: '' };
    }),
  );
  return [...ofNodes, ...ofLanes].map((row) => ({
    ...row,
    variant: variant.name,
    value: row.unit.startsWith('%') ? Number((100 * row.value).toPrecision(6)) : row.value,
  }));
}

/** Describes the row or lane at a height of the picture, at one time. Undefined if the map has nothing there. */
export function readMapAt(page: PageData, choice: ViewSelection, y: number, time: number) {
  const { frame, blocks } = layOutMap(page, choice);
  const block = blocks.find(({ bottom }) => y < bottom);
  if (block === undefined) return undefined;
  const { variant, heat, rowsY, rowPx, lanes } = block;
  const under = page.variants.length > 1 ? ` under ${shorten(variant.name, 32)}` : '';
  const index = rowsY.findIndex((top) => y >= top && y < top + rowPx);
  const row = heat.rows[index];
  if (row === undefined) {
    const kind = lanes.find((lane) => y >= lane.y && y < lane.y2)?.kind;
    const near = (NEAR_PX * (frame.to - frame.from)) / (frame.right - frame.left);
    const points = (kind ? lanePoints(page, variant, kind) : []).filter(({ from, to }) =>
      from === to ? Math.abs(from - time) <= near : from <= time && time < to,
    );
    if (kind === undefined || points.length === 0) return undefined;
    const lines = points.map(({ value, cause, ...span }) => {
      return `${formatSpan(page, span)}: ${LANES[kind].format(value)}${cause ? ` (${nameCopying(cause)})` : ''}`;
    });
    return { node: '', lines: [`${LANES[kind].title(page)}${under}`, ...lines] };
  }
  const bin = Math.floor(Math.min(time, page.time.end - heat.width / 1_000) / heat.width);
  if (bin >= heat.starts.length) return undefined;
  const span = spanOfBin(page, heat, bin);
  const loads = [...new Set([choice.heat, ...page.metrics])].flatMap((metric) => {
    const value = row.load[metric][bin];
    return value == null ? [] : MEASURES[metric].format(value);
  });
  const hot = heat.hot.find((each) => each.row === index && each.from <= time && time < each.to);
  const lines = [
    `${row.name}${row.section && ` (${row.section})`}${under}`,
    [formatSpan(page, span), statesIn(row, span), hot && `hot (${hot.label})`].filter(Boolean).join(' · '),
    loads.join(', '),
    row.data ? `data ${formatHeld(page, row.data.start)} → ${formatHeld(page, row.data.end)}` : '',
  ];
  return { node: row.name, lines: lines.filter(Boolean) };
}

function spanOfBin({ time }: PageData, heat: Block['heat'], bin: number) {
  const { from, to } = binSpan(heat, bin, bin + 1);
  return { from, to: Math.min(to, time.end) };
}

/** The states other than `up` that a node was in during a time. */
function statesIn({ states }: HeatRow, { from, to }: { from: number; to: number }): string {
  const slack = (to - from) / 1_000;
  return [
    ...new Set(states.flatMap((span) => (span.from < to - slack && span.to > from + slack ? span.state : []))),
  ].join(', ');
}

function formatSpan({ time: { clock, msPerUnit } }: PageData, { from, to }: { from: number; to: number }): string {
  return from === to ? formatTimeOn(clock, from * msPerUnit) : formatPeriodOn(clock, from * msPerUnit, to * msPerUnit);
}
