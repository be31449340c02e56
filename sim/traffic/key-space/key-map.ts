import { firstWhere } from '../trace/sorted-order.ts';
import type { SortedSample } from './key-sample.ts';
import { commonPrefix, findPatterns, type KeyPattern } from './patterns.ts';

const ROWS = 32;
const COLUMNS = 48;

interface Period {
  readonly startMs: number;
  readonly durationMs: number;
  /** The resolution of the log's clock. Columns are multiples of it, or the map would show stripes. */
  readonly gridMs: number;
}

/** Builds the heat map of requests by key range and time, and finds the hot patterns in it. */
export function keyMapOf(sample: SortedSample, { startMs, durationMs, gridMs }: Period) {
  const patterns = findPatterns(sample);
  const columnMs = gridMs * Math.ceil(durationMs / COLUMNS / gridMs);
  const columns = Math.ceil(durationMs / columnMs);
  const starts = rowStarts(sample, patterns);
  const rows = starts.map((firstKey, row) => {
    const requests = new Array<number>(columns).fill(0);
    const [from, to] = [firstKey, starts[row + 1]].map((key) => positionOf(key, sample.requests));
    for (const { atMs } of sample.requests.slice(from, to)) {
      const column = Math.min(columns - 1, Math.floor((atMs - startMs) / columnMs));
      requests[column] = (requests[column] ?? 0) + 1 / sample.share;
    }
    const hot = patterns.find((each) => each.firstKey === firstKey && ['key', 'prefix'].includes(each.kind));
    return { prefix: hot?.prefix ?? distinguishingPrefix(firstKey, [starts[row - 1], starts[row + 1]]), requests };
  });
  return { durationMs, columnMs, sampledShare: sample.share, rows, patterns };
}

function positionOf(key: string | undefined, sorted: readonly { readonly key: string }[]): number {
  return key === undefined ? sorted.length : firstWhere(0, sorted.length, (i) => (sorted[i]?.key ?? '') >= key);
}

/**
 * Returns the first key of each row. Rows hold equally many keys, with extra boundaries where a pattern begins or ends.
 */
function rowStarts({ keys, requests }: SortedSample, patterns: readonly KeyPattern[]): string[] {
  const firstFrom = (key: string) =>
    [keys, requests]
      .flatMap((sorted) => sorted[positionOf(key, sorted)]?.key ?? [])
      .sort()
      .slice(0, 1);
  const even = Array.from(
    { length: ROWS - 1 },
    (_, row) => keys[Math.floor(((row + 1) * keys.length) / ROWS)]?.key ?? [],
  );
  const edges = patterns.flatMap(({ firstKey, lastKey }) => [firstKey, ...firstFrom(`${lastKey}\0`)]);
  return [...new Set([...firstFrom(''), ...even.flat(), ...edges])].sort();
}

/** The key up to the end of the folder in which it differs from its neighbours. */
function distinguishingPrefix(key: string, neighbours: readonly (string | undefined)[]): string {
  const end = key.indexOf('/', Math.max(1, ...neighbours.map((other = '') => commonPrefix(key, other).length)));
  return end < 0 ? key : key.slice(0, end + 1);
}
