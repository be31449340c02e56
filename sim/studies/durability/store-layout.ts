import type { Code } from '../../algorithms/codes/code.ts';
import { sumOf } from '../../base/collections.ts';
import type { Balancing } from '../../topology/systems.ts';
import { type ListedStore, listedSets } from '../what-if/listed-store.ts';
import type { RedundancyLayout } from './model.ts';

export function hasErasureCodes({ kind }: Balancing): boolean {
  return kind === 'random-blocks' || kind === 'weight-then-spread';
}

/** The replica sets that the store gives the listed data with this redundancy. */
export function storeLayout(store: ListedStore, code: Code, seed: number): RedundancyLayout {
  const sets = listedSets(store, code);
  const dataShards = Math.min(code.dataShards, sets.width);
  if (sets.kind === 'scatter') return { sets: [], scatter: sets, dataShards };
  const alike = [...Map.groupBy(sets.draw(seed), ({ nodes }) => nodes.toSorted((a, b) => a - b).join()).values()];
  return {
    sets: alike.map(([first]) => first?.nodes ?? []),
    parts: alike.map((same) => sumOf(same, ({ share }) => share)),
    dataShards,
  };
}
