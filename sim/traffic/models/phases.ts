import { z } from 'zod';
import { cos } from '../../base/math.ts';
import { fraction, notNegative, strict, wholeFromOne } from '../../input/fields.ts';
import { duration, positiveDuration } from '../../input/units.ts';
import { TrafficError } from '../traffic-error.ts';
import { kindsFor } from './kinds.ts';

/** One knot of a rate factor over time; between knots the factor is linear. Two knots at one time make a step. */
export interface FactorKnot {
  readonly atMs: number;
  readonly factor: number;
}

/** A period in which a share of the requests is redirected to one hot key. */
export interface Redirect {
  readonly fromMs: number;
  readonly untilMs: number;
  /** Share of the requests, 0 to 1. */
  readonly share: number;
  /** The key's rank, from 0. */
  readonly rank: number;
  /** The interval at which the hot key moves on to the next rank; Infinity if it never moves. */
  readonly moveEveryMs: number;
}

/** The effect of a phase. Overlapping phases multiply their factors. */
interface PhaseEffect {
  /**
   * The rate factor's knots, sorted by time. The factor is 1 before the first knot, and keeps its last value after the
   * last knot.
   */
  readonly factor: readonly FactorKnot[];
  readonly redirect?: Redirect;
}

/** The traffic that a phase changes. */
interface PhaseContext {
  /** Base rate, in requests per second. */
  readonly rate: number;
  readonly keyCount: number;
  readonly durationMs: number;
}

/** The new rate: a multiple of the base rate, or per second. */
const level = {
  rateFactor: notNegative.optional().describe('the new rate, as a multiple of the base rate'),
  rate: notNegative.optional().describe('the new rate in requests per second, in place of rateFactor'),
};

type Level = z.output<z.ZodObject<typeof level>>;

const hasOneLevel = ({ rateFactor, rate }: Level) => (rateFactor === undefined) !== (rate === undefined);
const oneLevel = { path: ['rateFactor'], message: 'accepted: exactly one of rateFactor and rate' };

/**
 * One key that gets a share of the requests; by default one from the middle of the ranks, which was rarely read before.
 */
const hotKey = strict({
  share: fraction.describe('share of all requests that the hot key gets'),
  rank: wholeFromOne.optional().describe('the hot key’s rank in popularity, from 1; by default one from the middle'),
  moveEvery: positiveDuration.optional().describe('after this time another key becomes the hot one'),
});

const stepSchema = strict({
  kind: z.literal('step').describe('the rate changes at once, for all keys'),
  at: duration.describe('start of the phase'),
  duration: duration.optional().describe('length of the phase; by default to the end'),
  ...level,
}).refine(hasOneLevel, oneLevel);

/** The rate changes linearly to a new level, and stays there. */
const rampSchema = strict({
  kind: z.literal('ramp'),
  at: duration.describe('start of the phase'),
  duration: duration.describe('time to reach the new rate, which then stays'),
  ...level,
}).refine(hasOneLevel, oneLevel);

const flashCrowdSchema = strict({
  kind: z
    .literal('flash-crowd')
    .describe('the rate rises and falls again, and one key may get a share of the requests'),
  at: duration.describe('start of the phase'),
  duration: duration.describe('length of the phase, with rise and fall'),
  rise: duration.optional().describe('time in which the rate rises; at once by default'),
  fall: duration.optional().describe('time in which the rate falls again; at once by default'),
  hotKey: hotKey.optional(),
  ...level,
})
  .refine(hasOneLevel, oneLevel)
  .refine((spec) => (spec.rise ?? 0) + (spec.fall ?? 0) <= spec.duration, {
    path: ['rise'],
    message: 'rise and fall take longer than duration; accepted: at most duration together',
  });

const hotKeySchema = strict({
  kind: z.literal('hot-key').describe('one key gets a share of the requests, and the rate stays'),
  at: duration.describe('start of the phase'),
  duration: duration.optional().describe('length of the phase; by default to the end'),
  ...hotKey.shape,
});

/** Day and night: the rate follows a cosine around the base rate, which stays the mean of each whole period. */
const diurnalSchema = strict({
  kind: z.literal('diurnal'),
  period: positiveDuration.describe('from one peak to the next: scale a day down to what a run can last'),
  peak: duration
    .optional()
    .describe('when the first peak is; by default in the middle of the period, so that the traffic begins at night'),
  swing: fraction
    .default(0.5)
    .describe('amplitude, relative to the mean: at 0.5 the peak has three times the rate of the night'),
});

export type DiurnalPhase = z.output<typeof diurnalSchema>;

export function diurnalFactor({ period, peak = period / 2, swing }: DiurnalPhase, atMs: number): number {
  return 1 + swing * cos((2 * Math.PI * (atMs - peak)) / period);
}

/** The number of linear pieces that approximate one day's cosine. */
const DAY_PIECES = 24;
const MAX_DAYS = 100;

/**
 * No request arrives for a while, then all that were held back arrive at once: the requests of `duration` are sent
 * `within` a short time after it, on top of the regular load. Place it over a fault to simulate clients that waited for
 * the recovery.
 */
const thunderingHerdSchema = strict({
  kind: z.literal('thundering-herd'),
  at: duration.describe('start of the phase'),
  duration: duration.describe('time for which requests are held back'),
  within: positiveDuration.default(1_000).describe('time in which all requests that were held back arrive'),
});

/** How the traffic changes over time. */
export const phaseKinds = kindsFor<PhaseContext, PhaseEffect>()(
  {
    schema: stepSchema,
    build: (spec, context) => ({
      factor: plateau(spec.at, spec.at + (spec.duration ?? Infinity), factorOf(spec, context)),
    }),
  },
  {
    schema: rampSchema,
    build: (spec, context) => ({
      factor: [
        { atMs: spec.at, factor: 1 },
        { atMs: spec.at + spec.duration, factor: factorOf(spec, context) },
      ],
    }),
  },
  {
    schema: flashCrowdSchema,
    build(spec, context) {
      const untilMs = spec.at + spec.duration;
      const factor = plateau(spec.at, untilMs, factorOf(spec, context), spec.rise, spec.fall);
      return spec.hotKey ? { factor, redirect: redirectTo(spec.hotKey, spec.at, untilMs, context) } : { factor };
    },
  },
  {
    schema: hotKeySchema,
    build: (spec, context) => ({
      factor: [],
      redirect: redirectTo(spec, spec.at, spec.at + (spec.duration ?? Infinity), context),
    }),
  },
  {
    schema: diurnalSchema,
    build(spec, { durationMs }) {
      const { period } = spec;
      const days = Math.ceil(durationMs / period);
      if (days > MAX_DAYS)
        throw new TrafficError(`found ${days} periods of a diurnal phase; accepted: at most ${MAX_DAYS}`, {
          path: 'traffic.phases',
        });
      const factor = Array.from({ length: days * DAY_PIECES + 1 }, (_, i) => {
        const atMs = (i * period) / DAY_PIECES;
        return { atMs, factor: diurnalFactor(spec, atMs) };
      });
      return { factor };
    },
  },
  {
    schema: thunderingHerdSchema,
    build({ at, duration: heldMs, within }) {
      const releaseMs = at + heldMs;
      const herd = 1 + heldMs / within;
      return {
        factor: [
          { atMs: at, factor: 0 },
          { atMs: releaseMs, factor: 0 },
          { atMs: releaseMs, factor: herd },
          { atMs: releaseMs + within, factor: herd },
          { atMs: releaseMs + within, factor: 1 },
        ],
      };
    },
  },
);

function factorOf(spec: Level, { rate }: PhaseContext): number {
  return spec.rateFactor ?? (spec.rate ?? rate) / rate;
}

/** A factor that holds from one time to another, with slopes of the given lengths inside. */
export function plateau(
  fromMs: number,
  untilMs: number,
  factor: number,
  riseMs = 0,
  fallMs = 0,
): readonly FactorKnot[] {
  const knots = [
    { atMs: fromMs, factor: 1 },
    { atMs: fromMs + riseMs, factor },
  ];
  if (untilMs === Infinity) return knots;
  return [...knots, { atMs: untilMs - fallMs, factor }, { atMs: untilMs, factor: 1 }];
}

function redirectTo(
  { share, rank, moveEvery }: z.output<typeof hotKey>,
  fromMs: number,
  untilMs: number,
  { keyCount }: PhaseContext,
): Redirect {
  const index = rank === undefined ? Math.floor(keyCount / 2) : Math.min(rank, keyCount) - 1;
  return { fromMs, untilMs, share, rank: index, moveEveryMs: moveEvery ?? Infinity };
}
