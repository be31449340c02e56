import type { Comparison } from '../../../sim/record/schema.ts';
import { capitalised, formatList, formatSome, formatValue, inSentence, shorten } from '../../answer/format.ts';
import { firstThatFits } from '../../answer/headline.ts';
import type { Decision } from '../decision/decide.ts';
import { findDecidingRow, rankableHeadlineRows, variantsFastByFailing } from '../decision/deciding-figure.ts';
import { describeMissedObjective } from '../decision/headline.ts';
import { describeChange, findSwitchingCosts } from '../decision/price.ts';
import {
  beatsSignificantly,
  cellOf,
  rankVariants,
  type Scorecard,
  type ScorecardRow,
} from '../statistics/scorecard.ts';
import type { Compared, Lead } from './lead.ts';
import { changingWinners, describeWinners } from './sweep-winners.ts';

/** Which value of a swept setting to use. */
interface SweepDecision {
  /** `unsure`: the first leader has the best mean, but its lead is not significant. */
  readonly kind: 'none-fits' | 'unsure' | 'best';
  readonly figure: string;
  /** The fit variant with the best mean, then the variants that it does not beat significantly. */
  readonly leaders: readonly string[];
}

type Axis = Comparison['sweep'];

const MAX_COLUMNS = 3;
const MAX_NAMED = 5;

export function summariseSweep({ card, comparison: { sweep } }: Compared): Lead | undefined {
  const row = decidingRowOfSweep(card);
  if (!card.isSweep || row === undefined || card.variants.length === 1) return undefined;
  const decision = decideSweep(row, card);
  const whole = asDecision(decision, row, card);
  const winners = sweep ? describeWinners(changingWinners(sweep, row, card.fitness.fit), sweep.setting) : [];
  return {
    kind: 'sweep',
    headline: sweepHeadline(decision, row, card, sweep),
    why: winners.length > 0 ? winners : explainSweepChoice(decision, row, card, sweep),
    sentences: [...describeSweep(decision, row, card, sweep), ...winners, ...describeUnfit(card, sweep)],
    table: sweepTable(card, sweep),
    best: whole.best,
    decision: whole,
    facts: decision,
  };
}

/** The leading variants of a sweep, for other topics to describe. Empty if the comparison is no sweep. */
export function sweepLeaders(card: Scorecard): readonly string[] {
  const row = card.isSweep ? decidingRowOfSweep(card) : undefined;
  return row === undefined ? [] : decideSweep(row, card).leaders;
}

/**
 * The figures that a sweep's table shows: the deciding figure, those with an objective, and the other headline figures.
 */
export function sweepTableRows(card: Scorecard): readonly ScorecardRow[] {
  const limited = card.rows.filter(({ figure }) => card.slos.some((slo) => slo.figure === figure));
  return [
    ...new Set([decidingRowOfSweep(card) ?? [], limited.filter(variesByVariant), rankableHeadlineRows(card)].flat()),
  ];
}

export function variesByVariant({ cells }: ScorecardRow): boolean {
  return new Set(cells.map(({ mean }) => mean)).size > 1;
}

/** The figure that decides a sweep: the first goal figure that varies. Objectives only rule values out. */
function decidingRowOfSweep(card: Scorecard): ScorecardRow | undefined {
  const rows = rankableHeadlineRows(card);
  const asked = card.fitness.asked.flatMap((name) => rows.filter(({ figure }) => figure === name));
  return asked.find(variesByVariant) ?? findDecidingRow(card);
}

function decideSweep(row: ScorecardRow, card: Scorecard): SweepDecision {
  const { fit, unfit, isBeyondChance } = card.fitness;
  const failing = variantsFastByFailing(row, card);
  const candidates = rankVariants(row, fit).filter((variant) => !failing.includes(variant));
  const [first] = candidates;
  if (first === undefined) return { kind: 'none-fits', figure: row.figure, leaders: [] };
  const leaders = candidates.filter((variant) => !beatsSignificantly(row, first, variant));
  const surelyMisses = unfit.some(({ variant, missed }) =>
    card.rows.some((each) => missed.includes(each.figure) && beatsSignificantly(each, first, variant)),
  );
  const isSure = leaders.length < fit.length || isBeyondChance || surelyMisses;
  return { kind: isSure ? 'best' : 'unsure', figure: row.figure, leaders };
}

/** Converts a sweep's decision into the `Decision` that every comparison has. */
function asDecision({ kind, figure, leaders }: SweepDecision, { apart }: ScorecardRow, card: Scorecard): Decision {
  const best = kind === 'best' ? leaders.slice(0, 1) : [];
  const claims = apart.filter(({ better }) => best.includes(better)).map((pair) => ({ figure, ...pair }));
  const against = (claims.find(({ worse }) => worse === card.baseline) ?? claims[0])?.worse ?? null;
  const open = card.seeds.length === 1 ? 'one-seed' : 'undecided';
  return { kind: best.length > 0 ? 'winner' : open, figure, best, leaders, against, claims, caveats: [] };
}

function describeSweep({ kind, leaders }: SweepDecision, row: ScorecardRow, card: Scorecard, sweep: Axis): string[] {
  const [first = '', ...close] = leaders;
  const allMiss = card.slos.length > 0 && card.fitness.unfit.every(({ missed }) => missed.length > 0);
  if (kind === 'none-fits') return [allMiss ? 'No value meets the objectives' : 'No value did its job'];
  const values = sweepTableRows(card)
    .slice(0, 2)
    .map((each) => `${inSentence(each.label)} ${formatVariantMean(each, first)}`);
  const found = `${describeEligibility(card)}: ${values.join(', ')}`;
  const tied = tiedLeaders(leaders, row);
  const share = `${formatSweptNames(sweep, tied)} tie in ${inSentence(row.label)}${describeEligibility(card)}: ${formatVariantMean(row, first)}`;
  if (card.seeds.length === 1 && tied.length > 1) return [`On one seed, ${share}`];
  if (card.seeds.length === 1) return [`On one seed, ${formatSweptName(sweep, first)} is best${found}`];
  const ahead = tied.length > 1 ? share : `${formatSweptName(sweep, first)} has the best mean${found}`;
  if (kind === 'unsure') return [`No clear winner over ${card.seeds.length} seeds; ${ahead}`];
  if (close.length === 0) return [`${formatSweptName(sweep, first)} is best${found}`];
  const near = leaders.filter((variant) => !tied.includes(variant));
  const separates = `separates ${tied.length > 1 ? 'them' : 'it'} from ${formatSweptNames(sweep, near)}`;
  return near.length > 0 ? [ahead, `No significant difference in ${inSentence(row.label)} ${separates}`] : [ahead];
}

/** The first leader and all leaders with exactly the same mean, which only the order of the sweep separates. */
function tiedLeaders(leaders: readonly string[], row: ScorecardRow): readonly string[] {
  return leaders.filter((variant) => cellOf(row, variant)?.mean === cellOf(row, leaders[0] ?? '')?.mean);
}

function sweepHeadline(decision: SweepDecision, row: ScorecardRow, card: Scorecard, sweep: Axis): string {
  const [first, ...close] = decision.leaders;
  if (first === undefined) return firstThatFits(...describeSweep(decision, row, card, sweep));
  const name = formatSweptName(sweep, first);
  const within = describeEligibility(card);
  if (card.seeds.length === 1 || decision.kind === 'unsure' || close.length > 0) {
    const { length } = tiedLeaders(decision.leaders, row);
    const leads = `${length > 1 ? `${length} values tie` : `${name} leads`}${within}`;
    const doubt = card.seeds.length === 1 ? 'One seed names no winner' : 'No clear winner';
    const found = `${doubt}; ${leads}`;
    return firstThatFits(
      `${found}: ${inSentence(row.label)} ${formatVariantMean(row, first)}`,
      `${found} (${formatVariantMean(row, first)})`,
      found,
      doubt,
    );
  }
  const best = `${name} is best${within}`;
  return firstThatFits(`${best}: ${inSentence(row.label)} ${formatVariantMean(row, first)}`, best);
}

/**
 * Says why a value with a better mean was not chosen, or else what the best value costs; then which values are as good.
 */
function explainSweepChoice(
  { leaders: [first, ...close] }: SweepDecision,
  row: ScorecardRow,
  card: Scorecard,
  sweep: Axis,
): string[] {
  const order = rankVariants(row, card.variants);
  const passedOver = first === undefined ? order[0] : order[order.indexOf(first) - 1];
  const unfit = card.fitness.unfit.find(({ variant }) => variant === passedOver);
  const miss = card.slos.find(({ variant, failedSeeds }) => variant === passedOver && failedSeeds.length > 0);
  const flaw = miss ? describeMissedObjective(miss, card) : `it ${unfit?.why}`;
  const costs = first === undefined ? [] : findSwitchingCosts(first, card.baseline, row, card);
  const price = `the price against ${formatSweptName(sweep, card.baseline)}: ${formatList(costs.map(describeChange))}`;
  const clauses = [
    unfit && `with ${formatSweptName(sweep, unfit.variant)}, ${flaw}`,
    !unfit && costs.length > 0 && price,
    close.length > 0 && card.seeds.length > 1 && `no significant difference to ${formatSweptNames(sweep, close)}`,
  ].filter(Boolean);
  return clauses.length === 0 ? [] : [capitalised(clauses.join('; '))];
}

function describeEligibility({ slos, fitness }: Scorecard): string {
  if (fitness.unfit.some(({ missed }) => missed.length === 0)) return ' of those that did their job';
  return slos.length > 0 ? ' within the objectives' : '';
}

/**
 * Names the values that are unfit for another reason than a missed objective, which the table and verdict already show.
 */
function describeUnfit({ fitness }: Scorecard, sweep: Axis): string[] {
  const others = fitness.unfit.filter((each) => each.missed.length === 0);
  return [...new Set(others.map(({ why }) => why))].map(
    (why) =>
      `${formatSweptNames(
        sweep,
        others.filter((each) => each.why === why).map(({ variant }) => variant),
      )} ${why}`,
  );
}

function sweepTable(card: Scorecard, sweep: Axis): NonNullable<Lead['table']> {
  const columns = sweepTableRows(card).slice(0, MAX_COLUMNS);
  return {
    head: ['variant', ...columns.map(({ label }) => label)],
    rows: card.variants.map((variant) => {
      const { missed = [] } = card.fitness.unfit.find((each) => each.variant === variant) ?? {};
      const cell = (row: ScorecardRow) =>
        `${formatVariantMean(row, variant)}${missed.includes(row.figure) ? ' ✗' : ''}`;
      return [formatSweptName(sweep, variant), ...columns.map(cell)];
    }),
  };
}

function formatVariantMean(row: ScorecardRow, variant: string): string {
  const { mean = null, atLeast } = cellOf(row, variant) ?? {};
  return formatValue(mean, row.unit, atLeast);
}

function formatSweptNames(sweep: Axis, variants: readonly string[]): string {
  const names = variants.map((variant) => formatSweptName(sweep, variant));
  return formatSome(names, MAX_NAMED);
}

/**
 * A swept variant's name as `--variants` takes it. If the name ends in a bare number, its meaning follows in brackets.
 */
function formatSweptName(sweep: Axis, variant: string): string {
  const at = sweep?.values.findIndex((value) => /\d$/.test(value) && variant.endsWith(`=${value}`)) ?? -1;
  const label = sweep?.labels?.[at];
  return shorten(variant) + (label === undefined || label === sweep?.values[at] ? '' : ` (${label})`);
}
