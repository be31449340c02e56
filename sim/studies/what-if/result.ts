import { sumSimple } from 'simple-statistics';
import { type Notice, type NoticeFacts, type NoticeKind, notice, type Severity } from '../../notices/notice.ts';
import type { GrowthRate, Rates } from './question.ts';

export interface DiskFill {
  readonly name: string;
  readonly host: string;
  /** Disks of one group share a picture: a device class, within a CRUSH root if there are several. */
  readonly group: string;
  readonly capacityBytes: number;
  /** Whether it is in service after the change. */
  readonly isIn: boolean;
  readonly percentBefore: number;
  readonly percent: number;
  readonly limitPercent: number;
  /** The part of its fill that is not the store's. */
  readonly otherPercent?: number;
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

/** How much more a pool can store until a disk is full, without compression or padding. */
export interface PoolCapacity {
  /** By the PGs that each disk has. */
  readonly usableBytes: number;
  /** By CRUSH weights, as `ceph df` estimates it. */
  readonly maxAvailBytes: number;
}

export interface Plan {
  readonly goalPercent: number | null;
  /** The fullest of the disks that the plan may use. */
  readonly reachedPercent: number;
  readonly upmapEntries: number;
  /** The outcome of the other changes alone. */
  readonly without: { readonly bytesToMove: number; readonly fullestPercent: number };
  /** At the end, without the plan and with it. */
  readonly pools: readonly { readonly name: string; readonly before: PoolCapacity; readonly after: PoolCapacity }[];
  /** What to run before and after `plan.sh`, and before `undo.sh`. */
  readonly commands: Readonly<Record<'before' | 'after' | 'beforeUndo', readonly string[]>>;
  /** The fullest disk as `moves` are made in order. */
  readonly curve: readonly { readonly bytes: number; readonly percent: number }[];
}

interface Point {
  readonly days: number;
  readonly percent: number;
}

/** Of all hosts, those whose loss does not fit today; or those whose loss cannot be repaired, if the worst is one. */
export interface HostShare {
  readonly failing: number;
  readonly hosts: number;
}

/** When a cluster is full. Days count from now, and are 0 for what holds already. */
interface Outlook {
  /** The one that reaches its limit first, and its fill today. */
  readonly disk: string;
  readonly percent: number;
  readonly limitPercent: number;
  readonly daysToLimit: number;
  /** If the disks of its group shared the data evenly. */
  readonly daysToAllFull: number;
  /** From when the loss of this host no longer fits, and the fill of `disk` then. Null with one host. */
  readonly hostLoss:
    | (Point & { readonly host: string; readonly isUnplaced: boolean; readonly share: HostShare | null })
    | null;
}

export interface Stage extends Outlook {
  readonly name: 'now' | 'change' | 'plan';
  /** The fill of `disk` over time. */
  readonly curve: readonly Point[];
}

/** The outlook after all that the question asks for, and after each part of it. */
export interface Growth extends Outlook {
  readonly rate: GrowthRate;
  readonly stages: readonly Stage[];
}

type CountedNoticeKind = {
  [Kind in NoticeKind]: { count: number } extends NoticeFacts[Kind] ? Kind : never;
}[NoticeKind];

export function countNotices(kind: CountedNoticeKind, severity: Severity, count: number): readonly Notice[] {
  return count > 0 ? [notice<CountedNoticeKind>(kind, severity, { count })] : [];
}

type Totals = Readonly<ReturnType<typeof totalsOf>>;

interface Outcome extends Totals, ReturnType<typeof fitOf> {
  readonly health: Health;
}

export interface WhatIf extends Omit<Outcome, 'fits'> {
  /** Null if a listing gives no capacities. The fills then mean nothing, and the JSON has null for them. */
  readonly fits: boolean | null;
  readonly placement: 'ceph' | 'evenkeel';
  /** On evenkeel's placement: whose limit it is, and of how many seeds this is the worst. */
  readonly listing?: {
    readonly system: string;
    readonly limitName: string;
    readonly avoidsFullDisks: boolean;
    readonly seeds: number;
  };
  readonly pools: readonly (Totals & { readonly name: string })[];
  /** What was pending at the time of the dumps, and the PGs in `backfill_toofull`. */
  readonly underWay?: Totals & { readonly tooFull: number };
  /** What moves when the drained disks are later removed from CRUSH. */
  readonly secondWave?: Totals;
  /** Whether `--balance` makes it fit. It is tried where the rules leave room. */
  readonly balanceFits?: boolean;
  /** Null if no data moves. */
  readonly duration: { readonly fast: Duration; readonly slow: Duration } | null;
  readonly plan: Plan | null;
  /** Set if a long run stopped before all had moved. */
  readonly unfinished?: { readonly leftBytes: number; readonly why: string };
  readonly latency?: Latency;
  readonly hasRealSizes: boolean;
  readonly growth?: Growth;
  readonly notices: readonly Notice[];
  readonly disks: readonly DiskFill[];
  readonly moves: readonly ShardMove[];
}

export interface Loss extends Outcome {
  readonly name: string;
}

/** The answer to `--lose each:TYPE`. */
export interface EachLoss extends Pick<WhatIf, 'placement' | 'limitPercent' | 'notices'> {
  readonly each: string;
  /** Worst first. */
  readonly losses: readonly Loss[];
}

export function verdictOf({ health, fits }: Loss) {
  if (health.lost > 0) return 'lost';
  if (health.inactive > 0) return 'inactive';
  return fits ? 'safe' : 'no fit';
}

export function totalsOf(moves: readonly { readonly bytes: number }[]) {
  return { shardsToMove: moves.length, bytesToMove: sumSimple(moves.map(({ bytes }) => bytes)) };
}

export function fullestFirst(disks: readonly DiskFill[]): readonly DiskFill[] {
  return disks.filter(({ isIn }) => isIn).sort((a, b) => b.percent - a.percent);
}

/** @param missingByRules - Without it, any disk can take the data of any other. */
export function fitOf(disks: readonly DiskFill[], { unplaced }: Health, missingByRules?: () => number) {
  const inService = fullestFirst(disks);
  const over = inService.filter(({ percent, limitPercent }) => percent > limitPercent);
  const excessOf = (some: readonly DiskFill[]) =>
    Math.round(
      sumSimple(
        some.map(({ percent, limitPercent, capacityBytes }) => ((percent - limitPercent) / 100) * capacityBytes),
      ),
    );
  const missing = over.length === 0 ? 0 : (missingByRules?.() ?? Math.max(0, excessOf(inService)));
  const { name = '', percent = 0 } = inService[0] ?? {};
  const { limitPercent = 0 } = inService[0] ?? disks[0] ?? {};
  return {
    fits: inService.length > 0 && over.length === 0 && unplaced === 0,
    fullest: { name, percent },
    limitPercent,
    disksOverLimit: over.length,
    bytesOverLimit: excessOf(over),
    /** What stays above the limit wherever the shards lie. */
    bytesMissing: Math.min(missing, excessOf(over)),
  };
}
