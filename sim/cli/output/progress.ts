import { Presets, SingleBar } from 'cli-progress';
import { countWithNoun } from '../../../reports/answer/format.ts';
import type { BatchProgressListener } from '../../experiment/runner/run-batch.ts';
import type { SearchProgress } from '../../fuzz/search.ts';
import { type ReadShare, readProgress } from '../../traffic/trace/read-progress.ts';
import { terminalBatchProgress } from './batch-display.ts';
import { describeFinishedTrial, describeRunningTrial } from './describe-trial.ts';
import { canRedraw } from './progress-display.ts';
import { TimeLeftEstimator } from './time-left.ts';

/** Shows a batch of trials on stderr as it runs: redrawn on a terminal, as lines elsewhere. */
export function createBatchProgress(label: string, quiet: boolean): BatchProgressListener {
  if (quiet) return { onStart: () => {}, onTrial: () => {} };
  return canRedraw() ? terminalBatchProgress(label) : batchLines(label);
}

/** Returns a function that writes labelled progress lines to stderr, except under `--quiet` or `--json`. */
export function progressLogger(label: string, options: { readonly quiet?: boolean; readonly json?: boolean } = {}) {
  return (text: string): void => {
    if (!options.quiet && !options.json) process.stderr.write(`${label}: ${text}\n`);
  };
}

const FIRST_SILENCE_MS = 10_000;
const MAX_SILENCE_MS = 300_000;

/** Shows progress without a terminal: a line at the start, after the first trial, and then at growing intervals. */
function batchLines(label: string): BatchProgressListener {
  const write = progressLogger(label);
  let total = 0;
  let done = 0;
  let mayGrow = false;
  const clock = new TimeLeftEstimator();
  let lastLineMs = performance.now();
  let silenceMs = FIRST_SILENCE_MS;
  const sayIfDue = (text: string) => {
    if (performance.now() - lastLineMs < silenceMs) return;
    write([`${done}/${total} ${text}`, ...clock.describe(total - done, mayGrow)].join('; '));
    lastLineMs = performance.now();
    silenceMs = Math.min(MAX_SILENCE_MS, 3 * silenceMs);
  };
  return {
    onStart: (trials, isSequential = false) => {
      if (total === 0) write(countWithNoun(trials, 'trial'));
      total = trials;
      mayGrow = isSequential;
      clock.start();
    },
    onTrial: (report, finished, isCached = false) => {
      if (!isCached) clock.countTrial();
      const isFirst = done === 0;
      done = finished;
      if (isFirst) write(`${done}/${total} ${describeFinishedTrial(report)}`);
      else sayIfDue(describeFinishedTrial(report));
    },
    onProgress: (trial) => {
      clock.noteProgress(trial);
      sayIfDue(describeRunningTrial(trial));
    },
    onNote: write,
  };
}

/** A trace that is read within this time gets no progress bar. */
const SHOWN_AFTER_MS = 500;

/** Shows a progress bar on a terminal whenever this process reads a large trace. */
export function showTraceReadProgress(): void {
  if (!process.stderr.isTTY) return;
  const bar = createBar('reading the trace {bar} {percentage} % · {eta_formatted} left');
  let startMs: number | undefined;
  readProgress.subscribe((message) => {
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

/**
 * Shows a fuzz search's progress on stderr: as a bar on a terminal, otherwise as a line for every tenth of the trials.
 */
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
  const say = progressLogger('fuzz');
  return {
    onStart: (trials) => {
      total = trials;
      say(countWithNoun(trials, 'trial'));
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
  return new SingleBar({ format, barsize: 12, hideCursor: true, clearOnComplete: true }, Presets.shades_classic);
}
