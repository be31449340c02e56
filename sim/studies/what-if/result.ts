import { sumSimple } from 'simple-statistics';
import { groupBy } from '../../collections.ts';
import type { Rates } from './question.ts';

export interface DiskFill {
  readonly name: string;
  readonly host: string;
  /** Disks of one group can take each other's data: a device class, within a CRUSH root if there are several. */
  readonly group: string;
  readonly capacityBytes: number;
  /** Whether it is in service after the change. */
  readonly isIn: boolean;
  readonly percentBefore: number;
  readonly percent: number;
}

export interface ShardMove {
  readonly partition: string;
  /** Null for a shard that had no place. */
  readonly from: string | null;
  readonly to: string;
  readonly bytes: number;
}

export interface Bottleneck {
  readonly name: string;
  readonly kind: 'disk' | 'link';
  /** What it carries, and how long this alone takes. */
  readonly work?: { readonly direction: 'in' | 'out'; readonly bytes: number; readonly ms: number };
}

export interface Duration extends Rates {
  readonly ms: number;
  readonly bottleneck: Bottleneck | null;
}

/** Null where a window has too few requests. */
type Requests = Readonly<Record<'getP50Ms' | 'getP99Ms' | 'availability', number | null>>;

/** What clients of evenkeel's store feel. */
export interface Latency {
  readonly pool: string;
  readonly requestsPerS: number;
  readonly windowMs: number;
  readonly transfers: number;
  readonly before: Requests;
  readonly during: Requests;
}

/** Counts of partitions; Ceph calls them PGs. */
export interface Health {
  /** They lack a shard until it is rebuilt. */
  readonly degraded: number;
  /** Of those: too few shards to serve clients meanwhile. */
  readonly inactive: number;
  /** Too few shards to rebuild the others. */
  readonly lost: number;
  /** No disk is found for one of their shards. */
  readonly unplaced: number;
}

export interface Plan {
  readonly goalPercent: number | null;
  readonly upmapEntries: number;
  /** The outcome of the other changes alone. */
  readonly without: { readonly bytesToMove: number; readonly fullestPercent: number };
  /** The fullest disk as `moves` are made in order. */
  readonly curve: readonly { readonly bytes: number; readonly percent: number }[];
}

/** Reasons to doubt the figures. */
export type Warning =
  | { readonly kind: 'backfilling' | 'mapped-otherwise' | 'unsized' | 'down' | 'unordered'; readonly count: number }
  | { readonly kind: 'resizing' | 'local-code'; readonly pool: string }
  | { readonly kind: 'sizes-disagree'; readonly poolBytes: number; readonly diskBytes: number }
  | { readonly kind: 'crowded' | 'unmatched'; readonly count: number }
  | { readonly kind: 'listing'; readonly text: string }
  | { readonly kind: 'no-capacities' }
  | { readonly kind: 'not-hdd'; readonly disk: string };

export interface WhatIf extends ReturnType<typeof fitOf> {
  readonly placement: 'ceph' | 'evenkeel';
  readonly shardsToMove: number;
  readonly bytesToMove: number;
  readonly pools: readonly { readonly name: string; readonly shardsToMove: number; readonly bytesToMove: number }[];
  readonly health: Health;
  /** Null if no data moves. */
  readonly duration: { readonly fast: Duration; readonly slow: Duration } | null;
  readonly plan: Plan | null;
  /** Set if a long run stopped before all had moved. */
  readonly unfinished?: { readonly leftBytes: number; readonly why: string };
  readonly latency?: Latency;
  readonly hasRealSizes: boolean;
  readonly warnings: readonly Warning[];
  readonly disks: readonly DiskFill[];
  readonly moves: readonly ShardMove[];
}

export function totalsOf(moves: readonly { readonly bytes: number }[]) {
  return { shardsToMove: moves.length, bytesToMove: sumSimple(moves.map(({ bytes }) => bytes)) };
}

export function fullestFirst(disks: readonly DiskFill[]): readonly DiskFill[] {
  return disks.filter(({ isIn }) => isIn).sort((a, b) => b.percent - a.percent);
}

export function fitOf(disks: readonly DiskFill[], limitPercent: number, { unplaced }: Health) {
  const inService = fullestFirst(disks);
  const over = inService.filter(({ percent }) => percent > limitPercent);
  const excessOf = (some: readonly DiskFill[]) =>
    Math.round(sumSimple(some.map(({ percent, capacityBytes }) => ((percent - limitPercent) / 100) * capacityBytes)));
  const groups = [...groupBy(inService, ({ group }) => group).values()];
  const { name = '', percent = 0 } = inService[0] ?? {};
  return {
    fits: over.length === 0 && unplaced === 0,
    fullest: { name, percent },
    limitPercent,
    disksOverLimit: over.length,
    bytesOverLimit: excessOf(over),
    /** What stays above the limit even if all disks of each group are equally full. */
    bytesMissing: sumSimple(groups.map((group) => Math.max(0, excessOf(group)))),
  };
}
