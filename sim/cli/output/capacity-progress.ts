import { styleText } from 'node:util';
import { countWithNoun, formatNumber, shorten } from '../../../reports/answer/format.ts';
import { unitOf } from '../../studies/capacity/answer.ts';
import type { LimitRange } from '../../studies/capacity/load-limit.ts';
import type { CapacityResult } from '../../studies/capacity/result.ts';
import type { SearchState } from '../../studies/capacity/search.ts';
import { progressLogger } from './progress.ts';
import { canRedraw, clearProgress, redrawProgress } from './progress-display.ts';

type Search = Pick<CapacityResult, 'sought' | 'hostsOf'>;

export interface CapacityProgress {
  onState(state: SearchState): void;
  onEnd(): void;
}

/** Shows a capacity search's progress: each variant's range so far on a terminal, otherwise a line per stage. */
export function capacityProgress(search: Search, options: Parameters<typeof progressLogger>[1] = {}): CapacityProgress {
  if (canRedraw() && !options.quiet && !options.json)
    return { onState: (state) => redrawProgress(progressDisplayLines(state, search)), onEnd: clearProgress };
  const say = progressLogger('capacity', options);
  let lastStage = '';
  return {
    onState(state) {
      const stage = describeStage(state, search);
      if (stage === lastStage) return;
      lastStage = stage;
      const [best] = rangesBestFirst(state, search);
      const hasResult = state.stage.kind === 'searching' && best !== undefined && best.met !== null;
      say(hasResult ? `${stage}; so far ${describeRange(best, search)} with ${best.variant}` : stage);
    },
    onEnd() {},
  };
}

function progressDisplayLines(state: SearchState, search: Search): readonly string[] {
  const ranges = rangesBestFirst(state, search);
  const names = ranges.map(({ variant }) => shorten(variant));
  const width = Math.max(...names.map(({ length }) => length));
  return [
    `capacity: ${describeStage(state, search)}`,
    styleText('yellow', 'Provisional:'),
    ...ranges.map((range, i) => `  ${names[i]?.padEnd(width)}  ${describeRange(range, search)}`),
  ];
}

function rangesBestFirst({ ranges }: SearchState, search: Search): SearchState['ranges'] {
  const merit = ({ met, missed }: LimitRange) =>
    search.sought === 'rate' ? (met ?? missed ?? 0) : -(met ?? missed ?? 1e9);
  return ranges.toSorted((a, b) => merit(b) - merit(a));
}

function describeStage({ stage }: SearchState, search: Search): string {
  return stage.kind === 'searching'
    ? `searching the limit on ${countWithNoun(stage.seeds, 'seed')}`
    : `confirming ${formatNumber(stage.level)} ${unitOf(search)} with ${stage.variant} in full trials`;
}

function describeRange({ met, missed }: LimitRange, search: Search): string {
  const unit = unitOf(search);
  if (met === null)
    return missed === null
      ? '…'
      : `${search.sought === 'rate' ? 'below' : 'more than'} ${formatNumber(missed)} ${unit}`;
  if (missed === null) return `${search.sought === 'rate' ? 'at least' : 'at most'} ${formatNumber(met)} ${unit}`;
  const ends = search.sought === 'rate' ? [met, missed] : [...new Set([missed + 1, met])];
  return `${ends.map((end) => formatNumber(end)).join(' to ')} ${unit}`;
}
