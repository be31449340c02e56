import { groupBy } from '../../../sim/collections.ts';
import { notice } from '../../../sim/notices/notice.ts';
import { isLatency } from '../../../sim/record/schema.ts';
import {
  formatList,
  formatNumber,
  formatPercent,
  formatSome,
  formatValue,
  inSentence,
  shorten,
} from '../../answer/format.ts';
import { wordNotice } from '../../answer/notices.ts';
import { isMetOnEverySeed, sloKey } from '../statistics/failures.ts';
import { OVERFILLED } from '../statistics/fitness.ts';
import { cellOf, rankVariants, type Scorecard, type ScorecardRow, worstSeedValue } from '../statistics/scorecard.ts';
import type { Caveat } from './caveats.ts';
import { formatMean } from './cell-text.ts';
import { type Decision, hasSignificantFitnessSplit, MAX_NAMED_VARIANTS } from './decide.ts';
import { rankableHeadlineRows } from './deciding-figure.ts';
import { describeChange } from './price.ts';
import { hasUnequalObjective } from './random-imbalance.ts';
import { describeBaselineRanks } from './standings.ts';

/** A decision in words: the conclusion, then a clause for each caveat. */
export function describeDecision(decision: Decision, card: Scorecard): string {
  const row = card.rows.find(({ figure }) => figure === decision.figure);
  if (row === undefined) return 'No run gave a figure to compare';
  const clauses = decision.caveats.flatMap((caveat) => describeCaveat(caveat, decision, row, card));
  return [describeConclusion(decision, row, card), ...clauses].join('; ');
}

function describeConclusion(decision: Decision, row: ScorecardRow, card: Scorecard): string {
  const { kind, leaders } = decision;
  const { variants, fitness, seeds } = card;
  const isOne = leaders.length === 1;
  switch (kind) {
    case 'no-figure':
    case 'one-variant':
      return describeSingleVariant(rankableHeadlineRows(card), card);
    case 'identical':
      return wordNotice(notice('identical', 'decisive', { variants }));
    case 'one-seed':
      return `One seed names no winner: ${describeRange(row, variants)}`;
    case 'ranking':
      return describeBaselineRanks(card, [row])[0] ?? '';
    case 'undecided': {
      const noneFit = fitness.fit.length === 0 ? `; no variant ${describeObjectives(1, card)}` : '';
      return `No clear winner over ${seeds.length} seeds: ${describeRange(row, variants)}${noneFit}`;
    }
    case 'nearest': {
      const nearest = failOnlyForDiskSpace(card)
        ? `given room, ${formatVariantNames(leaders, 'and')} would lead`
        : `nearest ${isOne ? 'comes' : 'come'} ${formatVariantNames(leaders, 'and')}`;
      return `No variant ${describeObjectives(1, card)}; ${nearest}: ${describeMargin(decision, row)}`;
    }
    case 'winner': {
      const areSame = !isOne && card.alike.some((group) => leaders.every((variant) => group.includes(variant)));
      const areOnlyFit = hasSignificantFitnessSplit(card) && leaders.length === fitness.fit.length;
      const reason = areOnlyFit ? `only ${isOne ? 'it' : 'they'} ${describeObjectives(leaders.length, card)}; ` : '';
      const names = `${formatVariantNames(leaders, 'or')}${areSame ? ', the same event by event' : ''}`;
      return `Use ${names}: ${reason}${describeMargin(decision, row)}`;
    }
  }
}

export function describeCaveat(
  caveat: Caveat,
  { kind, best }: Decision,
  row: ScorecardRow,
  card: Scorecard,
): string | string[] {
  switch (caveat.kind) {
    case 'worst-seed': {
      const [ours, theirs] = [caveat.ours, caveat.theirs].map(({ value }) => formatValue(value, row.unit));
      return `but its worst seed is far worse, ${ours} against ${theirs}`;
    }
    case 'fails-more': {
      const [ours, theirs] = [caveat.ours, caveat.theirs].map(({ value }) => formatValue(value, 'fraction'));
      const hidden = isLatency(row.figure) ? ', which latencies leave out' : '';
      const shares = `availability ${ours} against ${theirs} for ${shorten(caveat.theirs.variant)}`;
      return `but ${shorten(caveat.ours.variant)} fails more requests${hidden}: ${shares}`;
    }
    case 'favoured-by-chance': {
      const levels = [caveat.ours, caveat.theirs].map(
        ({ variant, value }) => `${formatNumber(value)} under ${shorten(variant)}`,
      );
      return `but chance alone gives a peak to mean of ${formatList(levels)}, so also compare busyPeakToMean`;
    }
    case 'moved-too-little': {
      const shares = caveat.shares.map(
        ({ variant, value }) => `${shorten(variant)} moved only ${formatPercent(value)}`,
      );
      return `but ${formatSome(shares)} of the bytes that the change of members needs`;
    }
    case 'price': {
      const whose = best.length === 1 && kind !== 'ranking' ? '' : ` of ${shorten(caveat.variant)}`;
      return `the price${whose}: ${formatList(caveat.costs.map(describeChange))}`;
    }
    case 'also-fit':
      return `${formatVariantNames(caveat.variants, 'and')} also ${describeObjectives(caveat.variants.length, card)}`;
    case 'fast-by-failing': {
      const instead = kind === 'ranking' && best.length > 0 ? `, so use ${formatVariantNames(best, 'or')}` : '';
      return `more requests fail under ${formatVariantNames(caveat.variants, 'and')}${instead}`;
    }
    case 'not-significant':
      return `no significant difference to ${formatVariantNames(caveat.variants, 'and')}`;
    case 'unfit': {
      const unfit = card.fitness.unfit.filter(({ variant }) => caveat.variants.includes(variant));
      return kind === 'ranking' ? describeUnfitInRanking(unfit, card) : describeUnfitByName(unfit);
    }
    case 'run-too-short':
      return 'none finished, so a longer duration may decide';
  }
}

type Unfit = Scorecard['fitness']['unfit'];

/** Says why variants are unfit. The baseline is always named; a large group of other variants is only counted. */
function describeUnfitInRanking(unfit: Unfit, { baseline, variants }: Scorecard): string[] {
  const own = unfit.filter(({ variant }) => variant === baseline);
  const others = unfit.filter(({ variant }) => variant !== baseline);
  const reasonOf = ({ why, failedShare }: Unfit[number]) => `${why}${failedShare < 1 ? ' on some seeds' : ''}`;
  return [...groupBy(own, reasonOf), ...groupBy(others, reasonOf)].map(([how, those]) => {
    const names = those.map(({ variant }) => variant);
    return `${names.length > MAX_NAMED_VARIANTS ? `${names.length} of all ${variants.length}` : formatVariantNames(names, 'and')} ${how}`;
  });
}

function describeUnfitByName(unfit: Unfit): string[] {
  const reasonOf = ({ why, failedShare }: Unfit[number]) =>
    `${why}${failedShare === 1 ? ' (all seeds)' : ', which may be chance'}`;
  const surestFirst = unfit.toSorted((a, b) => b.failedShare - a.failedShare);
  return [...groupBy(surestFirst, reasonOf)].map(
    ([how, those]) => `${formatSome(those.map(({ variant }) => shorten(variant)))} ${how}`,
  );
}

/** Words the leaders' margin: `get p99 22 ms (worst seed 23 ms) against 672 ms for random`. */
function describeMargin({ leaders, against }: Decision, row: ScorecardRow): string {
  const cells = leaders.flatMap((name) => cellOf(row, name) ?? []);
  const means = formatValuesOrRange(
    cells,
    ({ mean }) => mean,
    (cell) => formatMean(cell, row.unit),
  );
  const loser =
    against === null ? '' : ` against ${formatMean(cellOf(row, against), row.unit)} for ${shorten(against)}`;
  return `${inSentence(row.label)} ${means} (${formatWorstSeeds(leaders, row)})${loser}`;
}

function formatWorstSeeds(leaders: readonly string[], row: ScorecardRow): string {
  const cells = leaders.flatMap((name) => cellOf(row, name) ?? []);
  const worst = formatValuesOrRange(
    cells,
    (cell) => worstSeedValue(cell, row),
    (cell) => formatValue(worstSeedValue(cell, row), row.unit, cell.atLeast),
  );
  return `worst seed${cells.length === 1 ? '' : 's'} ${worst}`;
}

/** Formats several values: as one value if all print alike, as a list if there are few, and otherwise as a range. */
function formatValuesOrRange<T>(
  items: readonly T[],
  sizeOf: (item: T) => number | null,
  format: (item: T) => string,
): string {
  const rising = items.toSorted((a, b) => (sizeOf(a) ?? Infinity) - (sizeOf(b) ?? Infinity)).map(format);
  if (new Set(rising).size === 1) return rising[0] ?? '';
  return items.length > MAX_NAMED_VARIANTS ? `${rising[0]} to ${rising.at(-1)}` : formatList(items.map(format));
}

export function describeRange(row: ScorecardRow, variants: readonly string[]): string {
  const order = rankVariants(row, variants);
  const first = cellOf(row, order[0]);
  const last = cellOf(row, order.at(-1));
  const what = inSentence(row.label);
  if (first === undefined || last === undefined) return `no sample of ${what}`;
  if (first.mean === last.mean && first.atLeast === last.atLeast) {
    const unsampled = variants.filter((variant) => !order.includes(variant));
    const under =
      unsampled.length === 0
        ? 'every variant'
        : `${formatVariantNames(order, 'and')}; no sample under ${formatVariantNames(unsampled, 'and')}`;
    return `${what} is ${formatMean(first, row.unit)} under ${under}`;
  }
  const [from, to] = [first, last].map((cell) => `${formatMean(cell, row.unit)} (${shorten(cell.variant)})`);
  return `${what} from ${from} to ${to}`;
}

function describeSingleVariant(rows: readonly ScorecardRow[], card: Scorecard): string {
  const [name = ''] = card.variants;
  const figures = rows.flatMap((row) =>
    row.cells[0]?.mean == null ? [] : [`${inSentence(row.label)} ${formatMean(row.cells[0], row.unit)}`],
  );
  const isMissed = card.slos.some(({ failedSeeds }) => failedSeeds.length > 0);
  const isMet = card.slos.length > 0 && card.slos.every(isMetOnEverySeed);
  // An objective that lacks a sample on some seed is neither met nor missed.
  const objectives = isMissed ? ', and misses an objective' : isMet ? ', within every objective' : '';
  return `${shorten(name)}: ${formatList(figures.slice(0, MAX_NAMED_VARIANTS))}${objectives}`;
}

export function failOnlyForDiskSpace({ fitness: { unfit } }: Scorecard): boolean {
  return unfit.length > 0 && unfit.every(({ why, missed }) => why === OVERFILLED && missed.length === 0);
}

/** The predicate that sets the fit variants apart, such as `meet both objectives` or `did what was asked`. */
export function describeObjectives(subjects: number, card: Scorecard): string {
  const { slos, fitness } = card;
  const objectives = new Set(slos.map(sloKey)).size;
  const load = fitness.yardsticks.length > 0 ? ' under the load in question' : '';
  if (failOnlyForDiskSpace(card)) return `${subjects === 1 ? 'fits' : 'fit'} on every seed${load}`;
  // A variant that met every objective but violated a check must not be said to miss an objective.
  if (!fitness.unfit.every(({ missed }) => missed.length > 0)) return `did what was asked${load}`;
  const what =
    objectives === 1 ? 'the objective' : objectives === 2 ? 'both objectives' : `all ${objectives} objectives`;
  const verb = subjects === 1 ? 'meets' : 'meet';
  return `${verb} ${hasUnequalObjective(card) ? 'every objective that is compared' : what}${load}`;
}

export function formatVariantNames(variants: readonly string[], word: 'and' | 'or'): string {
  const names = variants.map((name) => shorten(name));
  const shown =
    names.length > 2 * MAX_NAMED_VARIANTS
      ? [...names.slice(0, 2 * MAX_NAMED_VARIANTS - 1), `${names.length - 2 * MAX_NAMED_VARIANTS + 1} more`]
      : names;
  return formatList(shown, word);
}
