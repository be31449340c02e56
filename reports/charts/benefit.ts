import { formatBytes, formatMs, formatNumber, formatValue } from '../answer/format.ts';
import type { Change } from '../compare/statistics/rebalancing.ts';
import type { Chart, Row } from './chart.ts';
import type { PageData, VariantData } from './data/model.ts';
import { moveBars, moveColumns } from './moves.ts';
import { causeLegend, moveCausesOf } from './parts/causes.ts';
import {
  bandLabelLayer,
  bandLabels,
  bandLayer,
  bandRows,
  binMidpoint,
  CAPTION,
  CHART_CONFIG,
  horizontalRuleLayer,
  hoverLayer,
  type Layer,
  lineMark,
  MARGIN_PX,
  MS_AXIS,
  quantitativeField,
  timeEncoding,
  timeParameters,
  Y_AXIS,
} from './parts/layers.ts';

const PANEL_PX = 62;
/** The mean width of a character in the bold captions. */
const CHARACTER_PX = 6.6;

/** The chart that puts moved bytes, client latency and imbalance on one time axis. */
export const benefit: Chart = {
  id: 'benefit',
  timed: true,
  marginPx: MARGIN_PX,
  absent: 'Nothing was moved, so there is no cost or benefit to show.',
  title: () => 'What did the moves cost clients, and did they help?',
  look: () =>
    'Look at whether p99 rises while data moves, and whether the two lines below fall towards 1, which is even.',
  legend: (page) => [...causeLegend(page), ['dashes', 'base', 'p99 while nothing moves']],
  ofOneVariant: true,
  switches: () => [],
  drawable: (page) => moveCausesOf(page).length > 0,
  table: {
    from: 'lines',
    columns: { t: 'time', p99: 'p99, ms', stored: 'disk usage, peak to mean', requests: 'requests, peak to mean' },
  },
  spec: (page) => {
    const even = horizontalRuleLayer('even', quantitativeField('y'), 'muted');
    const ratio = {
      axis: { ...Y_AXIS, tickCount: 2, format: '.3~r' },
      scale: { zero: false, nice: false, padding: 3 },
    };
    return {
      config: { ...CHART_CONFIG, concat: { spacing: 24 } },
      params: timeParameters(page),
      datasets: { moved: [], lines: [], usual: [], even: [], captions: [], bands: [], bandLabels: [] },
      vconcat: [
        panelSpec(page, 'moved', [
          { data: { name: 'moved' }, ...moveBars(page) },
          bandLabelLayer(page, true, undefined, 21),
        ]),
        panelSpec(page, 'p99', [
          horizontalRuleLayer('usual', quantitativeField('p99'), 'base', [4, 3]),
          lineLayer(page, 'p99', { scale: { type: 'log', nice: false, padding: 3 }, axis: MS_AXIS }),
        ]),
        panelSpec(page, 'stored', [even, lineLayer(page, 'stored', ratio)]),
        panelSpec(page, 'requests', [even, lineLayer(page, 'requests', ratio)]),
      ],
    };
  },
  data: (page, choice) => {
    const variant = page.variants[choice.variant];
    const still = variant?.rebalancing.p99Ms.still ?? null;
    return {
      moved: variant === undefined ? [] : moveColumns(page, variant),
      lines: page.time.starts.map((_, i) => ({
        t: binMidpoint(page.time, i),
        p99: variant?.operations['all']?.p99[i] ?? null,
        stored: variant?.imbalance.storedPeakToMean[i] ?? null,
        requests: variant?.imbalance.peakToMean[i] ?? null,
      })),
      usual: still === null ? [] : [{ p99: still }],
      even: [{ y: 1 }],
      captions: variant === undefined ? [] : captionRows(variant, choice.widthPx),
      bands: bandRows(page, variant?.bands ?? []),
      bandLabels: bandLabels(variant?.bands ?? [], choice),
    };
  },
};

function lineLayer(page: PageData, field: string, y: { readonly axis: object; readonly scale: object }): Layer {
  return {
    data: { name: 'lines' },
    mark: lineMark('ink', 1.6),
    encoding: { x: timeEncoding(page, 't'), y: { ...quantitativeField(field), ...y } },
  };
}

function panelSpec(page: PageData, name: string, layers: readonly Layer[]) {
  const caption = { data: { name: 'captions' }, transform: [{ filter: `datum.panel === '${name}'` }], ...CAPTION };
  const layer = [bandLayer(page, true, name === 'requests'), ...layers, hoverLayer, caption];
  return { width: 600, height: PANEL_PX, layer };
}

/** The caption of each panel. A narrow chart gets the short form of each caption. */
function captionRows({ rebalancing }: VariantData, widthPx: number): Row[] {
  const { movedBytes, isUnfinished, leastBytes, movedBackBytes, p99Ms, stored, requests } = rebalancing;
  const ms = (value: number | null): string => (value === null ? 'no sample' : formatMs(value));
  const change = (what: string, value: Change | null, when = 'after'): readonly [string, string] => {
    if (value === null) return [`${what}, peak to mean`, what];
    const before = formatNumber(value.before);
    const after = formatNumber(value.after);
    return [`${what}, peak to mean: ${before} before, ${after} ${when}`, `${what}: ${before} → ${after}`];
  };
  const needed = leastBytes === null ? '' : `, ${formatBytes(leastBytes)} needed`;
  const moved = `${formatValue(movedBytes, 'bytes', isUnfinished)} moved${needed}`;
  const back = movedBackBytes === 0 ? '' : `, ${formatBytes(movedBackBytes)} moved back`;
  const texts: Readonly<Record<string, readonly [long: string, short: string]>> = {
    moved: [`${moved}${back}`, moved],
    p99: [
      `Median bucket’s p99: ${ms(p99Ms.moving)} while data moved, ${ms(p99Ms.still)} otherwise`,
      `p99: ${ms(p99Ms.moving)}, else ${ms(p99Ms.still)}`,
    ],
    stored: change('Disk usage', stored, 'once old copies are freed'),
    requests: change('Requests', requests),
  };
  return Object.entries(texts).map(([panel, [long, short]]) => ({
    panel,
    caption: long.length * CHARACTER_PX <= widthPx ? long : short,
  }));
}
