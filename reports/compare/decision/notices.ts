import { type Notice, notice } from '../../../sim/notices/notice.ts';
import { formatObjectiveLimits, labelInSentence } from '../../answer/format.ts';
import type { SloOutcome } from '../statistics/failures.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import { evennessNotices } from './random-imbalance.ts';

/** Notices that limit what a comparison's figures mean, whichever variant wins. */
export function comparisonNotices(scorecard: Scorecard): Notice[] {
  return [...unfinishedMoveNotices(scorecard), ...evennessNotices(scorecard), ...earlyStopNotices(scorecard)];
}

export function expectedViolationNotices({ expectations }: Scorecard): Notice[] {
  return expectations.shown.map(({ variant, check, seeds, detail }) =>
    notice('expected-violation', 'decisive', { variant, check, seeds, detail }),
  );
}

/** One notice for each missed objective. It is only a detail, since the table marks the miss. */
export function missedObjectiveNotices({ slos }: Scorecard): Notice[] {
  const missed = slos.filter(({ failedSeeds }) => failedSeeds.length > 0);
  return Array.from(Map.groupBy(missed, describeObjective), ([objective, by]) =>
    notice('objective-missed', 'detail', { objective, variants: variantsOf(by) }),
  );
}

/** Describes an objective: `get p99 at most 100 ms`. */
function describeObjective({ label, max, min, unit }: SloOutcome): string {
  return `${labelInSentence(label)} ${formatObjectiveLimits(max, min, unit)}`;
}

/** Notices for unfinished moves. Without them, the variant that moves least would seem to hurt clients least. */
function unfinishedMoveNotices({ stillMigrating, stoppedShort, endsBeforeMoves }: Scorecard): Notice[] {
  return [
    stoppedShort.length > 0 && notice('stopped-short', 'decisive', { variants: stoppedShort }),
    endsBeforeMoves
      ? notice('ends-before-moves', 'decisive', {})
      : stillMigrating.length > 0 && notice('outlasts-traffic', 'decisive', { variants: stillMigrating }),
  ].filter((each) => each !== false);
}

function earlyStopNotices({ dropped, rows, seeds: all }: Scorecard): Notice[] {
  const cells = rows[0]?.cells.filter(({ variant }) => dropped.includes(variant)) ?? [];
  return Array.from(
    Map.groupBy(cells, ({ trials }) => trials),
    ([seeds, those]) => notice('stopped-early', 'detail', { variants: variantsOf(those), seeds, allSeeds: all.length }),
  );
}

function variantsOf(outcomes: readonly { readonly variant: string }[]): string[] {
  return outcomes.map(({ variant }) => variant);
}
