import { exp, ln } from '../../base/math.ts';
import type { RandomStream } from '../../host.ts';
import { type CpuSpec, type Distribution, quantilePoints, type ServiceTime } from '../spec.ts';

/** The hot path compares kinds by their index in this list. */
const KINDS: readonly Distribution['kind'][] = ['fixed', 'exponential', 'lognormal', 'quantiles'];

type Points = ReturnType<typeof quantilePoints>;

/** The mean of a duration that is fixed or distributed. */
export function meanOf(time: number | Distribution): number {
  if (typeof time === 'number') return time;
  if (time.kind !== 'quantiles') return time.meanMs;
  const points = quantilePoints(time.ms);
  const shares = [0, ...points.map(([share]) => share), 1];
  return shares.reduce((sum, to, i) => {
    const from = shares[i - 1] ?? 0;
    return sum + (to - from) * quantileAt(points, (from + to) / 2);
  }, 0);
}

/** Scales a distribution to a given mean, keeping its shape. */
export function withMean(distribution: Distribution, meanMs: number): Distribution {
  if (distribution.kind !== 'quantiles') return { ...distribution, meanMs };
  const factor = meanMs / meanOf(distribution);
  if (!Number.isFinite(factor)) return { kind: 'fixed', meanMs };
  const points = Object.entries(distribution.ms).map(([name, ms]) => [name, Number((ms * factor).toPrecision(3))]);
  return { kind: 'quantiles', ms: Object.fromEntries(points) };
}

export function scaleDistribution(distribution: Distribution, factor: number): Distribution {
  return withMean(distribution, meanOf(distribution) * factor);
}

function quantileAt(points: Points, share: number): number {
  let below: Points[number] | undefined;
  for (const above of points) {
    if (share < above[0])
      return below === undefined
        ? above[1]
        : below[1] + ((above[1] - below[1]) * (share - below[0])) / (above[0] - below[0]);
    below = above;
  }
  return below?.[1] ?? 0;
}

/** A {@link Distribution} made ready to be drawn from. */
export class Sampler {
  readonly #kind: number;
  readonly #meanMs: number;
  readonly #mu: number;
  readonly #sigma: number;
  readonly #points: Points;

  constructor(distribution: Distribution) {
    this.#kind = KINDS.indexOf(distribution.kind);
    this.#meanMs = meanOf(distribution);
    this.#points = distribution.kind === 'quantiles' ? quantilePoints(distribution.ms) : [];
    this.#sigma = distribution.kind === 'lognormal' ? distribution.sigma : 0;
    // The mean of a log-normal is exp(μ + σ²/2).
    this.#mu = ln(this.#meanMs) - (this.#sigma * this.#sigma) / 2;
  }

  /** Draws one duration, in ms. */
  sample(stream: RandomStream): number {
    switch (this.#kind) {
      case 0:
        return this.#meanMs;
      case 1:
        return stream.exponential(this.#meanMs);
      case 2:
        return exp(this.#mu + this.#sigma * stream.normal());
      default:
        return quantileAt(this.#points, stream.next());
    }
  }
}

/** Gives the factor on the time per message at this moment. */
export type WarmCpuFactor = () => number;

/** A {@link ServiceTime} made ready to be drawn from. */
export class ServiceSampler {
  readonly #base: Pick<Sampler, 'sample'>;
  readonly #perByteMs: number;

  constructor(time: ServiceTime, discount?: WarmCpuFactor) {
    const base = new Sampler(time);
    this.#base = discount === undefined ? base : { sample: (stream) => base.sample(stream) * discount() };
    this.#perByteMs = (time.perKiBMs ?? 0) / 1024;
  }

  /** Draws the time for work on `sizeBytes`, in ms at speed 1. */
  sample(stream: RandomStream, sizeBytes: number): number {
    return this.#base.sample(stream) + this.bytesMs(sizeBytes);
  }

  /** The part of the service time that is proportional to the size. */
  bytesMs(sizeBytes: number): number {
    return sizeBytes * this.#perByteMs;
  }
}

/** The processor time that each kind of message takes. `undefined` means none. */
export class CpuCosts {
  /** A node has few kinds, which are faster to scan than to hash. */
  readonly #kinds: readonly string[];
  readonly #samplers: readonly (ServiceSampler | undefined)[];
  readonly #default: ServiceSampler | undefined;

  constructor({ default: usual, ...named }: CpuSpec['costs'], discount?: WarmCpuFactor) {
    this.#kinds = Object.keys(named);
    this.#samplers = Object.values(named).map((time) => compile(time, discount));
    this.#default = compile(usual, discount);
  }

  /** The cost of a request or a one-way message. */
  ofRequest(kind: string): ServiceSampler | undefined {
    return this.#of(kind, this.#default);
  }

  /** The cost of a reply; none unless its kind is listed. */
  ofReply(kind: string): ServiceSampler | undefined {
    return this.#of(kind, undefined);
  }

  #of(kind: string, otherwise: ServiceSampler | undefined): ServiceSampler | undefined {
    for (let i = 0; i < this.#kinds.length; i++) if (this.#kinds[i] === kind) return this.#samplers[i];
    return otherwise;
  }
}

function compile(time: ServiceTime, discount?: WarmCpuFactor): ServiceSampler | undefined {
  return meanOf(time) === 0 && (time.perKiBMs ?? 0) === 0 ? undefined : new ServiceSampler(time, discount);
}
