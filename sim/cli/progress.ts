import { Presets, SingleBar } from 'cli-progress';
import type { TrialReport } from '../experiment/sweep/trial-report.ts';
import type { SweepProgress } from '../experiment/sweep.ts';
import type { SearchProgress } from '../search/search.ts';
import { type ReadShare, readings } from '../traffic/trace/reading.ts';

/** Shows a sweep as it runs: a bar on a terminal, a line every tenth of the way elsewhere, nothing if quiet. To stderr, so that stdout is the result alone. */
export function progressOf(label: string, quiet: boolean): SweepProgress {
  if (quiet) return { onStart: () => {}, onTrial: () => {} };
  return process.stderr.isTTY ? new BarProgress(label) : new LineProgress(label);
}

class BarProgress implements SweepProgress {
  readonly #bar: SingleBar;

  constructor(label: string) {
    const format = `${label} {bar} {value}/{total} trials · {last} · {duration_formatted}`;
    this.#bar = createBar(format);
  }

  onStart(trials: number): void {
    if (this.#bar.isActive) this.#bar.setTotal(trials);
    else this.#bar.start(trials, 0, { last: 'starting' });
  }

  onTrial(report: TrialReport, finished: number): void {
    this.#bar.update(finished, { last: describe(report) });
  }

  onNote(text: string): void {
    process.stderr.write(`${text}\n`);
  }

  onEnd(): void {
    this.#bar.stop();
  }
}

class LineProgress implements SweepProgress {
  readonly #label: string;
  #trials = 0;

  constructor(label: string) {
    this.#label = label;
  }

  onStart(trials: number): void {
    const more = this.#trials === 0 ? '' : ' more';
    process.stderr.write(`${this.#label}: ${trials - this.#trials}${more} trials\n`);
    this.#trials = trials;
  }

  onNote(text: string): void {
    process.stderr.write(`${this.#label}: ${text}\n`);
  }

  onTrial(report: TrialReport, finished: number): void {
    const step = Math.max(1, Math.floor(this.#trials / 10));
    if (finished % step === 0 || finished === this.#trials)
      process.stderr.write(`${this.#label}: ${finished}/${this.#trials} ${describe(report)}\n`);
  }
}

function describe({ variant, seed, requests, violated }: TrialReport): string {
  return `${variant} seed ${seed}, ${requests} requests${violated.length === 0 ? '' : `, VIOLATED ${violated.join(' ')}`}`;
}

/** A trace that is read within this time needs no bar. */
const SHOWN_AFTER_MS = 500;

/** Shows on a terminal how far a large trace is read, for as long as this process runs. */
export function showReadings(): void {
  if (!process.stderr.isTTY) return;
  const format = 'reading the trace {bar} {percentage} % · {eta_formatted} left';
  const bar = createBar(format);
  let startMs: number | undefined;
  readings.subscribe((message) => {
    const share = message as ReadShare;
    if (share === undefined) {
      bar.stop();
      startMs = undefined;
      return;
    }
    startMs ??= performance.now();
    if (!bar.isActive && share < 1 && performance.now() - startMs > SHOWN_AFTER_MS) bar.start(100, 0);
    bar.update(Math.floor(100 * share));
  });
}

/** Shows a search as it runs: a bar on a terminal, a line every tenth of the way elsewhere, nothing if quiet. To stderr. */
export function fuzzProgress(quiet: boolean): SearchProgress {
  if (quiet) return { onStart: () => {}, onTrial: () => {}, onShrink: () => {}, onEnd: () => {} };
  return process.stderr.isTTY ? fuzzBar() : fuzzLines();
}

function fuzzBar(): SearchProgress {
  const bar = createBar('fuzz {bar} {value}/{total} trials · {failed} failed · {doing} · {duration_formatted}');
  let failed = 0;
  return {
    onStart: (trials) => bar.start(trials, 0, { failed, doing: 'starting' }),
    onTrial: (seed, { failures }, done) => {
      if (failures.length > 0) failed += 1;
      bar.update(done, { failed, doing: `seed ${seed}` });
    },
    onShrink: (seed, { check }) => bar.update({ failed, doing: `shrinking seed ${seed} (${check})` }),
    onEnd: () => bar.stop(),
  };
}

function fuzzLines(): SearchProgress {
  let total = 0;
  const say = (line: string) => process.stderr.write(`fuzz: ${line}\n`);
  return {
    onStart: (trials) => {
      total = trials;
      say(`${trials} trials`);
    },
    onTrial: (seed, { failures }, done) => {
      for (const { check, detail } of failures) say(`seed ${seed} VIOLATED ${check}: ${detail}`);
      if (done % Math.max(1, Math.floor(total / 10)) === 0) say(`${done}/${total}`);
    },
    onShrink: (seed, { check }) => say(`shrinking seed ${seed} (${check})`),
    onEnd: () => {},
  };
}

function createBar(format: string): SingleBar {
  return new SingleBar(
    { format, hideCursor: true, clearOnComplete: true, stream: process.stderr },
    Presets.shades_classic,
  );
}
