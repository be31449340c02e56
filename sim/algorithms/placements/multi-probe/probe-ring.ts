import type { Word64 } from '../../hashes/word64.ts';
import { startsOfBuckets } from '../shared/hash-ring.ts';

/** A node's one point on the circle of unsigned 64-bit numbers. */
export interface ProbePoint {
  readonly point: Word64;
  /** The node, as an index in a list. */
  readonly place: number;
}

/**
 * Multi-probe consistent hashing: each node has one point on the circle and each key several. The node with the
 * shortest clockwise distance from any of the key's points owns the key.
 *
 * Source: B. Appleton, M. O'Reilly, "Multi-probe consistent hashing" (2015). Points and ties are as in go-mpchash: a
 * node at the very point of a probe is a full circle away, and the first probe wins a tie.
 */
export class ProbeRing {
  readonly #places: Int32Array;
  readonly #high: Uint32Array;
  readonly #low: Uint32Array;
  /** Position of the first point in each part of the circle, by its highest bits. */
  readonly #partStarts: Int32Array;
  readonly #partShift: number;
  /** For each probe, the next unvisited point clockwise and its distance. */
  readonly #next: Int32Array;
  readonly #distanceHigh: Uint32Array;
  readonly #distanceLow: Uint32Array;
  readonly #probeHigh: Uint32Array;
  readonly #probeLow: Uint32Array;

  /** @param probes - Points of a key, 1 or more. */
  constructor(points: readonly ProbePoint[], probes: number) {
    const sorted = [...points].sort((a, b) => {
      if (a.point.isBelow(b.point)) return -1;
      return b.point.isBelow(a.point) ? 1 : a.place - b.place;
    });
    this.#places = Int32Array.from(sorted, ({ place }) => place);
    this.#high = Uint32Array.from(sorted, ({ point }) => point.high >>> 0);
    this.#low = Uint32Array.from(sorted, ({ point }) => point.low >>> 0);
    this.#partShift = Math.min(31, Math.clz32(sorted.length));
    this.#partStarts = startsOfBuckets(this.#high, this.#partShift);
    this.#next = new Int32Array(probes);
    this.#distanceHigh = new Uint32Array(probes);
    this.#distanceLow = new Uint32Array(probes);
    this.#probeHigh = new Uint32Array(probes);
    this.#probeLow = new Uint32Array(probes);
  }

  /** Puts one of a key's probes at `point`. Every key needs all of them set. */
  probe(index: number, point: Word64): void {
    this.#probeHigh[index] = point.high;
    this.#probeLow[index] = point.low;
    this.#advance(index, this.#after(point.high >>> 0, point.low >>> 0));
  }

  /** The node of the nearest unvisited point over all probes. A node may repeat. */
  nearest(): number {
    let best = 0;
    for (let probe = 1; probe < this.#next.length; probe++) {
      const high = this.#distanceHigh[probe] ?? 0;
      const bestHigh = this.#distanceHigh[best] ?? 0;
      if (high < bestHigh || (high === bestHigh && (this.#distanceLow[probe] ?? 0) < (this.#distanceLow[best] ?? 0)))
        best = probe;
    }
    const position = this.#next[best] ?? 0;
    this.#advance(best, position + 1 === this.#places.length ? 0 : position + 1);
    return this.#places[position] ?? 0;
  }

  /** Position of the first point above the number, around the circle. */
  #after(high: number, low: number): number {
    let position = this.#partStarts[high >>> this.#partShift] ?? 0;
    while (position < this.#places.length && !this.#isAbove(position, high, low)) position++;
    return position === this.#places.length ? 0 : position;
  }

  #isAbove(position: number, high: number, low: number): boolean {
    const pointHigh = this.#high[position] ?? 0;
    return pointHigh > high || (pointHigh === high && (this.#low[position] ?? 0) > low);
  }

  #advance(probe: number, position: number): void {
    const low = this.#low[position] ?? 0;
    const probeLow = this.#probeLow[probe] ?? 0;
    this.#next[probe] = position;
    this.#distanceLow[probe] = low - probeLow;
    this.#distanceHigh[probe] = (this.#high[position] ?? 0) - (this.#probeHigh[probe] ?? 0) - (low < probeLow ? 1 : 0);
  }
}
