import { styleText } from 'node:util';
import { answerComparison } from '../../../reports/compare/answer.ts';
import { MAX_COLUMNS } from '../../../reports/export/terminal.ts';
import type { EarlyMoves } from '../../experiment/runner/early-moves.ts';
import type { BatchProgressListener } from '../../experiment/runner/run-batch.ts';
import { describeEarlyMoves } from './describe-moves.ts';
import { describeFinishedTrial, describeRunningTrial } from './describe-trial.ts';
import { clearProgress, maxProgressLines, progressBar, progressWidth, redrawProgress } from './progress-display.ts';
import { variantTable } from './variant-table.ts';

/**
 * Shows a batch of trials on a terminal: a progress bar, a results table of the finished seeds, and the moves of long
 * runs that have yet to finish. It gives no time left, since trials differ too much in length.
 */
export function terminalBatchProgress(label: string): BatchProgressListener {
  let total = 0;
  let done = 0;
  let last = 'starting';
  let hasPlayed = false;
  let isOver = false;
  const movesByVariant = new Map<string, EarlyMoves>();
  let table: readonly string[] = [];
  let newest: Parameters<NonNullable<BatchProgressListener['onResults']>>[0] | undefined;
  let isUpdating = false;

  const draw = () => {
    if (isOver) return;
    const status = `${label} ${progressBar(done / Math.max(1, total))} ${done}/${total} · ${last}`;
    const provisional = table.length === 0 ? [] : [styleText('yellow', 'Provisional: more trials follow'), ...table];
    const moves = describeEarlyMoves([...movesByVariant.values()], Math.min(MAX_COLUMNS, progressWidth()));
    redrawProgress(cutToHeight([status, ...provisional, ...moves]));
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
    onStart(trials) {
      total = trials;
      draw();
    },
    onTrial(report, finished, isCached = false) {
      done = finished;
      last = describeFinishedTrial(report);
      hasPlayed ||= !isCached;
      if (movesByVariant.get(report.variant)?.seed === report.seed) movesByVariant.delete(report.variant);
      draw();
    },
    onResults(read) {
      newest = read;
      // Skip the provisional table while all trials come from the cache: the batch would end before it is built.
      if (hasPlayed) void updateTable();
    },
    onProgress(trial) {
      last = describeRunningTrial(trial);
      draw();
      void updateTable();
    },
    onMoves(moves) {
      movesByVariant.set(moves.variant, moves);
      draw();
    },
    onFailure({ variant }) {
      movesByVariant.delete(variant);
      draw();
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
