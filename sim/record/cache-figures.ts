import { exactOrAbsent, toStoredFigure } from './figure-value.ts';
import { FIGURES, type Figure } from './schema.ts';

/** Counts of the blocks that were read on one node, or for one load: in all, and from its cache. */
export interface CacheHitCounts {
  readonly hasCache: boolean;
  all: number;
  cached: number;
}

/** Returns the cache hit ratio, or no figure if the scenario does not set `cacheBytes` for data nodes. */
export function cacheFigures(nodes: readonly CacheHitCounts[]): Record<string, Figure> {
  if (!nodes.some(({ hasCache }) => hasCache)) return {};
  const all = nodes.reduce((sum, node) => sum + node.all, 0);
  const cached = nodes.reduce((sum, node) => sum + node.cached, 0);
  const ratio = exactOrAbsent(all === 0 ? null : cached / all, 'no block was read');
  return { cacheHitRatio: toStoredFigure(FIGURES.cacheHitRatio, ratio) };
}
