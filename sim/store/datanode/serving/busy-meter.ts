import type { Host } from '../../../host.ts';

/** Heartbeats may follow each other at once, and a short span is either idle or busy. */
const MIN_SPAN_MS = 2_000;

/** Measures the share of the time for which the machine's busiest resource is in use. */
export class BusyMeter {
  readonly #host: Pick<Host, 'clock' | 'resources'>;
  readonly #readings: { readonly atMs: number; readonly busyMs: readonly number[] }[] = [];

  constructor(host: Pick<Host, 'clock' | 'resources'>) {
    this.#host = host;
  }

  /** The share since the last call that is old enough; undefined if there is none, or the host cannot tell. */
  read(): number | undefined {
    const busyMs = this.#host.resources?.busyMs();
    if (busyMs === undefined) return undefined;
    const nowMs = this.#host.clock.nowMs();
    this.#readings.push({ atMs: nowMs, busyMs });
    const position = this.#readings.findLastIndex(({ atMs }) => nowMs - atMs >= MIN_SPAN_MS);
    const start = this.#readings[position];
    if (start === undefined) return undefined;
    this.#readings.splice(0, position);
    const share = Math.max(...busyMs.map((ms, i) => ms - (start.busyMs[i] ?? 0))) / (nowMs - start.atMs);
    // The last bits depend on how often others have read the counters.
    return Math.min(1, Math.round(1_000 * share) / 1_000);
  }
}
