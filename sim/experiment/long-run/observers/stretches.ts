import { ln } from '../../../base/math.ts';
import type { Moment } from '../moment.ts';

/** The middle of a stretch is found to within this factor of its requests. */
const MIDDLE_PRECISION = 1.05;
/** The moments of a stretch agree in their mix to about this share, and by it in the mean size of their requests. */
const MIX_WIDTH = 0.1;

/**
 * The moments between two events that have the same kind of requests, at whatever rate, and that agree in whether
 * replicas are missing and whether data moves. What a request sends over the network is steady in a stretch, or changes
 * steadily, so the middle stands for all of it.
 */
export class Stretch {
  requests = 0;
  /** A few moments from the middle on, each with the requests up to its end. A moment keeps a whole map alive. */
  readonly #kept: { readonly moment: Moment; readonly requests: number }[] = [];
  #middle: Moment;

  constructor(first: Moment) {
    this.#middle = first;
  }

  /** The moment by which half of the requests were sent. */
  get middle(): Moment {
    return this.#middle;
  }

  add(moment: Moment, requests: number): void {
    this.requests += requests;
    if (this.requests > MIDDLE_PRECISION * (this.#kept.at(-1)?.requests ?? 0))
      this.#kept.push({ moment, requests: this.requests });
    while ((this.#kept[0]?.requests ?? Infinity) < this.requests / 2) this.#kept.shift();
    this.#middle = this.#kept[0]?.moment ?? this.#middle;
  }
}

/** Moments with the same key belong to one {@link Stretch}. */
export function stretchKeyOf(moment: Moment): string {
  const { sinceMs, isDegraded, copying } = moment;
  const mix = mixOf(moment).map((each) => Math.round(each / MIX_WIDTH));
  return `${sinceMs} ${isDegraded} ${copying.peakShare > 0} ${mix}`;
}

/** Whether two moments have the same kind of requests, at whatever rates. */
export function haveLikeRequests(a: Moment, b: Moment): boolean {
  const theirs = mixOf(b);
  return mixOf(a).every((each, i) => Math.abs(each - (theirs[i] ?? 0)) < MIX_WIDTH);
}

function mixOf({ intensity: { perS, bytesPerS, byLoad, mixPerS } }: Moment): number[] {
  return [ln(1 + bytesPerS / perS), ...[...byLoad, ...mixPerS].map((rate) => rate / perS)];
}
