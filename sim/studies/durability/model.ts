import type { PlacementNode } from '../../algorithms/placements/placement.ts';
import { expm1 } from '../../base/math.ts';
import type { Scatter } from '../../topology/replica-sets/scatter.ts';

export const DAY_MS = 86_400_000;
export const YEAR_MS = 365.25 * DAY_MS;

/** The levels of failure domains, from smallest to largest. */
export const LEVELS = ['node', 'host', 'rack', 'zone', 'cluster'] as const;
export type FailureLevel = (typeof LEVELS)[number];

/** How often an event hits a domain, and what it destroys there. */
export type HazardEffect = { readonly perYear: number } & (
  | /** Each unit of the domain is destroyed independently with this chance. */ { readonly share: number }
  | /** Exactly `size` units are destroyed, chosen among `among` units that include the domain's own. */ {
      readonly size: number;
      readonly among: number;
    }
);

/** A kind of event that destroys data. It hits each domain of its scope as an independent Poisson process. */
export interface Hazard {
  readonly name: string;
  readonly scope: FailureLevel;
  /** The unit that an event destroys as a whole. */
  readonly unit: 'node' | 'host';
  readonly severities: readonly HazardEffect[];
  /**
   * The time that repairs of this hazard take beyond the model's repair time, as when the store waits for an operator.
   */
  readonly delayMs?: number;
  /** For an outage that is assumed rather than logged: the share of a domain's hosts that it destroys. */
  readonly assumedShare?: number | undefined;
}

/** The replica sets of all data that has the same redundancy. */
export interface RedundancyLayout {
  /** The distinct replica sets, all of one size, as positions in the model's nodes. */
  readonly sets: readonly (readonly number[])[];
  /** Each set's part of the layout's data; equal by default. */
  readonly parts?: readonly number[];
  /** Stands for `sets` where a store places each partition by itself. Such a layout is its model's only one. */
  readonly scatter?: Scatter;
  /** k of an erasure code; 1 by default, for copies. */
  readonly dataShards?: number;
  /** The share of all data that has this layout; 1 by default. */
  readonly share?: number;
}

/**
 * A cluster with its hazards. Data is lost when the nodes destroyed within one repair time leave a replica set with
 * fewer than `dataShards` nodes.
 */
export interface Model extends RedundancyLayout {
  readonly nodes: readonly PlacementNode[];
  /** The layouts of further pools on the same nodes. */
  readonly others?: readonly RedundancyLayout[];
  readonly repairMs: number;
  readonly hazards: readonly Hazard[];
}

export function layoutsOf(model: Model): readonly RedundancyLayout[] {
  return [model, ...(model.others ?? [])];
}

export function longestRepairMs({ repairMs, hazards }: Model): number {
  return repairMs + Math.max(0, ...hazards.map(({ delayMs = 0 }) => delayMs));
}

/** How many nodes of a set must be destroyed to lose its data: m + 1. */
export function fatalFailures({ sets: [set = []], scatter, dataShards = 1 }: RedundancyLayout): number {
  return (scatter?.width ?? set.length) - dataShards + 1;
}

export function countSets({ sets, scatter }: RedundancyLayout): number {
  return scatter ? Math.round(distinctAmong(scatter, scatter.width, scatter.partitions)) : sets.length;
}

/** About how many different sets of this size a number of draws gives. */
export function distinctAmong(scatter: Scatter, size: number, draws: number): number {
  const nodes = scatter.root.holders.map(({ node }) => node);
  const possible = Math.max(1, scatter.countAmong(nodes, size));
  return -possible * expm1(-draws / possible);
}

/** One event of a hazard. */
export interface FailureEvent {
  readonly atMs: number;
  readonly cause: string;
  readonly delayMs: number;
  /** The destroyed nodes, as positions in the model's node list. */
  readonly nodes: readonly number[];
}

/** For each node, the number of its domain at this level, from 0. */
export function domainsOf(nodes: readonly PlacementNode[], level: FailureLevel): readonly number[] {
  const numbers = new Map<string, number>();
  return nodes.map(({ id, host, rack, zone }) => {
    const path = JSON.stringify([id, host, rack, zone].slice(LEVELS.indexOf(level)));
    return numbers.getOrInsertComputed(path, () => numbers.size);
  });
}

export function countDomains(nodes: readonly PlacementNode[], level: FailureLevel): number {
  return new Set(domainsOf(nodes, level)).size;
}

/**
 * The highest level of failure domain at which losing any single domain loses no data; null if even one node is fatal.
 */
export function survivedLevel(model: Model): FailureLevel | null {
  const isSurvived = (level: FailureLevel) => {
    const domainOf = domainsOf(model.nodes, level);
    return layoutsOf(model).every((layout) => {
      const fatal = fatalFailures(layout);
      const { scatter } = layout;
      if (scatter) {
        const domains = Map.groupBy(domainOf.keys(), (node) => domainOf[node]);
        return [...domains.values()].every((nodes) => scatter.countAmong(nodes, fatal) === 0);
      }
      return layout.sets.every((set) =>
        set.every((node) => set.filter((other) => domainOf[other] === domainOf[node]).length < fatal),
      );
    });
  };
  return LEVELS.findLast(isSurvived) ?? null;
}
