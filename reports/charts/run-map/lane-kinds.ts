import { formatBytes, formatMs, formatNumber, formatPercent } from '../../answer/format.ts';
import type { LaneKind, LanePoint } from '../data/lanes.ts';
import type { PageData, VariantData } from '../data/model.ts';

/** What each lane of the run map is called, and how its values are scaled and written. */

export interface Lane {
  title(page: PageData): string;
  /** The unit of the values in the table. */
  readonly unit: string;
  format(value: number): string;
  readonly shape: 'bars' | 'curve';
  /** The value that an objective allows. */
  limit?(page: PageData): number | undefined;
  /** The values at the bottom and at the top of the lane, if not 0 and the highest. */
  range?(values: readonly number[]): readonly [number, number];
  readonly isLogarithmic?: true;
}

const MIN_MS = 0.01;
/** The axis of latency spans at least this factor, so that noise does not look dramatic. */
const MIN_LATENCY_SPAN = 5;

export const LANES: Readonly<Record<LaneKind, Lane>> = {
  copying: { title: () => 'copying', unit: 'bytes/s', format: (perS) => `${formatBytes(perS)}/s`, shape: 'bars' },
  latency: {
    title: ({ figures }) => figures.latencyLabel,
    unit: 'ms',
    format: formatMs,
    shape: 'curve',
    limit: (page) => limitOf(page, page.figures.latency),
    range: (values) => {
      const high = Math.max(MIN_MS, ...values);
      return [Math.max(MIN_MS, Math.min(high / MIN_LATENCY_SPAN, ...values)) / 1.2, 1.1 * high];
    },
    isLogarithmic: true,
  },
  failed: {
    title: ({ figures }) =>
      figures.availability.replace(/\.availability$/, ' failed').replace('availability', 'failed'),
    unit: '% of requests',
    format: (share) => formatPercent(share, 3),
    shape: 'bars',
    limit: (page) => {
      const least = limitOf(page, page.figures.availability);
      return least === undefined ? undefined : 1 - least;
    },
  },
  unavailable: {
    title: () => 'unavailable',
    unit: 'partitions',
    format: (count) => `${formatNumber(count, 9)} partitions`,
    shape: 'bars',
  },
  fullest: {
    title: () => 'fullest disk',
    unit: '% of its capacity',
    format: (share) => formatPercent(share, 3),
    shape: 'curve',
    limit: (page) => limitOf(page, 'fullestDisk'),
    range: (values) => [Math.min(...values) - 0.05, Math.max(...values) + 0.01],
  },
};

export function laneTitle(page: PageData, kind: LaneKind): string {
  return LANES[kind].title(page);
}

function limitOf({ objectives }: PageData, wanted: string): number | undefined {
  return objectives.find(({ figure }) => figure === wanted)?.limits[0];
}

/** A point on the time axis of the page. The points of one time are stacked, each from `base` to `top`. */
export type StackedPoint = LanePoint & Readonly<Record<'from' | 'to' | 'base' | 'top', number>>;

export function lanePoints({ time }: PageData, { lanes }: VariantData, kind: LaneKind): StackedPoint[] {
  // A window may be measured after the run, at the next peak of the traffic. It stands at the end.
  const at = (ms: number) => Math.min(time.end, ms / time.msPerUnit);
  const stacks = Map.groupBy(lanes[kind] ?? [], (point) => (kind === 'copying' ? point.fromMs : point));
  return [...stacks.values()].flatMap((stack) => {
    let top = 0;
    return stack.map((point) => {
      top += point.value;
      return { ...point, from: at(point.fromMs), to: at(point.toMs), base: top - point.value, top };
    });
  });
}
