import { groupBy } from '../../../sim/collections.ts';
import { type Notice, notice } from '../../../sim/notices/notice.ts';
import { formatLimits, inSentence } from '../../answer/format.ts';
import type { SloOutcome } from '../statistics/failures.ts';
import type { Scorecard } from '../statistics/scorecard.ts';
import { evennessNotices } from './random-imbalance.ts';

/** Notices that limit what a comparison's figures mean, whichever variant wins. */
export function comparisonNotices(card: Scorecard): Notice[] {
  if (card.variants.length === 1) return [...unfinishedMoveNotices(card), ...evennessNotices(card)];
  // The headline already says that all variants are identical.
  if (areAllIdentical(card)) return unfinishedMoveNotices(card);
  return [
    ...card.alike.map((variants) => notice('identical', 'decisive', { variants })),
    ...unfinishedMoveNotices(card),
    ...evennessNotices(card),
    ...undecidedObjectiveNotices(card),
    ...earlyStopNotices(card),
  ];
}

export function areAllIdentical({ alike, variants }: Scorecard): boolean {
  return alike.some(({ length }) => length === variants.length);
}

export function expectedViolationNotices({ expectations }: Scorecard): Notice[] {
  return expectations.shown.map(({ variant, check, seeds, detail }) =>
    notice('expected-violation', 'decisive', { variant, check, seeds, detail }),
  );
}

/** One notice for each missed objective. It is only a detail for a headline figure, whose misses the table marks. */
export function missedObjectiveNotices({ slos, rows }: Scorecard): Notice[] {
  const missed = slos.filter(({ failedSeeds }) => failedSeeds.length > 0);
  return Array.from(groupBy(missed, describeObjective), ([objective, by]) => {
    const isMarked = rows.some(({ figure, headline }) => headline !== null && figure === by[0]?.figure);
    return notice('objective-missed', isMarked ? 'detail' : 'decisive', { objective, variants: variantsOf(by) });
  });
}

/** Words an objective: `get p99 at most 100 ms`. */
export function describeObjective({ label, max, min, unit }: SloOutcome): string {
  return `${inSentence(label)} ${formatLimits(max, min, unit)}`;
}

/**
 * A notice if moves outlasted the traffic. Without it, the variant that moves slowest would seem to hurt clients least.
 */
function unfinishedMoveNotices({ stillMigrating: variants, endsBeforeMoves }: Scorecard): Notice[] {
  if (variants.length === 0) return [];
  return [
    endsBeforeMoves
      ? notice('ends-before-moves', 'decisive', {})
      : notice('outlasts-traffic', 'decisive', { variants }),
  ];
}

/** Notices for objectives that are neither met nor missed, because the figure is only a lower bound. */
function undecidedObjectiveNotices({ slos }: Scorecard): Notice[] {
  const open = slos.filter(
    ({ atLeast, unjudgedSeeds, failedSeeds }) => atLeast && unjudgedSeeds.length > 0 && failedSeeds.length === 0,
  );
  return Array.from(
    groupBy(open, ({ label }) => label),
    ([label, under]) => notice('objective-open', 'decisive', { label, variants: variantsOf(under) }),
  );
}

function earlyStopNotices({ dropped, rows, seeds: all }: Scorecard): Notice[] {
  const cells = rows[0]?.cells.filter(({ variant }) => dropped.includes(variant)) ?? [];
  return Array.from(
    groupBy(cells, ({ trials }) => trials),
    ([seeds, those]) => notice('stopped-early', 'detail', { variants: variantsOf(those), seeds, allSeeds: all.length }),
  );
}

function variantsOf(outcomes: readonly { readonly variant: string }[]): string[] {
  return outcomes.map(({ variant }) => variant);
}
