import { styleText } from 'node:util';
import { countWithNoun, formatValue } from '../../../reports/answer/format.ts';
import { describeCaseConditions } from '../../../reports/answer/messages/duel.ts';
import type { DuelProgress } from '../../studies/duel/match.ts';
import { progressLogger } from './progress.ts';
import { canRedraw, clearProgress, redrawProgress } from './progress-display.ts';

/** Without a terminal, a progress line is printed after this many trials. */
const LINE_EVERY = 20;

/** Shows a duel's progress: each algorithm's worst case so far on a terminal, otherwise occasional lines. */
export function duelProgress(options: Parameters<typeof progressLogger>[1] = {}) {
  if (canRedraw() && !options.quiet && !options.json)
    return { onState: (state: DuelProgress) => redrawProgress(progressDisplayLines(state)), onEnd: clearProgress };
  const say = progressLogger('duel', options);
  return {
    onState(state: DuelProgress) {
      if (state.trials % LINE_EVERY === 0) say(describeStage(state));
    },
    onEnd() {},
  };
}

function describeStage({ stage, trials }: DuelProgress): string {
  return `${stage}; ${trials} trials done`;
}

/**
 * The lines of a duel's progress display. Each case's conditions and faults get a line of their own, since the terminal
 * truncates long lines.
 */
function progressDisplayLines(state: DuelProgress): string[] {
  const { figure, worst } = state;
  const cases = worst.flatMap(({ subject, ingredients, means, seeds }) => [
    `  ${subject}: ${means.map((mean) => formatValue(mean, figure.unit)).join(' against ')} ` +
      `on ${countWithNoun(seeds, 'seed')}`,
    styleText('dim', `    ${describeCaseConditions(ingredients)}`),
  ]);
  const title =
    cases.length === 0 ? [] : [styleText('yellow', `Provisional, the worst case so far (${figure.label}):`)];
  return [`duel: ${describeStage(state)}`, ...title, ...cases];
}
