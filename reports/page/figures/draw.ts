import { sum } from 'simple-statistics';
import { logger, None, parse, type Spec, View } from 'vega';
import { compile, type TopLevelSpec } from 'vega-lite';
import { type Chart, totalMarginPx } from '../../charts/chart.ts';
import { defaultChoice, type PageData } from '../../charts/data/model.ts';
import { CHART_CONFIG, STATIC_WIDTH_PX, widthSignalName } from '../../charts/parts/layers.ts';

/** Silences Vega-Lite's warnings about harmless merges of axes. Errors are still thrown. */
const SILENT = logger(None);

/**
 * A chart in the two forms that the page holds: a compiled specification without data for the script, and a static SVG
 * for readers without scripts.
 */
export interface Drawing {
  readonly chart: Chart;
  readonly spec: Spec;
  readonly svg: string;
}

/** Compiles a chart's Vega-Lite to Vega and draws its static picture. */
export async function drawChart(chart: Chart, page: PageData): Promise<Drawing> {
  const choice = defaultChoice(page, STATIC_WIDTH_PX - totalMarginPx(chart, page));
  const { spec } = compile(chart.spec(page), { logger: SILENT });
  hideFromScreenReaders(spec);
  const view = new View(parse(spec), { renderer: 'none' }).signal(widthSignalName(spec), choice.widthPx);
  for (const [name, rows] of Object.entries(chart.data(page, choice))) view.data(name, [...rows]);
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
  const fitted: Spec = { ...spec, width: widthPx, autosize: { type: 'fit-x', contains: 'padding' } };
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

/** Shrinks a Vega SVG to about half its size, by rounding to tenths of a pixel and dropping unused attributes. */
function shrinkSvg(svg: string, title: string): string {
  const escaped = title.replace(/[&<>"]/g, (c) => `&#${c.charCodeAt(0)};`);
  return svg
    .replace(/ (?:d|transform|[xy][12]?|width|height)="[^"]*"/g, (attribute) =>
      attribute.replace(/(\d+\.\d)\d+/g, '$1'),
    )
    .replace(/ (?:class|role|aria-[a-z]+|pointer-events|stroke-miterlimit|xmlns:xlink|version)="[^"]*"/g, '')
    .replace(/ d="(M[^"]*)"/g, (_, path: string) => ` d="${relativePath(path)}"`)
    .replace(/ (?:opacity="1"|transform="translate\(0,0\)"|text-anchor="start"|stroke-width="1")/g, '')
    .replace(/<path [^>]*display="none"[^>]*\/>|<text [^>]* opacity="0">[^<]*<\/text>|<g\/>/g, '')
    .replace(/(<text[^>]*) transform="translate\(([-\d.]+),([-\d.]+)\)"([^>]*>[^<]*<\/text>)/g, '$1 x="$2" y="$3"$4')
    .replace(/ font-family="[^"]*"/g, '')
    .replace(/<path d="M0,0h[\d.]+v[\d.]+h-?[\d.]+Z"\/>/g, '')
    .replace(/(?:<path d="M[^"]*" fill="var\(--h\d\)"\/>){2,}/g, mergeByFill)
    .replace(/(?:<text [^>]*>[^<]*<\/text>){2,}|(?:<line [^>]*\/>){2,}/g, withSharedStyle)
    .replace(/^<svg /, `<svg role="img" aria-label="${escaped}" `);
}

/** Heatmap cells don't overlap, so all cells of one colour can be one path. */
function mergeByFill(cells: string): string {
  const paths = new Map<string, string>();
  for (const [, path, fill = ''] of cells.matchAll(/d="([^"]*)" fill="([^"]*)"/g))
    paths.set(fill, `${paths.get(fill) ?? ''}${path}`);
  return [...paths].map(([fill, path]) => `<path d="${path}" fill="${fill}"/>`).join('');
}

/** Rewrites a path of straight lines in relative coordinates, and merges consecutive horizontal steps. */
function relativePath(path: string): string {
  if (!/^(?:[ML]-?[\d.]+,-?[\d.]+|Z)+$/.test(path)) return path;
  let x = 0;
  let y = 0;
  let startX = 0;
  let startY = 0;
  let out = '';
  for (const [, command, first, second] of path.matchAll(/([MLZ])(?:(-?[\d.]+),(-?[\d.]+))?/g)) {
    if (command === 'Z' || first === undefined || second === undefined) {
      out += 'z';
      [x, y] = [startX, startY];
      continue;
    }
    const toX = parseTenths(first);
    const toY = parseTenths(second);
    if (command === 'M') {
      out += `M${toX / 10},${toY / 10}`;
      [startX, startY] = [toX, toY];
    } else out += lineCommand(toX - x, toY - y);
    [x, y] = [toX, toY];
  }
  return out.replace(
    /(?:h[\d.]+){2,}|(?:h-[\d.]+){2,}/g,
    (run) => `h${formatTenths(sum(run.split('h').map(parseTenths)))}`,
  );
}

function lineCommand(dx: number, dy: number): string {
  if (dy === 0) return `h${formatTenths(dx)}`;
  return dx === 0 ? `v${formatTenths(dy)}` : `l${formatTenths(dx)}${dy < 0 ? '' : ','}${formatTenths(dy)}`;
}

function parseTenths(text: string): number {
  return Math.round(Number(text) * 10);
}

function formatTenths(difference: number): string {
  return String(difference / 10).replace(/^(-?)0\./, '$1.');
}

/** Moves the style attributes that all these sibling elements share to a group around them. */
function withSharedStyle(elements: string): string {
  const tags = elements.match(/<\w[^>]*>/g) ?? [];
  const styles = tags[0]?.match(/ (?:fill|stroke|font-size|font-weight|text-anchor)="[^"]*"/g) ?? [];
  const shared = styles.filter((style) => tags.every((tag) => tag.includes(style)));
  if (shared.length === 0) return elements;
  const bare = elements.replace(/<\w[^>]*>/g, (tag) => shared.reduce((rest, style) => rest.replace(style, ''), tag));
  return `<g${shared.join('')}>${bare}</g>`;
}
