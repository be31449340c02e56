import { sumSimple } from 'simple-statistics';
import { sumOf } from '../../base/collections.ts';
import { expm1 } from '../../base/math.ts';
import type { Layouts, ReplicaSets } from './replica-sets.ts';
import type { Scatter } from './scatter.ts';

/**
 * The fewest sampled layouts from which a probability is estimated by counting. Fewer are sampled only of layouts so
 * large that the number of affected replica sets follows a Poisson distribution.
 */
const MIN_COUNTED_LAYOUTS = 100;

/** The data that has at least some number of its copies on certain nodes, on average over the possible layouts. */
export interface ReplicaOverlap {
  readonly partitions: number;
  readonly share: number;
  /** The chance that there is any. It may be 0 where such a layout is possible, but too rare to be drawn. */
  readonly chance: number;
  readonly isPossible: boolean;
}

export function overlapWith(sets: ReplicaSets, nodes: ReadonlySet<number>): (copies: number) => ReplicaOverlap {
  return sets.kind === 'scatter' ? ofScatter(sets, nodes) : ofLayouts(sets, nodes);
}

function ofScatter(scatter: Scatter, nodes: ReadonlySet<number>) {
  const shares = scatter.sharesOn(nodes);
  return (copies: number): ReplicaOverlap => {
    const share = Math.min(1, sumSimple(shares.slice(copies)));
    return { partitions: share * scatter.partitions, share, chance: scatter.chanceOfAny(share), isPossible: share > 0 };
  };
}

function ofLayouts(layouts: Layouts, nodes: ReadonlySet<number>) {
  const targeted = layouts.sample().map((sets) => sets.filter((set) => set.nodes.some((node) => nodes.has(node))));
  return (copies: number): ReplicaOverlap => {
    const found = targeted.map((sets) =>
      sets.filter((set) => set.nodes.filter((node) => nodes.has(node)).length >= copies),
    );
    const all = found.flat();
    const partitions = all.length / found.length;
    const isCounted = layouts.isListed || found.length >= MIN_COUNTED_LAYOUTS;
    return {
      partitions,
      share: sumOf(all, ({ share }) => share) / found.length,
      chance: isCounted ? found.filter(({ length }) => length > 0).length / found.length : -expm1(-partitions),
      isPossible: all.length > 0 || (!layouts.isListed && layouts.mostOn(nodes) >= copies),
    };
  };
}
