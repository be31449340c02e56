import { z } from 'zod';
import { exp } from '../../base/math.ts';
import type { RandomStream } from '../../host.ts';
import { numberField, strict } from '../../input/fields.ts';
import { positiveDuration } from '../../input/units.ts';
import { closedLoopSchema } from '../closed-loop.ts';
import { kindsFor } from './kinds.ts';

/**
 * An arrival process with a mean rate of 1. A rate curve then stretches its time, so that any process can follow any
 * load over time. By the time-rescaling theorem, a Poisson process remains Poisson.
 */
export interface Arrivals {
  /** Time from one request to the next, with mean 1; the first call returns the time from the start. */
  gap(stream: RandomStream): number;
  /** A short label: `Poisson`. */
  describe(): string;
}

const poisson: Arrivals = { gap: (stream) => stream.exponential(1), describe: () => 'Poisson' };
const constant: Arrivals = { gap: () => 1, describe: () => 'constant' };

/** Independent requests of many clients. */
const poissonSchema = strict({ kind: z.literal('poisson') });

/** Requests at equal intervals, as a paced load generator sends them. */
const constantSchema = strict({ kind: z.literal('constant') });

/**
 * Bursts that come and go at random: a Markov-modulated Poisson process of two states (Fischer & Meier-Hellstern, "The
 * Markov-modulated Poisson process cookbook", 1993). The mean rate is the traffic's.
 */
const mmppSchema = strict({
  kind: z.literal('mmpp'),
  factor: numberField('a number from 1', (value) => value >= 1)
    .default(10)
    .describe('the rate in a burst, as a multiple of the rate between bursts'),
  share: numberField('a number between 0 and 1', (value) => value > 0 && value < 1)
    .default(0.1)
    .describe('share of the time that is burst'),
  burst: positiveDuration
    .default(1000)
    .describe("mean length of a burst at the traffic's base rate; at twice that rate bursts are half as long"),
});

/**
 * Requests come for a while, then none for a while; both lengths are Pareto, so some are very long. This is what makes
 * network traffic bursty on every time scale (Willinger et al., "Self-similarity through high-variability", 1997).
 * The mean rate is the traffic's, but a short run may be far from it.
 */
const onOffSchema = strict({
  kind: z.literal('on-off'),
  on: positiveDuration.default(1000).describe('mean length of a period with requests, at the base rate'),
  off: positiveDuration.default(1000).describe('mean length of a pause, at the base rate'),
  shape: numberField('a number above 1', (value) => value > 1)
    .default(1.5)
    .describe('tail exponent: the nearer to 1, the longer the longest; below 2 the variance is infinite'),
});

/**
 * The kinds of arrival process. Each is built with the traffic's mean rate per ms, to convert the lengths that are
 * given in ms.
 */
export const arrivalKinds = kindsFor<number, Arrivals>()(
  { schema: poissonSchema, build: () => poisson },
  { schema: constantSchema, build: () => constant },
  {
    schema: mmppSchema,
    build({ factor, share, burst }, perMs) {
      const calmRate = 1 / (1 - share + share * factor);
      const burstMean = burst * perMs;
      const calmMean = (burstMean * (1 - share)) / share;
      return twoStateArrivals(
        `bursts of ${factor} times the load`,
        { rate: calmRate, drawDuration: (stream) => stream.exponential(calmMean) },
        { rate: calmRate * factor, drawDuration: (stream) => stream.exponential(burstMean) },
        share,
      );
    },
  },
  {
    schema: onOffSchema,
    build({ on, off, shape }, perMs) {
      const pareto = (mean: number) => (stream: RandomStream) =>
        ((mean * (shape - 1)) / shape) * exp(stream.exponential(1 / shape));
      return twoStateArrivals(
        'on and off',
        { rate: 0, drawDuration: pareto(off * perMs) },
        { rate: (on + off) / on, drawDuration: pareto(on * perMs) },
        on / (on + off),
      );
    },
  },
  // The upper bound of a closed loop: the load if every answer came at once.
  { schema: closedLoopSchema, build: () => poisson },
);

/** A state of the load: its rate, and how long it lasts. */
interface LoadState {
  /** Requests per unit of time; the mean over both states, weighted by how long they last, must be 1. */
  readonly rate: number;
  /** Draws the length of one stay in this state. */
  drawDuration(stream: RandomStream): number;
}

/**
 * A Poisson process whose rate alternates between two states. Stateful: each source needs its own.
 *
 * @param burstShare - Share of the time that is burst: also the probability that the traffic begins in a burst.
 */
function twoStateArrivals(name: string, calm: LoadState, burst: LoadState, burstShare: number): Arrivals {
  let state: LoadState | undefined;
  let left = 0;
  return {
    gap(stream) {
      if (state === undefined) {
        state = stream.next() < burstShare ? burst : calm;
        left = state.drawDuration(stream);
      }
      // The next request arrives when the integral of the rate reaches an exponential draw.
      let wanted = stream.exponential(1);
      let gap = 0;
      while (wanted >= state.rate * left) {
        wanted -= state.rate * left;
        gap += left;
        state = state === burst ? calm : burst;
        left = state.drawDuration(stream);
      }
      left -= wanted / state.rate;
      return gap + wanted / state.rate;
    },
    describe: () => name,
  };
}
