import type { pageData, timeAxis } from './page-data.ts';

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

export type PageData = ReturnType<typeof pageData>;
export type TimeAxis = ReturnType<typeof timeAxis>;
export type VariantData = PageData['variants'][number];
export type HeatRows = VariantData['heat'][string];
export type ClusterStates = VariantData['cluster'];
export type FollowedRequest = VariantData['followed'][number];
export type Band = VariantData['bands'][number];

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
