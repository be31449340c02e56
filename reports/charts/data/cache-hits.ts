import { sumSimple } from 'simple-statistics';
import type { NodeRecord, RunRecord } from '../../../sim/record/schema.ts';
import { chooseBins, reduceBins, roundSeries } from './bins.ts';

const MAX_NODES = 48;
/** A hit ratio over fewer reads than this would mostly show noise. */
const MIN_READS_PER_BIN = 25;
const BINS = { least: 8, most: 120 };

/**
 * The cache hit ratios of a run over time, for all data nodes together and for each node. Null if the data nodes have
 * no caches.
 *
 * @param points - The approximate limit on the number of values. If not all nodes fit, the nodes with the lowest hit
 * ratios are kept.
 */
export function cacheHitRatios({ nodes, buckets }: RunRecord, points: number, msPerUnit: number) {
  const cached = nodes.filter(({ series }) => series.cacheHitRatio !== undefined);
  if (cached.length === 0) return null;
  const readsPerNode = sumSimple(cached.map(({ series }) => sumSimple(series.requests))) / cached.length;
  const shown = Math.max(1, Math.min(cached.length, MAX_NODES, Math.floor(points / BINS.least)));
  const wanted = Math.min(BINS.most, points / shown, readsPerNode / MIN_READS_PER_BIN);
  const bins = chooseBins(buckets.count, Math.max(BINS.least, Math.floor(wanted)));
  const indices = Array.from({ length: buckets.count }, (_, i) => i);
  const ratiosOf = (some: readonly NodeRecord[]) =>
    roundSeries(
      reduceBins(indices, bins, (group) => pooledHitRatio(some, group)),
      2,
    );
  const each = cached.map((node) => {
    const ratios = ratiosOf([node]);
    return { name: node.name ?? node.id, ratios, lowest: Math.min(1, ...ratios.filter((ratio) => ratio !== null)) };
  });
  return {
    width: (bins.merged * buckets.widthMs) / msPerUnit,
    all: ratiosOf(cached),
    nodes: each.toSorted((a, b) => a.lowest - b.lowest).slice(0, shown),
    omitted: cached.length - shown,
  };
}

function pooledHitRatio(nodes: readonly NodeRecord[], buckets: readonly number[]): number | null {
  let hits = 0;
  let requests = 0;
  for (const { series } of nodes) {
    for (const i of buckets) {
      const ratio = series.cacheHitRatio?.[i] ?? null;
      if (ratio === null) continue;
      hits += ratio * (series.requests[i] ?? 0);
      requests += series.requests[i] ?? 0;
    }
  }
  return requests === 0 ? null : hits / requests;
}
