import { formatBytes, formatMs, formatNumber } from '../compare/format.ts';
import type { Change } from '../compare/rebalancing.ts';
import { causeLegend, causesOf } from './causes.ts';
import { type Chart, type Row, variantSwitch } from './chart.ts';
import {
  AXIS_PX,
  bandLabelLayers,
  bandLabels,
  bandLayer,
  bandRows,
  COARSE_LOG_TICKS,
  config,
  hoverLayer,
  type Layer,
  MARGIN_PX,
  MS_LABEL,
  middle,
  timeParameters,
  timeX,
} from './frame.ts';
import type { PageData, VariantData } from './model.ts';
import { moveBars, moveColumns } from './moves.ts';

const PANEL_PX = 62;
/** The mean character width of the bold captions. */
const CHARACTER_PX = 6.6;

/** Moved bytes, client latency and imbalance on one time axis. */
export const benefit: Chart = {
  id: 'benefit',
  timed: true,
  marginPx: MARGIN_PX,
  absent: 'Nothing was moved, so there is no cost or benefit to show.',
  title: () => 'What did the moves cost clients, and did they help?',
  look: () =>
    'Look at whether p99 rises while data moves, and whether the two lines below fall towards 1, which is even.',
  legend: (page) => [...causeLegend(page), ['dashes', 'base', 'p99 while nothing moves']],
  switches: variantSwitch,
  drawable: (page) => causesOf(page).length > 0,
  table: {
    from: 'lines',
    columns: [
      { field: 't', label: 'time' },
      { field: 'p99', label: 'p99, ms' },
      { field: 'stored', label: 'disk usage, peak to mean' },
      { field: 'requests', label: 'requests, peak to mean' },
    ],
  },
  spec: (page) => {
    const ratio = { axis: { tickCount: 2, format: '.3~r' }, scale: { zero: false, nice: false, padding: 3 } } as const;
    return {
      config: { ...config, concat: { spacing: 24 } },
      params: timeParameters(page),
      datasets: { moved: [], lines: [], usual: [], even: [], captions: [], bands: [], bandLabels: [] },
      vconcat: [
        panel(page, 'moved', [
          { data: { name: 'moved' }, ...moveBars(page) },
          ...bandLabelLayers(page, true, undefined, 21),
        ]),
        panel(page, 'p99', [
          {
            data: { name: 'usual' },
            mark: { type: 'rule', stroke: 'var(--base)', strokeDash: [4, 3] },
            encoding: { y: { field: 'p99', type: 'quantitative' } },
          },
          line(page, 'p99', {
            scale: { type: 'log', nice: false, padding: 3 },
            axis: {
              values: COARSE_LOG_TICKS,
              labelOverlap: 'greedy',
              labelExpr: MS_LABEL,
            },
          }),
        ]),
        panel(page, 'stored', [evenLayer, line(page, 'stored', ratio)]),
        panel(page, 'requests', [evenLayer, line(page, 'requests', ratio)]),
      ],
    };
  },
  data: (page, choice) => {
    const variant = page.variants[choice.variant];
    const still = variant?.rebalancing.p99Ms.still ?? null;
    return {
      moved: moveColumns(page, choice.variant),
      lines: page.time.starts.map((_, i) => ({
        t: middle(page.time, i),
        p99: variant?.operations['all']?.p99[i] ?? null,
        stored: variant?.imbalance.storedPeakToMean[i] ?? null,
        requests: variant?.imbalance.peakToMean[i] ?? null,
      })),
      usual: still === null ? [] : [{ p99: still }],
      even: [{ y: 1 }],
      captions: variant === undefined ? [] : captions(variant, choice.widthPx),
      bands: bandRows(page, variant?.bands ?? []),
      bandLabels: bandLabels(variant?.bands ?? [], choice),
    };
  },
};

const AXIS = { title: null, minExtent: AXIS_PX, maxExtent: AXIS_PX } as const;

const evenLayer: Layer = {
  data: { name: 'even' },
  mark: { type: 'rule', stroke: 'var(--muted)' },
  encoding: { y: { field: 'y', type: 'quantitative' } },
};

function line(page: PageData, field: string, y: { readonly axis: object; readonly scale: object }): Layer {
  return {
    data: { name: 'lines' },
    mark: { type: 'line', clip: true, stroke: 'var(--accent)', strokeWidth: 1.6, invalid: 'break-paths-show-domains' },
    encoding: {
      x: timeX(page, 't'),
      y: { field, type: 'quantitative', scale: y.scale, axis: { ...AXIS, ...y.axis } },
    },
  };
}

function panel(page: PageData, name: string, layers: readonly Layer[]) {
  const layer: Layer[] = [
    bandLayer(page, true, name === 'requests'),
    ...layers,
    hoverLayer,
    {
      data: { name: 'captions' },
      transform: [{ filter: `datum.panel === '${name}'` }],
      mark: { type: 'text', align: 'left', baseline: 'bottom', x: 0, y: -4, fontWeight: 600 },
      encoding: { text: { field: 'caption', type: 'nominal' } },
    },
  ];
  return { width: 600, height: PANEL_PX, layer };
}

/** The caption of each panel; the short form in a narrow picture. */
function captions({ rebalancing }: VariantData, widthPx: number): Row[] {
  const { movedBytes, leastBytes, movedBackBytes, p99Ms, stored, requests } = rebalancing;
  const ms = (value: number | null): string => (value === null ? 'no sample' : formatMs(value));
  const change = (what: string, value: Change | null): readonly [string, string] => {
    if (value === null) return [`${what}, peak to mean`, what];
    const [before, after] = [formatNumber(value.before), formatNumber(value.after)];
    return [`${what}, peak to mean: ${before} before, ${after} after`, `${what}: ${before} → ${after}`];
  };
  const needed = leastBytes === null ? '' : `, ${formatBytes(leastBytes)} needed`;
  const back = movedBackBytes === 0 ? '' : `, ${formatBytes(movedBackBytes)} moved back`;
  const texts: Readonly<Record<string, readonly [long: string, short: string]>> = {
    moved: [`${formatBytes(movedBytes)} moved${needed}${back}`, `${formatBytes(movedBytes)} moved${needed}`],
    p99: [
      `Clients’ p99: ${ms(p99Ms.moving)} while data moved, ${ms(p99Ms.still)} otherwise`,
      `p99: ${ms(p99Ms.moving)}, else ${ms(p99Ms.still)}`,
    ],
    stored: change('Disk usage', stored),
    requests: change('Requests', requests),
  };
  return Object.entries(texts).map(([panel, [long, short]]) => ({
    panel,
    caption: long.length * CHARACTER_PX <= widthPx ? long : short,
  }));
}
