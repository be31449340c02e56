import { formatShortList, shorten } from '../../answer/format.ts';
import { type Chart, chartPeriod, chartTitle } from '../../charts/chart.ts';
import type { PageData, ViewSelection } from '../../charts/data/model.ts';
import { CHARACTER_SHARE, wrapText } from '../../charts/parts/wrap.ts';
import { NODE_STATE_DEFINITIONS, swatchOf } from '../chart-legend.ts';
import { type Html, html, rawHtml } from '../html.ts';

const MARGIN_PX = 16;
const LINE_PX = 18;

/** What a picture shows, and the value of each CSS custom property, such as `--ink`. */
interface Subject {
  readonly chart: Chart;
  readonly page: PageData;
  readonly choice: ViewSelection;
  colourOf(property: string): string;
}

/**
 * Makes a chart's SVG stand alone, with its title, its source and its legend. The colours are written out, because
 * programs other than browsers know no CSS custom properties.
 */
export function standaloneSvg(svg: string, subject: Subject): string {
  const { chart, page, choice, colourOf } = subject;
  const sizeOf = (side: string) => Number(new RegExp(`^<svg[^>]* ${side}="([\\d.]+)"`).exec(svg)?.[1]);
  const widthPx = sizeOf('width');
  let y = 0;
  const paragraph = (text: string, size: number, colour: string, weight = 400) =>
    wrapText(text, widthPx, weight > 400 ? 1.1 * size : size).map((line) => {
      y += LINE_PX;
      return html`<text y="${y - 5}" font-size="${size}" font-weight="${weight}"
 fill="var(--${colour})">${line}</text>`;
    });
  const title = paragraph(chartTitle(chart, page, choice), 15, 'ink', 600);
  const source = paragraph(describeSource(subject), 12, 'muted');
  const picture = html`<g transform="translate(0,${y + 8})">${rawHtml(svg)}</g>`;
  y += 12 + sizeOf('height');
  let x = Infinity;
  const legend = (chart.legend?.(page, choice) ?? []).map(([shape, colour, label]): Html => {
    const swatch = swatchOf(shape, colour);
    const entryPx = swatch.widthPx + 6 + 12 * CHARACTER_SHARE * label.length;
    if (x + entryPx > widthPx) [x, y] = [0, y + LINE_PX];
    x += entryPx + 10;
    return html`<g transform="translate(${Math.round(x - entryPx - 10)},${y - 14})">${swatch.marks}
<text x="${swatch.widthPx + 6}" y="9" font-size="12" fill="var(--muted)">${label}</text></g>`;
  });
  const look = paragraph(chart.look(page, choice), 12, 'muted');
  const width = widthPx + 2 * MARGIN_PX;
  const height = y + 2 * MARGIN_PX;
  return html`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"
 viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif">
${legend.some(({ text }) => text.includes('url(#state-')) && NODE_STATE_DEFINITIONS}
<rect width="${width}" height="${height}" fill="var(--page)"/>
<g transform="translate(${MARGIN_PX},${MARGIN_PX})">${title}${source}${picture}${legend}${look}</g></svg>`.text.replace(
    /="var\((--\w+)\)"/g,
    (_, property: string) => `="${colourOf(property)}"`,
  );
}

function describeSource({ chart, page, choice }: Subject): string {
  const drawn = chart.variants?.(page, choice).flatMap((index) => page.variants[index] ?? []) ?? page.variants;
  const seeds = [...new Set(drawn.map(({ seed }) => seed))];
  return [
    `Scenario ${page.scenario}`,
    `${drawn.length > 1 ? 'variants' : 'variant'} ${formatShortList(drawn.map(({ name }) => shorten(name)))}`,
    chart.isOfAllSeeds && page.seeds > 1 ? `all ${page.seeds} seeds` : `seed ${seeds.join(', ')}`,
    chartPeriod(chart, page, choice),
  ].join(' · ');
}
