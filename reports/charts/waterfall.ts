import { formatMs, formatValue, formatWhen, shorten } from '../answer/format.ts';
import { type Chart, type ChartRow, legendEntryIf } from './chart.ts';
import type { PageData, SampledRequestTrace, ViewSelection } from './data/model.ts';
import { CHART_CONFIG, type Layer, nominalField, pixelField, quantitativeField } from './parts/layers.ts';

/** The chart shows this many of the slowest requests in the time window, plus one typical request for comparison. */
const MAX_SLOWEST = 3;
const ROW_PX = 15;
const NAMES_PX = 184;
const INDENT_PX = 8;
/** The number of characters that fit beside the bars. */
const NAME_LENGTH = 33;
const DURATIONS_PX = 64;

/** The waterfall chart, which shows step by step where the slowest sampled requests spent their time. */
export const waterfall: Chart = {
  id: 'waterfall',
  timed: false,
  windowed: true,
  marginPx: NAMES_PX + DURATIONS_PX + 2,
  absent: 'No request was followed; a scenario asks for it with followRequests: 500.',
  title: () => 'Where did sampled requests lose their time?',
  look: (page, choice) =>
    chooseRequests(page, choice).length === 0
      ? 'No sampled request lies in the chosen window.'
      : `The ${MAX_SLOWEST} slowest of a sample` +
        `${choice.from > 0 || choice.to < page.time.end ? ' in the chosen window' : ''}, and a typical one. ` +
        'All bars have one scale, and each step stands below its caller. The innermost long bar is where the time ' +
        'went. The run may have had far slower ones: run --request slowest follows the slowest.',
  legend: (page, choice) => {
    const steps = chooseRequests(page, choice).flatMap((request) => stepRows(request, page));
    const isFailed = steps.some((step) => step['outcome'] !== '');
    const isLate = steps.some((step) => step['to'] !== step['awaited']);
    return [
      ['area', 'state', 'works or queues'],
      ['area', 'quiet', 'waits for the steps below'],
      ...legendEntryIf(isFailed, 'area', 'bad', 'failed'),
      ...legendEntryIf(isLate, 'shade', 'state', 'goes on after the request has ended'),
    ];
  },
  variants: (_page, { variant }) => [variant],
  switches: () => [],
  drawable: (page) => page.variants.some(({ followed }) => followed.length > 0),
  table: {
    from: 'steps',
    columns: { request: 'request', node: 'node', what: 'step', from: 'from, ms', to: 'to, ms', outcome: 'outcome' },
  },
  spec: () => ({
    config: { ...CHART_CONFIG, padding: { left: 0, right: 0, top: 4, bottom: 2 } },
    // The labels of other requests need another margin.
    autosize: { type: 'pad', resize: true },
    width: 600,
    height: 20,
    datasets: { steps: [] },
    data: { name: 'steps' },
    layer: [
      barLayer('to', { opacity: 0.2 }),
      barLayer('awaited', { stroke: COLOUR, strokeWidth: 0.8 }),
      {
        mark: {
          type: 'text',
          align: 'left',
          baseline: 'middle',
          x: { expr: `-${NAMES_PX} + ${INDENT_PX} * (datum.depth + 1)` },
          fontSize: 10.5,
          fontWeight: { expr: 'datum.depth < 0 ? 600 : 400' },
          fill: { expr: "datum.depth < 0 ? 'var(--ink)' : 'var(--muted)'" },
        },
        encoding: { y: pixelField('middle'), text: nominalField('label') },
      },
      {
        mark: { type: 'text', align: 'left', baseline: 'middle', dx: 6, fontSize: 10.5 },
        encoding: { x: quantitativeField('to'), y: pixelField('middle'), text: nominalField('took') },
      },
    ],
  }),
  data: (page, choice) => {
    let row = 0;
    const steps = chooseRequests(page, choice).flatMap((request, n) => {
      if (n > 0) row += 1;
      return stepRows(request, page).map((step): ChartRow => {
        const y = row++ * ROW_PX;
        return { ...step, y: y + 2, y2: y + ROW_PX - 2, middle: y + ROW_PX / 2 };
      });
    });
    return { steps };
  },
};

const COLOUR = {
  expr: "datum.outcome !== '' ? 'var(--bad)' : datum.role === 'caller' ? 'var(--quiet)' : 'var(--state)'",
} as const;
const AXIS = {
  title: null,
  orient: 'top',
  grid: false,
  domain: true,
  domainColor: 'var(--rule)',
  ticks: true,
  tickColor: 'var(--rule)',
  offset: 4,
  labelFlush: true,
  labelExpr: "datum.value >= 1000 ? format(datum.value / 1000, '.3~r') + ' s' : datum.label + ' ms'",
  // The default ticks are too close together for labels as wide as "950 ms".
  tickCount: { expr: 'max(2, floor(width / 90))' },
  labelOverlap: 'greedy',
  labelSeparation: 12,
} as const;

/** Draws a bar for each step of a request, from its start to the time in the field `end`. */
function barLayer(end: string, look: object): Layer {
  return {
    mark: { type: 'rect', fill: COLOUR, ...look },
    encoding: {
      x: { ...quantitativeField('from'), scale: { nice: false, zero: true }, axis: AXIS },
      x2: { field: end },
      y: pixelField('y'),
      y2: { field: 'y2' },
    },
  };
}

function chooseRequests(page: PageData, choice: ViewSelection): SampledRequestTrace[] {
  const followed = (page.variants[choice.variant]?.followed ?? []).filter(
    ({ at }) => at >= choice.from && at <= choice.to,
  );
  const slowest = [...followed].sort((a, b) => b.latencyMs - a.latencyMs).slice(0, MAX_SLOWEST);
  const ordinary = followed
    .filter((request) => request.chosen === 'any' && request.op === slowest[0]?.op && !slowest.includes(request))
    .sort((a, b) => a.latencyMs - b.latencyMs);
  return [...slowest, ...ordinary.slice(Math.floor(ordinary.length / 2), Math.floor(ordinary.length / 2) + 1)];
}

/** One row for the whole request, then a row for each step, placed below the step that called it. */
function stepRows(request: SampledRequestTrace, { time }: PageData): ChartRow[] {
  const { op, key, at, latencyMs, status, spans } = request;
  const name = `${op} ${key} ${formatWhen(time.clock, at * time.msPerUnit)}`;
  const below = (parent: number, depth: number): ChartRow[] =>
    spans.flatMap((span, i) => {
      if (span.parent !== parent) return [];
      const { node, what, message = what, fromMs, toMs, outcome } = span;
      const step = span.to === undefined ? `${node}: ${message}` : `${message} → ${span.to}`;
      const room = NAME_LENGTH - Math.ceil(1.4 * (depth + 1));
      const label = shorten(`${step}${outcome === '' ? '' : `: ${outcome}`}`, room);
      const to = toMs ?? Math.max(latencyMs, fromMs);
      // A step may outlast its request, such as a read that the gateway gave up on.
      const awaited = Math.min(to, Math.max(latencyMs, fromMs));
      const took = formatValue(Number((to - fromMs).toFixed(2)), 'ms', toMs === null);
      const inner = below(i, depth + 1);
      const role = inner.length > 0 ? 'caller' : 'work';
      return [{ request: name, label, took, depth, role, node, what, from: fromMs, to, awaited, outcome }, ...inner];
    });
  const outcome = status === 'ok' ? '' : status;
  const label = shorten(`${op} ${key}`, 28);
  const times = { took: formatMs(latencyMs), from: 0, to: latencyMs, awaited: latencyMs };
  return [{ request: name, label, depth: -1, role: 'caller', node: '', what: op, outcome, ...times }, ...below(-1, 0)];
}
