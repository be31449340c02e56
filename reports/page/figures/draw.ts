import { logger, None, parse, type Spec, View } from 'vega';
import { compile, type TopLevelSpec } from 'vega-lite';
import type { Chart } from '../../charts/chart.ts';
import { defaultViewSelection, type PageData } from '../../charts/data/model.ts';
import { CHART_CONFIG, STATIC_WIDTH_PX, widthSignalName } from '../../charts/parts/layers.ts';
import { shrinkSvg } from './shrink-svg.ts';

/** Silences Vega-Lite's warnings about harmless merges of axes. Errors are still thrown. */
const SILENT = logger(None);

/**
 * A chart in the two forms that the page holds: a compiled specification without data for the script, and a static SVG
 * for readers without scripts.
 */
export interface RenderedChart {
  readonly chart: Chart;
  readonly spec: Spec;
  readonly svg: string;
}

/** Compiles a chart's Vega-Lite to Vega and draws its static picture. */
export async function drawChart(
  chart: Chart,
  page: PageData,
  widthPx = chart.staticWidthPx ?? STATIC_WIDTH_PX,
): Promise<RenderedChart> {
  const choice = defaultViewSelection(page, widthPx - chart.marginPx);
  const { spec } = compile(chart.spec(page), { logger: SILENT });
  hideFromScreenReaders(spec);
  const view = new View(parse(spec), { renderer: 'none' }).signal(widthSignalName(spec), choice.widthPx);
  for (const [name, rows] of Object.entries(chart.data(page, choice))) view.data(name, [...rows]);
  for (const [name, value] of Object.entries(chart.signals?.(page, choice) ?? {})) view.signal(name, value);
  return { chart, spec, svg: await renderSvg(view, chart.title(page, choice)) };
}

/** Draws a specification with inline data as an SVG of this total width, including axes and legend. */
export async function drawAtWidth(given: TopLevelSpec, widthPx: number, title: string): Promise<string> {
  const legend = {
    orient: 'bottom',
    labelColor: 'var(--ink)',
    labelFontSize: 12,
    labelLimit: 240,
    title: null,
  } as const;
  const { spec } = compile(given, { config: { ...CHART_CONFIG, legend }, logger: SILENT });
  const autosize = given.autosize === 'none' ? 'none' : ({ type: 'fit-x', contains: 'padding' } as const);
  const fitted: Spec = { ...spec, width: widthPx, autosize };
  const svg = await renderSvg(new View(parse(fitted), { renderer: 'none' }), title);
  // Clip path ids must be unique on the page, which holds each picture at two widths, so the width is added to them.
  return svg.replace(/(id="|url\(#)clip/g, `$1clip${widthPx}-`);
}

/** Hides all marks from screen readers, which get the chart as one labelled image and a table instead. */
function hideFromScreenReaders({ marks = [] }: Pick<Spec, 'marks'>): void {
  for (const mark of marks) {
    mark.aria = false;
    if (mark.type === 'group') hideFromScreenReaders(mark);
  }
}

async function renderSvg(view: View, title: string): Promise<string> {
  const svg = await view.toSVG();
  view.finalize();
  return shrinkSvg(svg, title);
}
