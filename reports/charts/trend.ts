import type { TopLevelSpec } from 'vega-lite';
import type { Figure } from '../../sim/record/schema.ts';
import { variantColour } from './parts/layers.ts';

/** A figure's value at one step of a line, with its 95 % interval if it has one. */
export interface TrendPoint {
  readonly step: string;
  readonly line: string;
  /** The number of the line segment that the point belongs to. The line has a gap between segments. */
  readonly stretch?: number;
  readonly value: number;
  readonly low?: number | null;
  readonly high?: number | null;
  /** Whether the value is only a lower bound, which is drawn as a triangle. */
  readonly atLeast?: boolean;
  /** The point's own colour, if its variant has a different colour than its line. */
  readonly colour?: string | undefined;
}

/** One figure over evenly spaced steps: seeds, commits, or the values of a setting. */
export interface Trend {
  readonly over: string;
  readonly steps: readonly string[];
  readonly lines: readonly string[];
  /** The colour of each line. By default the lines take the colours in order. */
  readonly colours?: readonly string[];
  readonly unit: Figure['unit'];
  readonly points: readonly TrendPoint[];
  /** The limits of the figure's objectives, which are drawn as dashed lines. */
  readonly limits?: readonly number[];
}

/**
 * Abbreviates the label 32000000 as 32M. It requires five trailing zeros, so that a commit hash of digits stays intact.
 */
const SHORT_NUMBERS = "test(/^[0-9]+00000$/, datum.label) ? format(toNumber(datum.label), '~s') : datum.label";

/** The units that an axis can use, in ascending order, each with its size in the figure's own unit. */
const AXIS_UNITS: Readonly<Record<Figure['unit'], Readonly<Record<string, number>>>> = {
  ms: { ms: 1, s: 1e3, min: 60e3, h: 3_600e3, days: 86_400e3 },
  s: { s: 1, min: 60, h: 3_600, days: 86_400 },
  bytes: { B: 1, kB: 1e3, MB: 1e6, GB: 1e9, TB: 1e12, PB: 1e15 },
  fraction: { '%': 0.01 },
  'per-second': { 'per second': 1 },
  ratio: { ratio: 1 },
  count: { count: 1 },
};

export function trendSpec(trend: Trend, widthPx: number): TopLevelSpec {
  const { over, steps, lines, unit, points, limits = [], colours = lines.map((_, i) => variantColour(i)) } = trend;
  const peak = Math.max(...points.map(({ value }) => value));
  const [title, size] = Object.entries(AXIS_UNITS[unit]).reduce((fit, next) => (3 * next[1] <= peak ? next : fit));
  const rows = points.map(({ value, low, high, stretch = 0, atLeast, colour, ...place }) => ({
    ...place,
    colour: colour ?? colours[lines.indexOf(place.line)],
    stretch,
    shape: atLeast ? 'triangle-up' : 'circle',
    value: value / size,
    // A confidence interval over few seeds may reach impossible values, such as a negative time, so it is clipped.
    low: Math.max(low ?? value, value < 0 ? -Infinity : 0) / size,
    high: Math.min(high ?? value, unit === 'fraction' && value <= 1 ? 1 : Infinity) / size,
  }));
  const y = (field: string) =>
    ({ field, type: 'quantitative', title, scale: { zero: false }, axis: { tickCount: 5, format: '.6~r' } }) as const;
  const shared = {
    x: {
      field: 'step',
      type: 'ordinal' as const,
      title: over,
      scale: { type: 'point' as const, domain: [...steps], padding: 0.3 },
      axis: {
        labelAngle: 0,
        labelExpr: SHORT_NUMBERS,
        labelOverlap: true,
        labelSeparation: 8,
        titleLimit: widthPx - 60,
      },
    },
    color: {
      field: 'line',
      type: 'nominal' as const,
      scale: { domain: [...lines], range: [...colours] },
      legend: lines.length > 1 ? { columns: widthPx < 500 ? 1 : 4, symbolOpacity: 1 } : null,
    },
    detail: { field: 'stretch', type: 'nominal' as const },
  };
  const band = { ...shared, y: y('low'), y2: { field: 'high' } };
  return {
    data: { values: rows },
    width: widthPx,
    height: 200,
    layer: [
      { mark: { type: 'area', opacity: 0.15 }, encoding: band },
      { mark: { type: 'rule', opacity: 0.4 }, encoding: band },
      { mark: 'line', encoding: { ...shared, y: y('value') } },
      {
        mark: { type: 'point', filled: true, opacity: 1, size: 70 },
        encoding: {
          x: shared.x,
          y: y('value'),
          fill: { field: 'colour', type: 'nominal', scale: null },
          shape: { field: 'shape', type: 'nominal', scale: null },
        },
      },
      {
        data: { values: limits.map((limit) => ({ limit: limit / size })) },
        mark: { type: 'rule', color: 'var(--bad)', strokeDash: [5, 4] },
        encoding: { y: y('limit') },
      },
    ],
  };
}
