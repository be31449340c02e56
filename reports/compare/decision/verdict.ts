import { groupBy } from '../../../sim/collections.ts';
import {
  formatLimits,
  formatList,
  formatNumber,
  formatSeeds,
  formatSome,
  formatValue,
  inSentence,
  shorten,
} from '../../answer/format.ts';
import { wordNotice } from '../../answer/notices.ts';
import { describeUnmetExpectation } from '../statistics/expectations.ts';
import { isMetOnEverySeed, type SloOutcome, sloKey } from '../statistics/failures.ts';
import { cellOf, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { describeConsistentLoss, formatMean } from './cell-text.ts';
import { judgeStanding } from './figure-standing.ts';
import { describeStanding } from './figure-standing-words.ts';
import { areAllIdentical, comparisonNotices, expectedViolationNotices } from './notices.ts';
import { asksForBaselineRank, describeBaselineRanks, rankManyVariants } from './standings.ts';

/**
 * The findings of a comparison as sentences, the most important first. A variant beats another only if the difference
 * is significant after the correction for multiple tests. A tie needs a narrow interval. One seed names no winner, and
 * an unfit variant never wins.
 */
export function describeVerdict(card: Scorecard): string[] {
  return [
    ...expectedViolationNotices(card).map(wordNotice),
    ...describeHeadlineFigures(card),
    ...comparisonNotices(card).map(wordNotice),
  ];
}

/** One sentence for each headline figure: which variant leads, and whether the lead is significant. */
export function describeHeadlineFigures(card: Scorecard): string[] {
  const { shown } = card.expectations;
  const rows = card.rows.filter((row) => row.headline !== null);
  if (card.variants.length === 1) return rows.map((row) => describeSingleVariantFigure(row, card));
  if (areAllIdentical(card)) return [];
  if (asksForBaselineRank(card)) return describeBaselineRanks(card, rankManyVariants(card)?.figures ?? rows);
  // Skip figures in which the only working variant has no rival, because all other variants are broken on purpose.
  const sound = rows.filter(({ lead }) => shown.length === 0 || lead !== null);
  // Figures with a winner come before ties.
  const decided = (row: ScorecardRow): boolean =>
    row.best !== null ||
    row.cells.some(({ variant, judgement }) => variant === row.leaders[0] && judgement === 'better');
  const ordered = [...sound.filter(decided), ...sound.filter((row) => !decided(row))];
  return ordered.map((row) => describeFigure(row, card));
}

/** An unmet expectation, a metastable run, a violated check or a missed objective. */
export interface Failure {
  readonly sentence: string;
  /** For a violated check: its first occurrence, and the command that replays it. */
  readonly witness: string;
}

/** Describes the variants whose custom code failed. */
export function describeBrokenVariants({ broken }: Scorecard): string[] {
  return broken.map(
    ({ variant, seed, failure }) =>
      `${shorten(variant)} failed on seed ${seed} and is left out: ${shorten(failure, 400)}`,
  );
}

/** The failures that do not depend on objectives: unmet expectations, then metastable runs, then violated checks. */
export function listMalfunctions(card: Scorecard): Failure[] {
  return [
    ...failuresWithoutWitness(card.expectations.unmet.map(describeUnmetExpectation)),
    ...failuresWithoutWitness(describeMetastable(card, false)),
    ...listViolations(card, 'correctness'),
    ...listViolations(card, 'liveness'),
  ];
}

function failuresWithoutWitness(sentences: readonly string[]): Failure[] {
  return sentences.map((sentence) => ({ sentence, witness: '' }));
}

/** One sentence for each malfunction and each missed objective. Empty if nothing failed. */
export function describeFailures(card: Scorecard): string[] {
  return [...listMalfunctions(card).map(({ sentence }) => sentence), ...describeMissedObjectives(card)];
}

/** Describes the metastable variants: either the expected or the unexpected ones. */
export function describeMetastable({ states, rows }: Scorecard, asExpected: boolean): string[] {
  return states.flatMap(({ variant, expected, states: found }) => {
    const down = found.find(({ state }) => state === 'metastable');
    if (down === undefined || (expected === 'metastable') !== asExpected) return [];
    const attempts = rows
      .find(({ figure }) => figure === 'attemptsPerRequest')
      ?.cells.find((cell) => cell.variant === variant);
    const amplified = attempts?.mean ? `, with ${formatNumber(attempts.mean)} attempts an operation` : '';
    return [
      `${shorten(variant)} is metastable${asExpected ? ', as expected,' : ''} on ${formatSeeds(down.seeds)}: the faults were over, and goodput stayed below 90 % of what it had been${amplified}`,
    ];
  });
}

function listViolations(card: Scorecard, kind: 'correctness' | 'liveness'): Failure[] {
  const violated = card.checks.filter((check) => check.kind === kind && check.violatedSeeds.length > 0);
  return [...groupBy(violated, ({ id }) => id)].map(([id, under]) => {
    const detail = under.find((check) => check.detail !== '')?.detail;
    const where = under.map((check) => `${shorten(check.variant)} on ${formatSeeds(check.violatedSeeds)}`);
    const sentence = `${shorten(id)} is violated under ${formatSome(where)}${detail ? ` (${shorten(detail, 200)})` : ''}. The rule: ${under[0]?.statement.replace(/\.$/, '') ?? ''}`;
    return { sentence, witness: under.find((check) => check.witness !== '')?.witness ?? '' };
  });
}

export function describeMissedObjectives(card: Scorecard): string[] {
  const missed = card.slos.filter((slo) => slo.failedSeeds.length > 0);
  return [...new Set(missed.map(sloKey))].flatMap((key) => {
    const same = card.slos.filter((slo) => sloKey(slo) === key);
    const [first] = same;
    if (first === undefined) return [];
    const by = same
      .filter((slo) => slo.failedSeeds.length > 0)
      .map(
        (slo) =>
          `${shorten(slo.variant)} (${formatWorstMiss(slo)} at worst, on ${slo.failedSeeds.length} of ${slo.failedSeeds.length + slo.metSeeds} seeds${slo.unjudgedSeeds.length > 0 ? `, ${describeUnjudgedSeeds(slo)}` : ''})`,
      );
    const met = same.filter(isMetOnEverySeed).map((slo) => shorten(slo.variant));
    const open = same
      .filter((slo) => slo.failedSeeds.length === 0 && slo.unjudgedSeeds.length > 0)
      .map((slo) => `${shorten(slo.variant)} (${describeUnjudgedSeeds(slo)})`);
    return [
      `The objective ${inSentence(first.label)} ${formatLimits(first.max, first.min, first.unit)} is missed by ${formatSome(by)}${met.length > 0 ? `; met by ${formatSome(met)}` : ''}${open.length > 0 ? `; not judged throughout for ${formatSome(open)}` : ''}`,
    ];
  });
}

/** The worst value of a missed objective. Rounding must not make it look like the limit. */
export function formatWorstMiss({ worst, max, min, unit, atLeast }: SloOutcome): string {
  const text = formatValue(worst, unit, atLeast);
  if (text === formatValue(max, unit)) return `just over ${text}`;
  return text === formatValue(min, unit) ? `just under ${text}` : text;
}

/** Counts the seeds on which an objective could not be judged: `no sample on 2 of 3 seeds`. */
export function describeUnjudgedSeeds(slo: SloOutcome): string {
  const all = slo.metSeeds + slo.failedSeeds.length + slo.unjudgedSeeds.length;
  return `no sample on ${slo.unjudgedSeeds.length} of ${all} seeds`;
}

function describeFigure(row: ScorecardRow, card: Scorecard): string {
  return [
    describeStanding(judgeStanding(row, card), row, card),
    describeConsistentLosses(row, card),
    describePassedOver(row, card),
    describeMissingSamples(row, card),
  ]
    .filter(Boolean)
    .join('; ');
}

function describeConsistentLosses(row: ScorecardRow, { baseline }: Scorecard): string {
  const worse = row.cells.flatMap((cell) => {
    const count = describeConsistentLoss(cell, row);
    return count === undefined ? [] : `${shorten(cell.variant)} (${formatMean(cell, row.unit)}) is ${count}`;
  });
  return worse.length === 0 ? '' : `against ${shorten(baseline)}, ${formatSome(worse)}`;
}

/** Names the variants that have a better mean than the runner-up, but are unfit or stopped early. */
function describePassedOver(row: ScorecardRow, { fitness, dropped }: Scorecard): string {
  const second = cellOf(row, row.lead?.over)?.rankedBy;
  if (second == null) return '';
  const unfit = fitness.unfit.filter(({ variant }) => !fitness.contenders.includes(variant));
  return formatSome(
    row.cells.flatMap((cell) => {
      const { variant, rankedBy } = cell;
      const why = unfit.find((each) => each.variant === variant)?.why ?? (dropped.includes(variant) && 'stopped early');
      const isAhead = rankedBy !== null && (row.better === 'lower' ? rankedBy < second : rankedBy > second);
      return why && isAhead ? `${shorten(variant)} (${formatMean(cell, row.unit)}) ${why}` : [];
    }),
  );
}

/** Names the variants that lack samples which other variants have: `p2c has no sample on 2 of 5 seeds`. */
function describeMissingSamples(row: ScorecardRow, card: Scorecard): string {
  if (row.cells.every(({ samples }) => samples === 0)) return '';
  return formatList(
    row.cells
      .filter(({ variant }) => row.partial.includes(variant) && !card.dropped.includes(variant))
      .map(({ variant, samples }) => {
        const seeds = card.seeds.length;
        return `${shorten(variant)} has no sample on ${seeds - samples} of ${seeds} seeds`;
      }),
  );
}

function describeSingleVariantFigure(row: ScorecardRow, card: Scorecard): string {
  const [cell] = row.cells;
  if (cell === undefined || cell.mean === null) return `${row.label}: no sample`;
  const range =
    cell.samples > 1
      ? `, from ${formatValue(cell.least, row.unit)} to ${formatValue(cell.most, row.unit)} over ${cell.samples}${cell.samples < card.seeds.length ? ` of ${card.seeds.length}` : ''} seeds`
      : card.seeds.length > 1
        ? ` on one of ${card.seeds.length} seeds`
        : ' on one seed';
  const slos = card.slos.filter((slo) => slo.figure === row.figure);
  const within = slos.length > 0 && slos.every(isMetOnEverySeed);
  return `${row.label} is ${formatMean(cell, row.unit)}${range}${within ? ', within its objective' : ''}`;
}
