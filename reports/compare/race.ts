import { formatSome, inSentence, shorten } from '../answer/format.ts';
import { MAX_NAMED_VARIANTS } from './decision/decide.ts';
import { differInGoalFigure, findDecidingRow, hasNoVariantFinished } from './decision/deciding-figure.ts';
import { asksForBaselineRank, groupRivals } from './decision/standings.ts';
import { chanceOfNeverFailing, FITNESS_ALPHA } from './statistics/fitness.ts';
import {
  cellOf,
  MAX_SIDE_BY_SIDE,
  rankCells,
  type Scorecard,
  type ScorecardCell,
  type ScorecardRow,
} from './statistics/scorecard.ts';
import { LOOKS } from './statistics/significance.ts';

/**
 * `seeds: 'auto'`: seeds are added until the answer is decided, and variants that can't win stop early, as in racing
 * methods for algorithm selection. This only chooses trials. What may be claimed of them, however often it was looked
 * at, is up to `certainty.ts`.
 */

/** The trials that must have run before the next look: the first `seeds` seeds of these variants. */
export interface Round {
  readonly variants: readonly string[];
  readonly seeds: number;
}

/** Fewer seeds say too little about a winner's worst seed. */
const MIN_SEEDS = 4;

/**
 * A difference whose whole 95 % interval is within this share is not worth more seeds. The 90 % interval of the usual
 * test of equivalence would err once in ten over the three looks.
 */
const MAX_NEGLIGIBLE_DIFFERENCE = 0.05;

/** The seeds of the first round. Among many variants, one seed already shows some to be hopeless. */
export function seedsOfFirstRound(variants: number): number {
  return variants > MAX_SIDE_BY_SIDE ? 1 : LOOKS[0].seeds;
}

/** What to run after the trials of this scorecard; undefined if the race is over. */
export function nextRound(card: Scorecard): Round | undefined {
  if (card.seeds.length < LOOKS[0].seeds) {
    const stopped = stoppedAfterOneSeed(card);
    return { variants: card.variants.filter((variant) => !stopped.includes(variant)), seeds: LOOKS[0].seeds };
  }
  const row = findDecidingRow(card);
  if (row === undefined) return undefined;
  const seeds = card.seeds.length;
  const { rival, running, open } = stateOfRace(row, card);
  const variants = running.map(({ variant }) => variant);
  // The variant that another was dropped for may have failed since. The dropped one then catches up.
  if (running.some(({ trials }) => trials < seeds)) return { variants, seeds };
  const next = LOOKS.find((look) => look.seeds > seeds);
  const isDecided = rival !== undefined && open.length === 0;
  return next === undefined || (isDecided && seeds >= MIN_SEEDS) ? undefined : { variants, seeds: next.seeds };
}

/**
 * A variant that has missed an objective can no longer win. One seed does not show that this is more than chance,
 * though, so the worst of them run on, as many as it takes. If they do not show it, the others catch up.
 */
function stoppedAfterOneSeed(card: Scorecard): readonly string[] {
  const { fit, unfit } = card.fitness;
  const hopeless = new Set(
    card.rows.flatMap((row) => {
      const fitCells = row.cells.filter((cell) => isFit(cell, card));
      return rankCells(row.cells, row.better).filter((variant) => {
        const cell = cellOf(row, variant);
        const hasMissed = unfit.some((each) => each.variant === variant && each.missed.includes(row.figure));
        return cell && hasMissed && fitCells.every((other) => isFarBehind(cell, other, row, MIN_HOPELESS_RATIO));
      });
    }),
  );
  hopeless.delete(card.baseline);
  const rivals = fit.length + unfit.length;
  for (let stopped = hopeless.size; stopped > 0; stopped--) {
    // One of those that run on may well meet the objective on the second seed.
    const failedOn = [unfit.length, Math.max(0, hopeless.size - stopped - 1)];
    const absentOn = [0, stopped].map((all) => ({ all, spared: 0 }));
    if (chanceOfNeverFailing(rivals, fit.length, failedOn, absentOn) <= FITNESS_ALPHA)
      return [...hopeless].slice(0, stopped);
  }
  return [];
}

/** A sentence if the race has ended only because it reached its limit of seeds. */
export function describeUndecided(card: Scorecard): string[] {
  const row = findDecidingRow(card);
  // Older comparisons do not record an interruption, which shows in a race that could go on.
  if (row === undefined || !card.isSequential || card.interrupted !== null || nextRound(card) !== undefined) return [];
  const { rival, open } = stateOfRace(row, card);
  const differs = ({ mean, least, most }: ScorecardCell) =>
    mean !== rival?.mean || least !== rival.least || most !== rival.most;
  const undecided = open.filter((cell) => cell.samples > 0 && differs(cell)).map(({ variant }) => variant);
  if (rival === undefined || rival.samples === 0 || undecided.length === 0) return [];
  // A ranking names the same rivals wherever it counts them.
  const { close } = groupRivals(row, card);
  const others = (asksForBaselineRank(card) && close.length > 0 ? close : undecided).map((variant) => shorten(variant));
  return [
    `The limit of ${card.seeds.length} seeds was reached before ${shorten(rival.variant)} differed significantly from ${formatSome(others)} in ${inSentence(row.label)}`,
  ];
}

/** The variant that all others are measured against, those that still run, and those of them that are not settled. */
function stateOfRace(row: ScorecardRow, card: Scorecard) {
  const rival = cellOf(row, asksForBaselineRank(card) ? card.baseline : row.leaders[0]);
  if (rival === undefined) return { rival, running: row.cells, open: row.cells };
  const { yardsticks } = card.fitness;
  const kept = [card.baseline, ...yardsticks];
  const running = row.cells.filter((cell) => kept.includes(cell.variant) || !shouldStopEarly(cell, rival, row, card));
  const open = running.filter((cell) => !yardsticks.includes(cell.variant) && !isSettled(cell, rival, row, card));
  return { rival, running, open };
}

/**
 * Seeds differ in how hard they are, so a close loser's mean over fewer seeds could look better than its rival's. It
 * therefore runs on. In a ranking, where there are many, it only catches up if that happens.
 */
function shouldStopEarly(cell: ScorecardCell, rival: ScorecardCell, row: ScorecardRow, card: Scorecard): boolean {
  const looksWorse = asksForBaselineRank(card) ? hasWorseMean(cell, rival, row) : isFarBehind(cell, rival, row);
  const hasLost = (looksWorse && beats(rival, cell, row)) || bothTrailLeader(cell, rival, row, card);
  const staysIn =
    isFit(cell, card) && (!isFit(rival, card) || skippedHardSeed(cell, card) || winsOtherFigure(cell, rival, card));
  return isDisqualified(cell, card) || (hasLost && !staysIn);
}

function hasWorseMean({ mean }: ScorecardCell, { mean: other }: ScorecardCell, { better }: ScorecardRow): boolean {
  return mean !== null && other !== null && (better === 'lower' ? mean > other : mean < other);
}

/** Whether its best seed is worse than the other's worst, by more than this factor. */
function isFarBehind(cell: ScorecardCell, other: ScorecardCell, { better }: ScorecardRow, factor = 1): boolean {
  const [low, high] = better === 'lower' ? [other.most, cell.least] : [cell.most, other.least];
  return low !== null && high !== null && low * factor < high;
}

/** A ranking tests only differences to the baseline, so the gap to the leader must be plain without a test. */
const MIN_HOPELESS_RATIO = 2;

/**
 * Which of two similar and hopeless variants is worse is not worth seeds, unless the baseline is a custom algorithm.
 */
function bothTrailLeader(cell: ScorecardCell, rival: ScorecardCell, row: ScorecardRow, card: Scorecard): boolean {
  const leader = cellOf(row, row.leaders[0]);
  if (card.asksForOwn || leader === undefined || leader.atLeast || cell.samples < MIN_SEEDS) return false;
  const overlap = !isFarBehind(cell, rival, row) && !isFarBehind(rival, cell, row);
  return overlap && [cell, rival].every((each) => isFarBehind(each, leader, row, MIN_HOPELESS_RATIO));
}

/**
 * Whether another variant first missed an objective on a seed that this one has not run. It may have met the objective
 * by luck.
 */
function skippedHardSeed({ trials }: ScorecardCell, { slos, seeds }: Scorecard): boolean {
  return slos.some(({ failedSeeds: [first] }) => first !== undefined && seeds.indexOf(first) >= trials);
}

/** A variant that stopped early cannot be named as the winner of any figure. */
function winsOtherFigure({ variant }: ScorecardCell, rival: ScorecardCell, card: Scorecard): boolean {
  return card.rows.some(
    ({ headline, apart, leaders, cells, better: direction }) =>
      headline !== null &&
      rankCells(cells, direction).find((name) => card.fitness.fit.includes(name)) === variant &&
      apart.some(({ better, worse }) => better === variant && (worse === rival.variant || worse === leaders[0])),
  );
}

/** Whether more seeds would not change what the answer says of this variant. */
function isSettled(cell: ScorecardCell, rival: ScorecardCell, row: ScorecardRow, card: Scorecard): boolean {
  const isSame = card.alike.some((group) => group.includes(cell.variant) && group.includes(rival.variant));
  if (cell === rival || isSame || isDisqualified(cell, card)) return true;
  if (beats(rival, cell, row) || beats(cell, rival, row)) return true;
  // A variant that did less than is needed is not compared.
  if (row.tooLittle.includes(cell.variant) || row.tooLittle.includes(rival.variant)) return true;
  // A lower bound never wins.
  if (cell.atLeast && rival.atLeast) return true;
  if (!asksForBaselineRank(card)) {
    // No variant can be recommended any more, whichever figure decides.
    if (card.rows.some((asked) => hasNoVariantFinished(asked, card))) return true;
    // The answer then names all that did their job.
    const { isBeyondChance, fit } = card.fitness;
    return isBeyondChance && fit.length <= MAX_NAMED_VARIANTS && isGoodEnough(cell, rival, row, card);
  }
  const { low = null, high = null } = cell.difference?.relative ?? {};
  return (
    row.unit !== 'fraction' &&
    !cell.difference?.atLeast &&
    low !== null &&
    high !== null &&
    Math.max(-low, high) <= MAX_NEGLIGIBLE_DIFFERENCE
  );
}

/**
 * Only an objective says how much of an asked figure is enough: a variant that takes twice as long has also finished.
 */
function isGoodEnough(cell: ScorecardCell, rival: ScorecardCell, row: ScorecardRow, card: Scorecard): boolean {
  return card.slos.some(({ figure }) => figure === row.figure) || !differInGoalFigure([cell, rival], row, card);
}

function isDisqualified(cell: ScorecardCell, card: Scorecard): boolean {
  return card.fitness.isBeyondChance && !isFit(cell, card);
}

function isFit({ variant }: ScorecardCell, { fitness }: Scorecard): boolean {
  return fitness.fit.includes(variant);
}

function beats(one: ScorecardCell, other: ScorecardCell, { apart }: ScorecardRow): boolean {
  return apart.some(({ better, worse }) => better === one.variant && worse === other.variant);
}
