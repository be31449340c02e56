import type { TopLevelSpec } from 'vega-lite';
import { formatShortList, shorten } from '../../answer/format.ts';
import type { ChartRow } from '../chart.ts';
import type { PageData, VariantData, ViewSelection } from '../data/model.ts';
import {
  CAPTION_LAYER,
  CHART_CONFIG,
  eventBandLayer,
  eventBandRows,
  eventLabelLayer,
  filterByKind,
  hoverLayer,
  isHoveredExpression,
  type Layer,
  nominalField,
  placeEventLabels,
  timeParameters,
  VARIANT_COLOUR_EXPRESSION,
  variantColour,
} from './layers.ts';

/** The minimum chart width for showing the hover text, which would otherwise cover the caption. */
const MIN_READOUT_PX = 500;

/**
 * A chart with one horizontal strip for each variant, on shared axes. Faults are shaded in every strip and named above
 * the first. Each row of the data set `strips` has a `variant` and a `kind`: 'point' for plotted data, 'name' for the
 * strip's caption and 'label' for a fault's name.
 */
export function stripChartSpec(
  page: PageData,
  layers: readonly Layer[],
  options: { readout: string; height?: number; extra?: Record<string, []> },
): TopLevelSpec {
  const { length: count } = page.variants;
  const height = count <= 1 ? 170 : count <= 3 ? 104 : count <= 6 ? 72 : 54;
  return {
    config: CHART_CONFIG,
    params: timeParameters(page),
    datasets: { strips: [], bands: [], ...options.extra },
    data: { name: 'strips' },
    // Strips are told apart by number, because Vega fails on a name such as `__proto__` when their data is replaced.
    facet: { row: { field: 'strip', type: 'ordinal', header: null } },
    spec: {
      width: 600,
      height: options.height ?? height,
      layer: [
        eventBandLayer(page),
        ...layers,
        hoverLayer,
        {
          transform: filterByKind('name'),
          ...CAPTION_LAYER,
          mark: { ...CAPTION_LAYER.mark, fill: VARIANT_COLOUR_EXPRESSION },
        },
        {
          transform: [
            { filter: `datum.kind === 'point' && ${isHoveredExpression(page)} && child_width >= ${MIN_READOUT_PX}` },
            { calculate: options.readout, as: 'readout' },
          ],
          mark: { type: 'text', align: 'right', baseline: 'bottom', x: 'width', y: -4, fontSize: 11 },
          encoding: { text: nominalField('readout') },
        },
        eventLabelLayer(page),
      ],
    },
  };
}

/**
 * The data sets for {@link stripChartSpec}: the given rows, plus captions and faults. Variants with equal data share
 * one strip.
 */
export function stripChartData(
  page: PageData,
  choice: ViewSelection,
  rows: readonly ChartRow[],
  caption: (variant: VariantData) => string,
) {
  const { bands = [] } = page.variants[0] ?? {};
  const length = Math.max(16, Math.floor(choice.widthPx / 6.6));
  const rowsOf = Map.groupBy(rows, (row) => row['variant']);
  // Two fields do not count when strips are compared: `base` (the baseline's line) and `own` (the variant's colour).
  const lookOf = (each: VariantData) =>
    JSON.stringify([
      caption({ ...each, name: '' }),
      rowsOf.get(each.name)?.map(({ variant, base, own, ...row }) => row),
    ]);
  const equals = Map.groupBy(page.variants, choice.isTable ? (each) => each.name : lookOf);
  const strips = [...equals.values()].flatMap(([first, ...others], strip) => {
    if (first === undefined) return [];
    const same =
      equals.size === 1
        ? 'all others'
        : formatShortList(
            others.map((each) => each.name),
            4,
          );
    const text = `${caption(first)}${others.length === 0 ? '' : `  ·  likewise ${same}`}`;
    const title = {
      kind: 'name',
      variant: first.name,
      caption: shorten(text, length),
      own: variantColour(first.colour),
    };
    return [...(rowsOf.get(first.name) ?? []), title].map((row) => ({ ...row, strip }));
  });
  const labels = placeEventLabels(bands, choice).map((row) => ({ ...row, kind: 'label', strip: 0 }));
  return { strips: [...strips, ...labels], bands: eventBandRows(page, bands) };
}

export function variantLabelForStrip({ variants, baseline }: PageData, variant: VariantData, length: number): string {
  return `${shorten(variant.name, length)}${variants.length > 1 && variant === variants[baseline] ? ', baseline' : ''}`;
}
