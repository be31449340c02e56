import { formatBytes, formatNumber, formatPercent } from '../../answer/format.ts';
import type { HeatMetric } from '../data/metrics.ts';
import type { PageData, ViewSelection } from '../data/model.ts';

/** The number of colour steps. With few steps, neighbouring cells often share a colour and merge into one rectangle. */
export const HEAT_COLOUR_STEPS = 9;

/** The upper limit of each colour step for a share of time. */
export const SHARE_STEPS = Array.from({ length: HEAT_COLOUR_STEPS }, (_, i) => (i + 1) / HEAT_COLOUR_STEPS);

interface Measure {
  /** Its name and its unit in the table. */
  readonly name: string;
  readonly unit: string;
  /** What the colour shows. */
  readonly meaning: string;
  format(value: number): string;
}

export const MEASURES: Readonly<Record<HeatMetric, Measure>> = {
  utilisation: {
    name: 'busy',
    unit: '%',
    meaning: 'how busy it is',
    format: (share) => `${formatPercent(share)} busy`,
  },
  clients: {
    name: 'busy with requests',
    unit: '%',
    meaning: 'how busy requests keep it',
    format: (share) => `${formatPercent(share)} with requests`,
  },
  copying: {
    name: 'busy with copying',
    unit: '%',
    meaning: 'how busy copying keeps it',
    format: (share) => `${formatPercent(share)} with copying`,
  },
  queue: {
    name: 'queue',
    unit: 'requests',
    meaning: 'requests waiting or in service',
    format: (mean) => `queue ${formatNumber(mean, 2)}`,
  },
  requests: {
    name: 'requests',
    unit: 'requests/s',
    meaning: 'requests per second',
    format: (perS) => `${formatNumber(perS)} requests/s`,
  },
  bytes: {
    name: 'bytes',
    unit: 'bytes/s',
    meaning: 'bytes per second, in and out',
    format: (perS) => `${formatBytes(perS)}/s`,
  },
};

/**
 * The upper limit of each colour step. Shares of time are linear from 0 to 1, queue length is logarithmic, and the
 * other measures are linear up to the highest value of any variant.
 */
export function heatSteps(page: PageData, { role, heat }: ViewSelection): number[] {
  const steps = Array.from({ length: HEAT_COLOUR_STEPS }, (_, i) => i + 1);
  if (['utilisation', 'clients', 'copying'].includes(heat)) return SHARE_STEPS;
  const most = page.variants
    .flatMap((variant) => variant.heat[role]?.rows.flatMap(({ load }) => load[heat]) ?? [])
    .reduce<number>((highest, value) => Math.max(highest, value ?? 0), 0);
  if (most === 0) return steps;
  if (heat !== 'queue' || most <= 1) return steps.map((step) => (most * step) / HEAT_COLOUR_STEPS);
  const growth = Math.log(2 * most) / (HEAT_COLOUR_STEPS - 1);
  return steps.map((step) => 0.5 * Math.exp(growth * (step - 1)));
}

/** The index of the colour step into which a value falls. */
export function heatLevel(value: number, steps: readonly number[]): number {
  const level = steps.findIndex((upper) => value <= upper);
  return level < 0 ? steps.length - 1 : level;
}
