import type { Code } from '../algorithms/codes/code.ts';
import { exactOrAbsent, type Reading } from './reading.ts';
import { roundNullable } from './round.ts';
import type { Figure } from './schema.ts';

/** What a redundancy code costs. Only the runs of a scenario that names a code have these figures. */
export const CODE_FIGURES = {
  storageOverhead: { label: 'Storage overhead', unit: 'ratio', better: 'lower' },
  repairBytesRead: { label: 'Data read by repair', unit: 'bytes', better: 'lower' },
  degradedReads: { label: 'Degraded reads', unit: 'fraction', better: 'lower' },
} as const satisfies Record<string, Omit<Figure, 'value'>>;

interface CodeCosts {
  readonly repairBytesRead: Reading;
  /** Counts of the blocks that were read from shards: in all, and degraded reads, which had to be decoded. */
  readonly stripeReads: { readonly all: number; readonly degraded: number };
}

export function codeFigures(code: Code, costs: CodeCosts): Record<keyof typeof CODE_FIGURES, Figure> {
  const { storageOverhead, repairBytesRead, degradedReads } = CODE_FIGURES;
  const { all, degraded } = costs.stripeReads;
  const degradedShare = all === 0 ? null : degraded / all;
  return {
    storageOverhead: { ...storageOverhead, value: roundNullable(code.overhead) },
    repairBytesRead: { ...repairBytesRead, ...costs.repairBytesRead },
    degradedReads: { ...degradedReads, ...exactOrAbsent(code.striped ? degradedShare : 0, 'no block was read') },
  };
}
