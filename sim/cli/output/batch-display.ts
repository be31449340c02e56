import { styleText } from 'node:util';
import { answerComparison } from '../../../reports/compare/answer.ts';
import type { BatchProgressListener } from '../../experiment/runner/run-batch.ts';
import { describeFinishedTrial, describeRunningTrial } from './describe-trial.ts';
import { clearProgress, maxProgressLines, progressBar, redrawProgress } from './progress-display.ts';
import { TimeLeftEstimator } from './time-left.ts';
import { variantTable } from './variant-table.ts';

/** Shows a batch of trials on a terminal: a progress bar, and below it a results table of the finished seeds. */
export function terminalBatchProgress(label: string): BatchProgressListener {
  let total = 0;
  let done = 0;
  let last = 'starting';
  let mayGrow = false;
  let isOver = false;
  const clock = new TimeLeftEstimator();
  let table: readonly string[] = [];
  let newest: Parameters<NonNullable<BatchProgressListener['onResults']>>[0] | undefined;
  let isUpdating = false;

  const draw = () => {
    if (isOver) return;
    const left = clock.describe(total - done, mayGrow);
    const status = [`${label} ${progressBar(done / Math.max(1, total))} ${done}/${total}`, ...left, last].join(' · ');
    const provisional = table.length === 0 ? [] : [styleText('yellow', 'Provisional: more trials follow'), ...table];
    redrawProgress(cutToHeight([status, ...provisional]));
  };
  /**
   * Rebuilds the provisional table from the newest results. Results that arrive during a rebuild wait for the next
   * call.
   */
  const updateTable = async () => {
    const read = newest;
    if (read === undefined || isUpdating) return;
    newest = undefined;
    isUpdating = true;
    // Ignore read errors: the batch may have ended and moved its records, and any real error shows in the final result.
    table = await read()
      .then((trials) => (isOver ? [] : variantTable(answerComparison(trials)).split('\n')))
      .catch(() => table);
    isUpdating = false;
    draw();
  };

  return {
    onStart(trials, isSequential = false) {
      total = trials;
      mayGrow = isSequential;
      clock.start();
      draw();
    },
    onTrial(report, finished, isCached = false) {
      done = finished;
      last = describeFinishedTrial(report);
      if (!isCached) clock.countTrial();
      draw();
    },
    onResults(read) {
      newest = read;
      // Skip the provisional table while all trials come from the cache: the batch would end before it is built.
      if (clock.hasTrials) void updateTable();
    },
    onProgress(trial) {
      last = describeRunningTrial(trial);
      clock.noteProgress(trial);
      draw();
      void updateTable();
    },
    onNote(text) {
      clearProgress();
      process.stderr.write(`${text}\n`);
      if (total > 0) draw();
    },
    onEnd() {
      isOver = true;
      clearProgress();
    },
  };
}

function cutToHeight(lines: readonly string[]): readonly string[] {
  const height = maxProgressLines();
  return lines.length <= height || height < 2 ? lines : [...lines.slice(0, height - 1), '…'];
}
