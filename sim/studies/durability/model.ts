import type { PlacementNode } from '../../algorithms/placements/placement.ts';

export const DAY_MS = 86_400_000;
export const YEAR_MS = 365.25 * DAY_MS;

/** Failure domains, each within the next. */
export const LEVELS = ['node', 'host', 'rack', 'zone', 'cluster'] as const;
export type Level = (typeof LEVELS)[number];

/** How often an event strikes a domain, and what it destroys there. */
export type Severity = { readonly perYear: number } & (
  | /** Each unit by this chance. */ { readonly share: number }
  | /** Exactly `size` out of `among` units, which include those of the domain. */ {
      readonly size: number;
      readonly among: number;
    }
);

/** A kind of event that destroys data. It strikes each domain of its scope as an independent Poisson process. */
export interface Hazard {
  readonly name: string;
  readonly scope: Level;
  /** What is destroyed as a whole. */
  readonly unit: 'node' | 'host';
  readonly severities: readonly Severity[];
}

/** Data is lost when all nodes of a replica set are destroyed within one repair time. */
export interface Model {
  readonly nodes: readonly PlacementNode[];
  /** The distinct replica sets, all of one size, as positions in `nodes`. */
  readonly sets: readonly (readonly number[])[];
  readonly repairMs: number;
  readonly hazards: readonly Hazard[];
}

/** One event of a hazard. */
export interface Strike {
  readonly atMs: number;
  readonly cause: string;
  /** Positions of the destroyed nodes. */
  readonly nodes: readonly number[];
}

/** For each node, the number of its domain at this level, from 0. */
export function domainsOf(nodes: readonly PlacementNode[], level: Level): readonly number[] {
  const numbers = new Map<string, number>();
  return nodes.map(({ id, host, rack, zone }) => {
    const path = JSON.stringify([id, host, rack, zone].slice(LEVELS.indexOf(level)));
    const number = numbers.get(path) ?? numbers.size;
    numbers.set(path, number);
    return number;
  });
}

export function countDomains(nodes: readonly PlacementNode[], level: Level): number {
  return new Set(domainsOf(nodes, level)).size;
}
