import { chartDataFileName, chartFileName } from '../../charts/chart.ts';
import type { PageData } from '../../charts/data/model.ts';
import { standaloneSvg } from '../../charts/standalone.ts';
import { csvOf } from '../../export/csv.ts';
import type { InteractiveChart } from './live-chart.ts';

/** The pixel ratio of a saved PNG. */
const PIXEL_RATIO = 2;

/** Saves or copies a chart: its data as CSV or JSON, or its picture as SVG or PNG. */
export async function exportChart(live: InteractiveChart, form: string, page: PageData): Promise<void> {
  const name = (form === 'csv' || form === 'json' ? chartDataFileName : chartFileName)(live.chart, page);
  const { rows, columns } = live.table();
  const csv = () => csvOf([columns, ...rows.map((row) => columns.map((column) => row[column] ?? null))]);
  if (form === 'copy') return navigator.clipboard.writeText(csv());
  if (form === 'csv') return download(csv(), 'text/csv', `${name}.csv`);
  if (form === 'json') return download(JSON.stringify(rows, null, 1), 'application/json', `${name}.json`);
  const svg = await chartSvg(live);
  if (form === 'svg') return download(svg, 'image/svg+xml', `${name}.svg`);
  return download(await svgToPng(svg), 'image/png', `${name}.png`);
}

async function chartSvg(live: InteractiveChart): Promise<string> {
  return standaloneSvg(await live.view.toSVG(), {
    style: document.querySelector('style')?.textContent ?? '',
    patterns: document.querySelector('.patterns defs')?.outerHTML ?? '',
    theme: document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light',
  });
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
