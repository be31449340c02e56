import type { RunRecord } from '../../sim/record/schema.ts';
import type { Rebalancing } from '../compare/rebalancing.ts';
import type { eventsOf } from './events.ts';

/**
 * What the charts are drawn from: the records of a comparison reduced to at most a few hundred time bins. JSON-able, because
 * the same object is drawn to SVG when the report is written and drawn again by the page's own script. Nothing here knows of
 * the DOM, of Node or of Vega.
 */

/** Loads of a node that the heatmap can show. */
export const HEAT_METRICS = ['utilisation', 'queue', 'requests', 'bytes'] as const;
export type HeatMetric = (typeof HEAT_METRICS)[number];

/** Measures of imbalance that can be shown over time. */
export const IMBALANCE_METRICS = ['peakToMean', 'cov', 'jain', 'gini', 'storedPeakToMean'] as const;
export type ImbalanceMetric = (typeof IMBALANCE_METRICS)[number];

export const DURABILITY_LEVELS = ['under-replicated', 'unavailable', 'lost'] as const;

/** Bytes that one of {@link PageData.senders} sent to one of {@link PageData.receivers}, for one cause. */
export interface Transfer {
  readonly from: number;
  readonly to: number;
  readonly cause: string;
  readonly bytes: number;
}

export type Gappy = readonly (number | null)[];

/** The common time axis: `starts[i]` in `unit`s from the start of the run, all bins `width` wide. */
export interface TimeAxis {
  readonly unit: 's' | 'min' | 'h';
  readonly msPerUnit: number;
  readonly end: number;
  readonly warmup: number;
  readonly starts: readonly number[];
  readonly width: number;
  /** Buckets of the record in a bin; 1 where nothing was thinned. */
  readonly merged: number;
}

export interface OperationSeries {
  readonly requests: readonly number[];
  readonly failed: readonly number[];
  readonly p50: Gappy;
  readonly p99: Gappy;
}

/** Rows of a heatmap: nodes of one role, by zone; the last ones may be quantiles over all nodes of the role. */
export interface HeatRows {
  readonly rows: readonly { readonly id: string; readonly zone: string }[];
  readonly metrics: Readonly<Record<HeatMetric, readonly (readonly number[])[]>>;
  /** Spans in which a node was not simply up: row, first bin, bin after the last, state. */
  readonly states: readonly {
    readonly row: number;
    readonly from: number;
    readonly to: number;
    readonly state: string;
  }[];
  /** Nodes of the role in all, and how many have a row. */
  readonly nodes: number;
  readonly shown: number;
  readonly starts: readonly number[];
  readonly width: number;
}

/** Every node over time, and what else makes up the cluster at an instant. Places are indexes of `nodes`, times in the axis' unit. */
export interface ClusterStates {
  readonly nodes: readonly { readonly id: string; readonly zone: string; readonly role: string }[];
  /** Width of a bin; `busy` and `stored` have one value for each, the highest in it. */
  readonly width: number;
  /** Busy share of the busier of CPU and disk, per cent. */
  readonly busy: readonly (readonly number[])[];
  /** Bytes. */
  readonly stored: readonly (readonly number[])[];
  readonly states: HeatRows['states'];
  readonly epochs: readonly (readonly [at: number, epoch: number])[];
  readonly leaders: readonly (readonly [at: number, node: number])[];
  readonly moves: readonly {
    readonly start: number;
    readonly end: number;
    readonly from: number;
    readonly to: number;
    readonly cause: string;
  }[];
  /** From then on moves are missing; null where none is. */
  readonly movesUntil: number | null;
  readonly milestones: readonly { readonly at: number; readonly text: string }[];
}

/** A request that was followed through the cluster; `at` in the axis' unit. */
export interface FollowedRequest extends Omit<NonNullable<RunRecord['requests']>['entries'][number], 'atMs'> {
  readonly at: number;
}

/** From and to, in the axis' unit. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface Band extends Span {
  readonly label: string;
}

export interface VariantData {
  readonly name: string;
  readonly timeouts: RunRecord['variant']['timeouts'];
  readonly operations: Readonly<Record<string, OperationSeries>>;
  /** When a smaller share was answered than the objective on availability asks for. */
  readonly shortOfAvailability: readonly Span[];
  readonly imbalance: Readonly<Record<ImbalanceMetric | 'random', Gappy>>;
  /** Over the buckets after warm-up. */
  readonly meanImbalance: Readonly<Record<ImbalanceMetric, number | null>>;
  readonly durability: Readonly<Record<(typeof DURABILITY_LEVELS)[number], readonly number[]>>;
  readonly moved: Readonly<Record<string, readonly number[]>>;
  readonly transfers: readonly Transfer[];
  readonly rebalancing: Rebalancing;
  readonly heat: Readonly<Record<string, HeatRows>>;
  readonly hotNodes: readonly {
    readonly id: string;
    readonly start: number;
    readonly end: number;
    readonly factor: number;
  }[];
  readonly bands: readonly Band[];
  readonly cluster: ClusterStates;
  readonly followed: readonly FollowedRequest[];
  readonly events: ReturnType<typeof eventsOf>;
  /** Each latency quantile by operation, in ms: its mean over the seeds, and the least and most of any. */
  readonly quantiles: Readonly<
    Record<string, readonly (readonly [quantile: number, mean: number, least: number, most: number])[]>
  >;
}

/** One difference to the baseline, as a ratio, for the chart of intervals. */
export interface DifferenceRow {
  readonly figure: string;
  readonly variant: string;
  readonly ratio: number;
  readonly low: number;
  readonly high: number;
  readonly judgement: string;
}

/** An objective of the scenario: the figure it judges, its limits in the figure's unit, and all of it in words. */
export interface Objective {
  readonly figure: string;
  readonly limits: readonly number[];
  readonly says: string;
}

export interface PageData {
  readonly scenario: string;
  readonly seed: number;
  readonly seeds: number;
  readonly time: TimeAxis;
  readonly variants: readonly VariantData[];
  /** Index of the baseline in `variants`. */
  readonly baseline: number;
  readonly operations: readonly string[];
  readonly roles: readonly string[];
  /** Rows and columns of the matrix of transfers, the same under every variant: nodes, or all others of a zone. */
  readonly senders: readonly string[];
  readonly receivers: readonly string[];
  readonly hotspotFactor: number;
  readonly objectives: readonly Objective[];
  readonly differences: readonly DifferenceRow[];
}

/** What the reader has chosen to see. */
export interface Choice {
  readonly variant: number;
  readonly heat: HeatMetric;
  readonly role: string;
  readonly imbalance: ImbalanceMetric;
  readonly operation: string;
  /** The window of time shown, in the axis' unit. */
  readonly from: number;
  readonly to: number;
  /** The instant at which the cluster is shown, in the axis' unit. */
  readonly at: number;
  /** Width of the plotting area, for the placing of labels. */
  readonly widthPx: number;
}

/** What is shown when the page opens, and in its static pictures. */
export function defaultChoice(page: PageData, widthPx: number): Choice {
  return {
    variant: page.baseline,
    heat: 'utilisation',
    role: page.roles[0] ?? 'data',
    imbalance: 'peakToMean',
    operation: page.operations.includes('get') ? 'get' : (page.operations[0] ?? 'all'),
    from: 0,
    to: page.time.end,
    at: worstInstant(page),
    widthPx,
  };
}

/** When clients of the baseline waited longest after warm-up: what a reader will ask about first. */
function worstInstant({ time, variants, baseline }: PageData): number {
  const p99 = variants[baseline]?.operations['all']?.p99 ?? [];
  let worst = 0;
  for (const [i, value] of p99.entries())
    if ((time.starts[i] ?? 0) >= time.warmup && (value ?? 0) > (p99[worst] ?? 0)) worst = i;
  return (time.starts[worst] ?? 0) + time.width / 2;
}
