import type { FigureValue } from '../../record/figure-value.ts';
import { isAbout } from '../../record/schema.ts';
import type { LongRunWatcher } from '../long-run/long-trial.ts';

/** What is known of a long run's moves while its trial goes on. Each report replaces the trial's earlier one. */
export interface EarlyMoves {
  readonly variant: string;
  readonly seed: number;
  /** Whether the latency limit slows the moves. If false, that may still turn out. */
  readonly isThrottled: boolean;
  /** The record will have the same values, unless a later report follows. Absent while they are not known. */
  readonly figures?: Readonly<Record<string, FigureValue>>;
}

/** @param isImported - Whether the cluster is imported. Its own store decides how full its disks get, not the run. */
export function earlyMovesWatcher(
  { variant, seed }: Pick<EarlyMoves, 'variant' | 'seed'>,
  isImported: boolean,
  report: (moves: EarlyMoves) => void,
): Required<Pick<LongRunWatcher, 'onSubrun' | 'onMoves'>> {
  let isThrottled = false;
  return {
    onSubrun(subrun) {
      if (subrun?.name !== 'throttled moves') return;
      isThrottled = true;
      report({ variant, seed, isThrottled });
    },
    onMoves(all, isFinal) {
      if (isThrottled && !isFinal) return;
      const figures = Object.fromEntries(
        Object.entries(all).filter(([name]) => !(isImported && isAbout(name, 'fill'))),
      );
      report({ variant, seed, isThrottled, figures });
    },
  };
}
