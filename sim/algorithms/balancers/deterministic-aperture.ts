import { z } from 'zod';
import type { RandomStream } from '../../host.ts';
import { murmur3 } from '../hashes/hash.ts';
import { compareIds } from '../placements/shared/hash-ring.ts';
import type { Backend, Balancer, BalancerDefinition, GatewaySeat } from './balancer.ts';
import { firstOf } from './shared/eligible.ts';

const options = z.strictObject({
  minAperture: z
    .int()
    .min(1)
    .max(100_000)
    .default(12)
    .describe('Minimum backends per gateway; rounded up so that each backend is in the same number of apertures.'),
});

/** Arcs that differ by less are the same. */
const SAME = 1e-4;

/** Draws for a second backend that is not the first one. */
const TRIES = 5;

/**
 * Power of two choices within this gateway's aperture. Both the draw and the load are weighted by a backend's share of
 * the aperture; the first draw wins ties. If no eligible backend is in the aperture, all are drawn by weight, since a
 * request must reach a node that has its block.
 */
class DeterministicAperture implements Balancer {
  readonly #random: RandomStream;
  readonly #seat: Pick<GatewaySeat, 'position' | 'zones'>;
  readonly #minAperture: number;
  /** The part of each backend's arc inside this gateway's aperture, by table index; 0 if it is outside. */
  #arcs = new Float64Array(0);
  offBecause: string | undefined;

  constructor(random: RandomStream, seat: Pick<GatewaySeat, 'position' | 'zones'>, minAperture: number) {
    this.#random = random;
    this.#seat = seat;
    this.#minAperture = minAperture;
  }

  update(backends: readonly Backend[]): void {
    this.#arcs = new Float64Array(backends.length);
    if (backends.length === 0) return;
    // Hashed, so that neighbours on the circle have nothing else in common.
    const inOrder = backends.map(({ id, index, weight }) => ({ id, index, weight, hash: murmur3(id) }));
    inOrder.sort((a, b) => a.hash - b.hash || compareIds(a, b));
    const weights = inOrder.map(({ weight }) => weight);
    const { position, zones } = this.#seat;
    const arcs = apertureArcs(weights, position, zones.length, this.#minAperture);
    const covered = arcs.reduce((sum, arc) => sum + arc, 0);
    this.offBecause = covered < 1 - SAME ? undefined : this.#whyAll(backends.length);
    arcs.forEach((arc, place) => {
      const index = inOrder[place]?.index;
      if (index !== undefined) this.#arcs[index] = arc;
    });
  }

  pick(eligible: readonly Backend[]): Backend {
    const first = firstOf(eligible);
    if (eligible.length === 1) return first;
    const isInside = eligible.some(({ index }) => this.#arcs[index] !== 0);
    const one = this.#draw(eligible, isInside);
    let other = one;
    for (let tries = 0; other === one && tries < TRIES; tries++) other = this.#draw(eligible, isInside);
    const oneShare = this.#shareOf(one, isInside);
    const otherShare = this.#shareOf(other, isInside);
    if (Math.abs(oneShare - otherShare) < SAME) return one.inFlight <= other.inFlight ? one : other;
    return one.inFlight / oneShare <= other.inFlight / otherShare ? one : other;
  }

  onDone(): void {}

  #whyAll(count: number): string {
    if (count <= this.#minAperture)
      return `there are ${count} data nodes, and an aperture covers at least ${this.#minAperture}`;
    const { length } = this.#seat.zones;
    return length === 1
      ? 'there is one gateway, which has to reach all data nodes'
      : `${length} gateways are too few to divide ${count} data nodes into apertures of at least ${this.#minAperture}`;
  }

  #shareOf({ index, weight }: Backend, isInside: boolean): number {
    return isInside ? (this.#arcs[index] ?? 0) : weight;
  }

  /** Draws an eligible backend in proportion to its share. */
  #draw(eligible: readonly Backend[], isInside: boolean): Backend {
    let total = 0;
    for (const backend of eligible) total += this.#shareOf(backend, isInside);
    let left = this.#random.next() * total;
    let drawn = firstOf(eligible);
    for (const backend of eligible) {
      const share = this.#shareOf(backend, isInside);
      if (share === 0) continue;
      drawn = backend;
      left -= share;
      if (left < 0) break;
    }
    return drawn;
  }
}

export const deterministicAperture: BalancerDefinition<z.infer<typeof options>> = {
  name: 'deterministic-aperture',
  summary:
    'Each gateway talks to an arc of the backends only, and takes the less loaded of two drawn from it; the arcs of all cover every backend as its weight calls for.',
  source: 'Twitter, Finagle: WeightedAperture.scala, DeterministicAperture.scala, WeightedP2CPick.scala.',
  complexity: 'Pick O(eligible); memory O(backends); update O(backends log backends).',
  weakness:
    'Shifts when gateways, backends or weights change; with few replicas, many requests find none within the arc and go beyond it.',
  options,
  create: (context, chosen) =>
    new DeterministicAperture(context.random, context.seat ?? { position: 0, zones: [''] }, chosen.minAperture),
};

/** A smaller share of a backend's arc is a rounding error. */
const DUST = 1e-9;

/**
 * How much of a gateway's aperture each backend has, as arcs of the circle that all backends fill in proportion to
 * weight. Gateways divide the same circle evenly; the aperture begins where the gateway does, and is a whole number of
 * gateways wide, so that the apertures of all together cover each backend as often as its weight calls for.
 *
 * Source: Twitter, Finagle, `adjustWeights` of `WeightedAperture.scala` and `dApertureWidth` of
 * `DeterministicAperture.scala`.
 *
 * @param weights - Of one backend or more, in the order of the circle.
 * @param gateway - Its position, below `gateways`.
 * @param minAperture - Backends of mean weight that it must be wide enough for, if there are as many.
 */
export function apertureArcs(
  weights: readonly number[],
  gateway: number,
  gateways: number,
  minAperture: number,
): Float64Array<ArrayBuffer> {
  const unit = 1 / gateways;
  const wanted = Math.min(minAperture, weights.length) * (1 / weights.length);
  const begin = gateway * unit;
  const end = begin + Math.min(1, Math.ceil(wanted / unit) * unit);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let position = 0;
  return Float64Array.from(weights, (weight) => {
    const from = position;
    const width = weight / total;
    position += width;
    // The aperture may reach past the end of the circle, and continues at its start.
    const within = overlap(from, width, begin, end) + overlap(from + 1, width, begin, end);
    return within > width * DUST ? within : 0;
  });
}

function overlap(from: number, length: number, begin: number, end: number): number {
  return Math.max(0, Math.min(from + length, end) - Math.max(from, begin));
}
