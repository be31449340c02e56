import pc from 'picocolors';
import { countWithNoun, formatNumber, shorten } from '../../../reports/answer/format.ts';
import { UNITS } from '../../studies/capacity/answer.ts';
import type { Sought } from '../../studies/capacity/estimate.ts';
import type { LimitRange } from '../../studies/capacity/load-limit.ts';
import type { SearchState } from '../../studies/capacity/search.ts';
import { progressLogger } from './progress.ts';
import { canRedraw, clearProgress, redrawProgress } from './progress-display.ts';

export interface CapacityProgress {
  onState(state: SearchState): void;
  onEnd(): void;
}

/** Shows a capacity search's progress: each variant's range so far on a terminal, otherwise a line per stage. */
export function capacityProgress(sought: Sought, options: Parameters<typeof progressLogger>[1] = {}): CapacityProgress {
  if (canRedraw() && !options.quiet && !options.json)
    return { onState: (state) => redrawProgress(progressDisplayLines(state, sought)), onEnd: clearProgress };
  const say = progressLogger('capacity', options);
  let lastStage = '';
  return {
    onState(state) {
      const stage = describeStage(state, sought);
      if (stage === lastStage) return;
      lastStage = stage;
      const [best] = rangesBestFirst(state, sought);
      const hasResult = state.stage.kind === 'searching' && best !== undefined && best.met !== null;
      say(hasResult ? `${stage}; so far ${describeRange(best, sought)} with ${best.variant}` : stage);
    },
    onEnd() {},
  };
}

function progressDisplayLines(state: SearchState, sought: Sought): readonly string[] {
  const ranges = rangesBestFirst(state, sought);
  const names = ranges.map(({ variant }) => shorten(variant));
  const width = Math.max(...names.map(({ length }) => length));
  return [
    `capacity: ${describeStage(state, sought)}`,
    pc.yellow('Provisional:'),
    ...ranges.map((range, i) => `  ${names[i]?.padEnd(width)}  ${describeRange(range, sought)}`),
  ];
}

function rangesBestFirst({ ranges }: SearchState, sought: Sought): SearchState['ranges'] {
  const merit = ({ met, missed }: LimitRange) => (sought === 'rate' ? (met ?? missed ?? 0) : -(met ?? missed ?? 1e9));
  return ranges.toSorted((a, b) => merit(b) - merit(a));
}

function describeStage({ stage }: SearchState, sought: Sought): string {
  return stage.kind === 'searching'
    ? `searching the limit on ${countWithNoun(stage.seeds, 'seed')}`
    : `confirming ${formatNumber(stage.level)} ${UNITS[sought]} with ${stage.variant} in full trials`;
}

function describeRange({ met, missed }: LimitRange, sought: Sought): string {
  const unit = UNITS[sought];
  if (met === null)
    return missed === null ? '…' : `${sought === 'rate' ? 'below' : 'more than'} ${formatNumber(missed)} ${unit}`;
  if (missed === null) return `${sought === 'rate' ? 'at least' : 'at most'} ${formatNumber(met)} ${unit}`;
  const ends = sought === 'rate' ? [met, missed] : [...new Set([missed + 1, met])];
  return `${ends.map((end) => formatNumber(end)).join(' to ')} ${unit}`;
}
