import { formatList, formatSome, formatValue, inSentence, shorten } from '../../answer/format.ts';
import type { PairedDifference } from '../statistics/paired.ts';
import { cellOf, type Scorecard, type ScorecardRow } from '../statistics/scorecard.ts';
import { formatEffectSize, formatMean } from './cell-text.ts';
import type { Margin, Standing } from './figure-standing.ts';

const shortName = (variant: string) => shorten(variant);
const meanFormatter = (row: ScorecardRow) => (variant: string) => formatMean(cellOf(row, variant), row.unit);

export function describeStanding(standing: Standing, row: ScorecardRow, card: Scorecard): string {
  const what = inSentence(row.label);
  const mean = meanFormatter(row);
  switch (standing.kind) {
    case 'no-sample':
      return `${row.label}: no sample to compare`;
    case 'no-leader':
      return `No winner is named on ${what}`;
    case 'all-cut-short':
      return `${row.label}: the end of the run cut it short under every variant`;
    case 'leaders-cut-short':
      return `No winner is named on ${what}: the end of the run cut it short under ${formatNamesWithMeans(standing.variants, row)}`;
    case 'no-rival':
      return `${row.label}: ${shortName(standing.leader)} ${mean(standing.leader)}; ${explainMissingRival(standing.leader, row, card)}`;
    case 'one-seed':
      return `${row.label}: ${formatBothMeans(standing.lead, row)}; one seed gives no interval, so no winner is named`;
    case 'baseline-best': {
      const { lead } = standing;
      return `${shortName(lead.variant)}, the baseline, is best on ${what}: ahead of ${shortName(lead.over)} ${describeWinningMargin(lead, row)}`;
    }
    case 'beats-baseline': {
      const { variant } = standing.lead;
      const by = describeWinningMargin({ variant, over: card.baseline, difference: standing.toBaseline }, row);
      return `${shortName(variant)} beats ${shortName(card.baseline)} on ${what} ${by}${describeLeadOverRivals(standing, row, card)}`;
    }
    case 'best': {
      const { lead } = standing;
      return `${shortName(lead.variant)} is ahead of ${shortName(lead.over)} on ${what} ${describeWinningMargin(lead, row)}`;
    }
    case 'partly-sampled': {
      const seeds = `over the ${standing.lead.difference.pairs} seeds with a sample of both`;
      return `No clear winner on ${what}: ${seeds}, ${formatBothMeans(standing.lead, row)}`;
    }
    case 'all-equal':
      return `${row.label} is a tie: ${mean(standing.leader)} under every variant`;
    case 'equal-by-seed':
      return `${row.label} is a tie: every variant has the same on the seeds that it ran`;
    case 'leaders-equal':
      return `${row.label} is ${mean(standing.leader)} under ${formatSome(standing.variants.map(shortName))}`;
    case 'none-apart':
    case 'some-lead': {
      const opening = standing.isTie ? `${row.label} is a tie` : `No clear winner on ${what}`;
      return `${opening}: ${standing.kind === 'some-lead' ? describeLeadingGroup(standing, row) : describeMeanRange(standing.lead, row)}`;
    }
  }
}

function explainMissingRival(leader: string, row: ScorecardRow, { fitness }: Scorecard): string {
  const unranked = fitness.unfit
    .filter(
      ({ variant }) => variant !== leader && cellOf(row, variant)?.mean != null && !row.tooLittle.includes(variant),
    )
    .map(({ variant, why }) => `${formatNamesWithMeans([variant], row)} ${why}`);
  if (row.tooLittle.length > 0) unranked.push(`${formatSome(row.tooLittle.map(shortName))} did less than is needed`);
  return unranked.length > 0 ? formatSome(unranked) : 'there is nothing to compare it with';
}

function describeLeadOverRivals(
  standing: Extract<Standing, { kind: 'beats-baseline' }>,
  row: ScorecardRow,
  card: Scorecard,
) {
  const { over, difference } = standing.lead;
  const by = formatEffectSize(difference, row.unit);
  if (row.best !== null) return over === card.baseline ? '' : `; ahead of the runner-up, ${shortName(over)}, by ${by}`;
  const level = row.leaders.slice(1);
  if (level.length === 0) return '';
  // "No difference" beside an interval that excludes 0 would read as a contradiction.
  if (level.length === 1 && standing.isDoubtful)
    return `; its lead over ${shortName(over)}, ${by}, may be chance among so many comparisons`;
  const stands = standing.isTie
    ? 'it ties with'
    : `${formatSeedCount(difference)} there is no significant difference to`;
  const nearest = level.length > 1 ? `nearest ${shortName(over)}, ` : '';
  return `; ${stands} ${formatList(level.map(shortName))} (${nearest}apart by ${by})`;
}

function describeMeanRange({ variant, difference }: Margin, row: ScorecardRow): string {
  const [from, to] = [variant, row.leaders.at(-1) ?? variant].map(
    (each) => `${meanFormatter(row)(each)} (${shortName(each)})`,
  );
  return `from ${from} to ${to}, but no difference to the best is beyond chance ${formatSeedCount(difference)}`;
}

function describeLeadingGroup(standing: Extract<Standing, { kind: 'some-lead' }>, row: ScorecardRow): string {
  const { front, scattered, beaten, isDoubtful } = standing;
  const { variant, over, difference } = standing.lead;
  const mean = meanFormatter(row);
  const seeds = formatSeedCount(difference);
  const between = isDoubtful
    ? 'and their difference may be chance among so many comparisons'
    : `no significant difference between them ${seeds}`;
  const means = `${shortName(variant)} ${mean(variant)}, ${shortName(over)} ${mean(over)}`;
  const clauses = [
    front.length === 1
      ? `${shortName(variant)} leads with ${mean(variant)}`
      : `${formatList(front.map(shortName))} lead, ${between} (${means}, apart by ${formatEffectSize(difference, row.unit)})`,
    scattered.length > 0 &&
      `the difference to ${formatNamesWithMeans(scattered, row)} varies too much to be significant ${seeds}`,
    formatSome(beaten.map((each) => `${shortName(each)} has ${mean(each)}`)),
  ];
  return clauses.filter(Boolean).join('; ');
}

function formatSeedCount({ pairs }: PairedDifference): string {
  return `over ${pairs} seeds`;
}

function formatNamesWithMeans(variants: readonly string[], row: ScorecardRow): string {
  return formatSome(variants.map((variant) => `${shortName(variant)} (${meanFormatter(row)(variant)})`));
}

function formatBothMeans({ variant, over, difference }: Margin, { unit }: ScorecardRow): string {
  const { headMean, baseMean, atLeast } = difference;
  return `${shortName(variant)} ${formatValue(headMean, unit)}, ${shortName(over)} ${formatValue(baseMean, unit, atLeast)}`;
}

/**
 * Words a lead: `by 40 %, 4 of 4 seeds (12 ms against 20 ms)`. The means cover only the seeds that both variants have.
 */
function describeWinningMargin({ variant, over, difference }: Margin, row: ScorecardRow): string {
  const { lower, higher, pairs, headMean, baseMean } = difference;
  const show = (mean: number, of: string) => formatValue(mean, row.unit, cellOf(row, of)?.atLeast);
  const seeds = `${row.better === 'lower' ? lower : higher} of ${pairs} seeds`;
  const means = `${show(headMean, variant)} against ${show(baseMean, over)}`;
  return `by ${formatEffectSize(difference, row.unit)}, ${seeds} (${means})`;
}
