import { WorstAvailability } from '../../../record/harm/worst-availability.ts';
import { SECOND_MS } from '../../../units.ts';
import { type Ended, RepeatedRequests } from './repeated-requests.ts';

/** The failures of the start are over once none has come for this many seconds, which is a client's usual deadline. */
const QUIET_SECONDS = 5;

/** Counts a window's requests by the second in which they end, to tell its first seconds from its steady state. */
export class SettlingRequests {
  readonly #seconds: RepeatedRequests[] = [];
  readonly #worst = new WorstAvailability();

  /** @param atMs - When the request ended, from the start of the window. */
  add(load: string, ended: Ended, atMs: number): void {
    const second = Math.floor(atMs / SECOND_MS);
    while (this.#seconds.length <= second) this.#seconds.push(new RepeatedRequests());
    this.#seconds[second]?.add(load, ended);
    if (load === '') this.#worst.add(Math.max(0, atMs - ended.latencyMs), 1, ended.status !== 'ok');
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
    const worstAvailability = this.#worst.finish().value ?? 1;
    return {
      first: { lengthMs: seconds * SECOND_MS, requests: merged(this.#seconds.slice(0, seconds)), worstAvailability },
      later: merged(this.#seconds.slice(seconds)),
    };
  }
}

function merged(parts: readonly RepeatedRequests[]): RepeatedRequests {
  const all = new RepeatedRequests();
  for (const part of parts) all.merge(part);
  return all;
}
