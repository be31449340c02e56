import { chartFileName } from '../../charts/chart.ts';
import type { PageData, ViewSelection } from '../../charts/data/model.ts';
import { tableOf } from '../../charts/table.ts';
import { csvOf } from '../../export/csv.ts';
import { standaloneSvg } from '../figures/standalone.ts';
import type { InteractiveChart } from './live-chart.ts';

/** The pixel ratio of a saved PNG. */
const PIXEL_RATIO = 2;

/** Saves or copies a chart: its data as CSV or JSON, or its picture as SVG or PNG. */
export async function exportChart(
  live: InteractiveChart,
  form: string,
  page: PageData,
  choice: ViewSelection,
): Promise<void> {
  const { chart, widthPx } = live;
  const name = chartFileName(chart, page, choice);
  if (form === 'svg' || form === 'png') {
    // The line that marks the selected moment would need explaining.
    live.hover(-1);
    const style = getComputedStyle(document.documentElement);
    const colourOf = (property: string) => style.getPropertyValue(property).trim();
    const svg = standaloneSvg(await live.view.toSVG(), { chart, page, choice: { ...choice, widthPx }, colourOf });
    if (form === 'svg') return download(svg, 'image/svg+xml', `${name}.svg`);
    return download(await svgToPng(svg), 'image/png', `${name}.png`);
  }
  const { columns, rows } = tableOf(chart, page, choice);
  const titles = columns.map(({ title }) => title);
  if (form === 'copy') return navigator.clipboard.writeText(csvOf([titles, ...rows]));
  if (form === 'csv') return download(csvOf([titles, ...rows]), 'text/csv', `${name}.csv`);
  const objects = rows.map((row) => Object.fromEntries(titles.map((title, i) => [title, row[i]])));
  return download(JSON.stringify(objects, null, 1), 'application/json', `${name}.json`);
}

async function svgToPng(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = document.createElement('canvas');
  canvas.width = image.width * PIXEL_RATIO;
  canvas.height = image.height * PIXEL_RATIO;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error('the browser painted nothing'))), 'image/png');
  });
}

function download(content: string | Blob, type: string, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(content instanceof Blob ? content : new Blob([content], { type }));
  link.download = name;
  link.click();
  URL.revokeObjectURL(link.href);
}
