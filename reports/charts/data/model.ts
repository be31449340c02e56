import type { pageData, timeAxis } from './page-data.ts';

/**
 * The charts' data: the records of a comparison, reduced to a few hundred time bins. It is plain JSON, because it is
 * drawn both when the report is written and by the page's script.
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

export type SeriesWithGaps = readonly (number | null)[];

export type PageData = ReturnType<typeof pageData>;
export type TimeAxis = ReturnType<typeof timeAxis>;
export type VariantData = PageData['variants'][number];
export type HeatRows = VariantData['heat'][string];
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
  /** A table has the rows of every variant, where a picture draws equal ones once. */
  readonly isTable?: true;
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
    at: page.restMs / page.time.msPerUnit,
    widthPx,
  };
}
