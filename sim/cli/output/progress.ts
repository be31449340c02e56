import { countWithNoun } from '../../../reports/answer/format.ts';
import type { BatchProgressListener } from '../../experiment/runner/run-batch.ts';
import type { SearchProgress } from '../../fuzz/search.ts';
import { type ReadShare, readProgress } from '../../traffic/trace/read-progress.ts';
import { terminalBatchProgress } from './batch-display.ts';
import { describeFinishedTrial, describeRunningTrial } from './describe-trial.ts';
import { canRedraw, clearProgress, progressBar, redrawProgress } from './progress-display.ts';
import { describeTimeLeft } from './time-left.ts';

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
  let lastLineMs = performance.now();
  let silenceMs = FIRST_SILENCE_MS;
  const sayIfDue = (text: string) => {
    if (performance.now() - lastLineMs < silenceMs) return;
    write(`${done}/${total} ${text}`);
    lastLineMs = performance.now();
    silenceMs = Math.min(MAX_SILENCE_MS, 3 * silenceMs);
  };
  return {
    onStart: (trials) => {
      if (total === 0) write(countWithNoun(trials, 'trial'));
      total = trials;
    },
    onTrial: (report, finished) => {
      const isFirst = done === 0;
      done = finished;
      if (isFirst) write(`${done}/${total} ${describeFinishedTrial(report)}`);
      else sayIfDue(describeFinishedTrial(report));
    },
    onProgress: (trial) => sayIfDue(describeRunningTrial(trial)),
    onNote: write,
  };
}

/** A trace that is read within this time gets no progress bar. */
const SHOWN_AFTER_MS = 500;

/** Shows a progress bar on a terminal whenever this process reads a large trace. */
export function showTraceReadProgress(): void {
  if (!canRedraw()) return;
  let startMs: number | undefined;
  let shownPercent: number | undefined;
  readProgress.subscribe((message) => {
    const share = message as ReadShare;
    if (share === undefined) {
      if (shownPercent !== undefined) clearProgress();
      startMs = shownPercent = undefined;
      return;
    }
    startMs ??= performance.now();
    const tookMs = performance.now() - startMs;
    const percent = Math.floor(100 * share);
    if (tookMs < SHOWN_AFTER_MS || percent === 0 || percent === shownPercent) return;
    shownPercent = percent;
    redrawProgress([`reading the trace ${progressBar(share)} ${percent} % · ${describeTimeLeft(tookMs, share)}`]);
  });
}

/**
 * Shows a fuzz search's progress on stderr: as a bar on a terminal, otherwise as a line for every tenth of the trials.
 */
export function fuzzProgress(quiet: boolean): SearchProgress {
  if (quiet) return { onStart: () => {}, onTrial: () => {}, onShrink: () => {}, onEnd: () => {} };
  return canRedraw() ? fuzzBar() : fuzzLines();
}

function fuzzBar(): SearchProgress {
  let startMs = 0;
  let total = 0;
  let done = 0;
  let failed = 0;
  const draw = (doing: string) => {
    const trials = `fuzz ${progressBar(done / Math.max(1, total))} ${done}/${total} trials`;
    const left = done === 0 ? [] : [describeTimeLeft(performance.now() - startMs, done / total)];
    redrawProgress([[trials, `${failed} failed`, ...left, doing].join(' · ')]);
  };
  return {
    onStart(trials) {
      total = trials;
      startMs = performance.now();
      draw('starting');
    },
    onTrial(seed, { failures }, finished) {
      if (failures.length > 0) failed += 1;
      done = finished;
      draw(`seed ${seed}`);
    },
    onShrink: (seed, { check }) => draw(`shrinking seed ${seed} (${check})`),
    onEnd: clearProgress,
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
