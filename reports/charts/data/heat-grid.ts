import type { RunRecord } from '../../../sim/record/schema.ts';
import { shorten } from '../../answer/format.ts';
import { nodesByUtilisation } from '../../compare/answer.ts';
import { naturalOrder } from './names.ts';

const MAX_ROWS = 24;
const MAX_ROWS_IN_ALL = 144;
/** The limit on cells over all variants. Each cell adds its busiest keys to the size of the page. */
const MAX_CELLS = 1_800;

export type HotKeyGrid = ReturnType<typeof hotKeyGrids>[number];

/**
 * For each variant, a grid of data nodes by time windows, with the busiest partitions and keys of each cell. All grids
 * show the same nodes.
 */
export function hotKeyGrids(records: readonly RunRecord[]) {
  const columns = records.flatMap(({ heat = [] }) => heat).length;
  const shown = busiestNodesOfAllVariants(
    records,
    Math.floor(Math.min(MAX_ROWS, MAX_ROWS_IN_ALL / records.length, MAX_CELLS / columns)),
  );
  return records.map((record) => {
    const { heat = [], variant } = record;
    const rows = shown.map(([id, name]) => {
      const cells = heat.map((window) => {
        const { requests = 0, partitions = [], keys = [] } = window.nodes.find((each) => each.id === id) ?? {};
        const named = keys.map((count) => ({ ...count, key: shorten(count.key, 64) }));
        return { requests, partitions, keys: named };
      });
      return { id, name, cells };
    });
    return { variant: variant.name, windows: heat.map(({ startMs, endMs }) => ({ startMs, endMs })), rows };
  });
}

/** Picks `count` nodes by rank: first the busiest node of each variant, then the second busiest of each, and so on. */
function busiestNodesOfAllVariants(records: readonly RunRecord[], count: number) {
  const ranked = records
    .flatMap((record) => [...nodesByUtilisation(record, { startMs: 0, endMs: record.scenario.durationMs }).entries()])
    .sort(([a], [b]) => a - b);
  return [...new Map(ranked.map(([, { id, name }]) => [id, name]))]
    .slice(0, count)
    .sort((a, b) => naturalOrder(a[1], b[1]));
}
