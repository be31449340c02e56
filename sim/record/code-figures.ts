import type { Code } from '../algorithms/codes/code.ts';
import { exact, exactOrAbsent, type FigureValue, toStoredFigure } from './figure-value.ts';
import { FIGURES } from './schema.ts';

interface CodeCosts {
  readonly repairBytesRead: FigureValue;
  /** Counts of the blocks that were read from shards: in all, and degraded reads, which had to be decoded. */
  readonly stripeReads: { readonly all: number; readonly degraded: number };
  /** At the end, if the run has changed the number of copies. */
  readonly meanCopies?: number | undefined;
}

/** Returns the figures for the cost of replication or erasure coding. Only scenarios that name a code have them. */
export function codingCostFigures(code: Code, costs: CodeCosts) {
  const { storageOverhead, repairBytesRead, degradedReads } = FIGURES;
  const { all, degraded } = costs.stripeReads;
  const degradedShare = all === 0 ? null : degraded / all;
  return {
    storageOverhead: toStoredFigure(storageOverhead, exact(costs.meanCopies ?? code.overhead)),
    repairBytesRead: toStoredFigure(repairBytesRead, costs.repairBytesRead),
    degradedReads: toStoredFigure(degradedReads, exactOrAbsent(code.striped ? degradedShare : 0, 'no block was read')),
  };
}
