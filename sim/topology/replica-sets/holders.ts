import { byName } from '../../base/names.ts';
import type { Device } from '../device.ts';
import type { Placed } from '../domains.ts';

export interface Holder extends Placed, Pick<Device, 'name' | 'tokens' | 'token'> {
  /** The number of replicas that it holds. */
  readonly held: number;
}

/** What a listing says about where data lies. Sets name a node by its position in `holders`. */
export interface ListedOwnership {
  readonly holders: readonly Holder[];
  /** The number of copies or shards of a partition. */
  readonly width: number;
  readonly isStriped: boolean;
  /** The number of partitions, shards or blocks, each of which the store places by itself. */
  readonly partitions: number;
}

export interface WeightedReplicaSet {
  readonly nodes: readonly number[];
  /** The share of all data that lies on it. */
  readonly share: number;
}

export type NumberedHolder = Holder & { readonly node: number };

/** The holders that have data, sorted so that no draw depends on the order of a listing's lines. */
export function withData(holders: readonly Holder[]): readonly NumberedHolder[] {
  const numbered = holders.flatMap((holder, node) => (holder.held > 0 ? { ...holder, node } : []));
  return numbered.sort((a, b) => byName(a.name, b.name));
}

/** Racks in different zones may have the same name. */
export function rackOf({ zone, rack }: Placed): string {
  return `${zone}/${rack}`;
}

export function racksOf<T extends Placed>(nodes: readonly T[]): readonly (readonly T[])[] {
  return [...Map.groupBy(nodes, rackOf).values()];
}
