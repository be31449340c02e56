import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../base/units.ts';
import type { TrialProgressLabel } from '../../experiment/observation/activity.ts';
import type { TrialProgress } from '../../experiment/runner/trial-progress.ts';

/** The phases of a trial that take most of its time and advance at a steady rate, so they can be extrapolated. */
const STEADY: readonly TrialProgressLabel[] = ['playing the traffic', 'measuring latency'];

interface Sample extends TrialProgress {
  readonly atMs: number;
}

/**
 * Estimates a batch's remaining time from the pace of the trials that ran, ignoring cache hits. Until the first trial
 * ends, the estimate extrapolates the running trial's progress.
 */
export class TimeLeftEstimator {
  #startMs: number | undefined;
  #trials = 0;
  #lastEndMs = 0;
  /** The first and the latest progress report from the running trial's current phase. */
  #samples: readonly [first: Sample, latest: Sample] | undefined;

  get hasTrials(): boolean {
    return this.#trials > 0;
  }

  start(): void {
    this.#startMs ??= performance.now();
  }

  countTrial(): void {
    this.#trials += 1;
    this.#lastEndMs = performance.now();
  }

  noteProgress(progress: TrialProgress): void {
    const latest = { ...progress, atMs: performance.now() };
    const [first = latest] = this.#samples ?? [];
    const isSame = (['variant', 'seed', 'activity'] as const).every((field) => first[field] === latest[field]);
    this.#samples = STEADY.includes(latest.activity) ? [isSame ? first : latest, latest] : undefined;
  }

  /** Formats the remaining time for `open` unfinished trials. Returns no text until there is an estimate. */
  describe(open: number, mayGrow: boolean): readonly string[] {
    const leftMs = this.#startMs === undefined ? undefined : this.#leftMs(open, this.#startMs);
    return leftMs === undefined ? [] : [`about ${formatRoughly(leftMs)} left${mayGrow ? ' in this round' : ''}`];
  }

  #leftMs(open: number, startMs: number): number | undefined {
    if (this.hasTrials)
      return (open * (this.#lastEndMs - startMs)) / this.#trials - (performance.now() - this.#lastEndMs);
    if (this.#samples === undefined) return undefined;
    const [first, latest] = this.#samples;
    if (latest.share <= first.share) return undefined;
    const restMs = ((1 - latest.share) * (latest.atMs - first.atMs)) / (latest.share - first.share);
    const laterTurns = Math.ceil(open / latest.running) - 1;
    return restMs + laterTurns * (latest.atMs - startMs + restMs);
  }
}

export function formatRoughly(ms: number): string {
  if (ms < 100 * SECOND_MS) return `${Math.max(1, Math.round(ms / SECOND_MS))} s`;
  return ms < 100 * MINUTE_MS ? `${Math.round(ms / MINUTE_MS)} min` : `${Math.round(ms / HOUR_MS)} h`;
}
