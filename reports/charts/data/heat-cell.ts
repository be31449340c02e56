import { countWithNoun, formatMs, formatPercent, shorten } from '../../answer/format.ts';
import type { HotKeyGrid } from './heat-grid.ts';

/** Describes a heatmap cell in up to three lines: the node's requests, its busiest partitions and its busiest keys. */
export function describeHotKeyCell({ variant, rows, windows }: HotKeyGrid, row: number, column: number): string {
  const node = rows[row];
  const window = windows[column];
  const cell = node?.cells[column];
  if (node === undefined || window === undefined || cell === undefined) return '';
  const place = `${node.name} under ${shorten(variant)}, ${formatMs(window.startMs)} to ${formatMs(window.endMs)}`;
  const share = (requests: number) => formatPercent(requests / cell.requests);
  const partitions = cell.partitions.map(({ partition, requests }) => `${partition} (${share(requests)})`);
  const keys = cell.keys.map(({ key, partition, requests }) => `${key} (${share(requests)}, partition ${partition})`);
  const busiest = cell.requests === 0 ? '' : `\nPartitions: ${partitions.join(', ')}\nKeys: ${keys.join(', ')}`;
  return `${place}: ${countWithNoun(cell.requests, 'request')}${busiest}`;
}
