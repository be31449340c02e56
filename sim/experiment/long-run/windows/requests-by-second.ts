import { SECOND_MS } from '../../../base/units.ts';
import { WorstAvailability } from '../../../record/harm/worst-availability.ts';
import { type Ended, RepeatedRequests } from './repeated-requests.ts';

/** The failures of the start are over once none has come for this many seconds, which is a client's usual deadline. */
const QUIET_SECONDS = 5;
/** Beyond this ratio of the request rates, the first seconds may fare worse because of their traffic. */
const MAX_RATE_RATIO = 1.25;

/** Some seconds of a window, in which the store has not yet adapted to a change. */
export interface FirstSeconds {
  readonly lengthMs: number;
  readonly requests: RepeatedRequests;
  /** The same requests, by the second in which they were sent. */
  readonly seconds: readonly RepeatedRequests[];
  readonly worstAvailability: number;
}

/** Counts a window's requests by the second in which they were sent, to find its worst moment and its steady state. */
export class RequestsBySecond {
  readonly #seconds: RepeatedRequests[] = [];
  readonly #worst = new WorstAvailability();

  add(load: string, ended: Ended, sentMs: number): void {
    const second = Math.floor(sentMs / SECOND_MS);
    while (this.#seconds.length <= second) this.#seconds.push(new RepeatedRequests());
    this.#seconds[second]?.add(load, ended);
    if (load === '') this.#worst.add(sentMs, 1, ended.status !== 'ok');
  }

  until(lengthMs: number): FirstSeconds {
    const seconds = this.#seconds.slice(0, Math.ceil(lengthMs / SECOND_MS));
    return { lengthMs, seconds, requests: merged(seconds), worstAvailability: this.#worst.finish().value ?? 1 };
  }

  /**
   * Parts the requests at a time, or where the failures that began before it cease. Failures that go on for over half
   * of the rest belong to the steady state.
   */
  split(leastMs: number) {
    const least = leastMs / SECOND_MS;
    let end = 0;
    for (const [second, requests] of this.#seconds.entries())
      if ((requests.availabilityOf('') ?? 1) < 1 && (second < least || second < end + QUIET_SECONDS)) end = second + 1;
    const seconds = end > least && end <= (least + this.#seconds.length) / 2 ? end : least;
    const first = this.until(seconds * SECOND_MS);
    const later = merged(this.#seconds.slice(seconds));
    const laterPerS = later.endedOf('') / (this.#seconds.length - seconds);
    return { first, later, hasEvenTraffic: first.requests.endedOf('') / seconds <= MAX_RATE_RATIO * laterPerS };
  }
}

/** The highest value of a percentile in any stretch of seconds that has just enough requests for it. */
export function worstPercentile({ seconds }: Pick<FirstSeconds, 'seconds'>, figure: string): number | null {
  const values = seconds.flatMap((_, from) => {
    const stretch = new RepeatedRequests();
    for (const second of seconds.slice(from)) {
      stretch.merge(second);
      const value = stretch.percentile(figure);
      if (value !== null) return value;
    }
    return [];
  });
  return values.length === 0 ? null : Math.max(...values);
}

function merged(parts: readonly RepeatedRequests[]): RepeatedRequests {
  const all = new RepeatedRequests();
  for (const part of parts) all.merge(part);
  return all;
}
