import { groupBy } from '../../sim/collections.ts';
import type { Figure } from '../../sim/record/schema.ts';
import { ERROR } from './certainty.ts';
import { describeEvenness } from './evenness.ts';
import { describeUnmet } from './expectations.ts';
import { metThroughout, type SloOutcome, sloKey } from './failures.ts';
import {
  formatLimits,
  formatList,
  formatNumber,
  formatSeeds,
  formatSome,
  formatValue,
  inSentence,
  shorten,
} from './format.ts';
import { SHARE_WITHIN, TIE_WITHIN } from './margins.ts';
import type { Estimate, PairedDifference } from './paired.ts';
import { cellOf, rank, type Scorecard, type ScorecardCell, type ScorecardRow } from './scorecard.ts';
import { asksForRank, standingOfBaseline, standings } from './standings.ts';

/**
 * What the comparison shows, in sentences, most important first. A variant is said to beat another only where that is
 * significant over all that is said here. A tie needs a narrow interval. One seed names no winner, and a variant that did not do its job never wins.
 */
export function verdict(card: Scorecard): string[] {
  return [...expectedViolations(card), ...figureByFigure(card), ...qualifications(card)];
}

export function expectedViolations({ expectations }: Scorecard): string[] {
  return expectations.shown.map(
    ({ variant, check, seeds: found, detail }) =>
      `${shorten(variant)} violates ${check} on ${formatSeeds(found)}, as expected: ${shorten(detail.split('; ')[0] ?? '', 200)}`,
  );
}

/** What limits the figures of a comparison, whichever variant wins. */
export function qualifications(card: Scorecard): string[] {
  if (card.variants.length === 1) return [...describeUnfinished(card), ...describeEvenness(card)];
  // The answer says so already.
  if (areAllIdentical(card)) return describeUnfinished(card);
  return [
    ...card.alike.map(describeIdentical),
    ...describeUnfinished(card),
    ...describeEvenness(card),
    ...describeOpenObjectives(card),
    ...describeDropped(card),
  ];
}

function areAllIdentical({ alike, variants }: Scorecard): boolean {
  return alike.some(({ length }) => length === variants.length);
}

/** Who leads in each headline figure, and how surely. */
export function figureByFigure(card: Scorecard): string[] {
  const { shown } = card.expectations;
  const rows = card.rows.filter((row) => row.headline !== null);
  if (card.variants.length === 1) return rows.map((row) => alone(row, card));
  if (areAllIdentical(card)) return [];
  if (asksForRank(card)) return standingOfBaseline(card, standings(card)?.figures ?? rows);
  // A single sound variant among deliberately broken ones has no rival.
  const sound = rows.filter(({ lead }) => shown.length === 0 || lead !== null);
  // Figures with a winner come before ties.
  const decided = (row: ScorecardRow): boolean =>
    row.best !== null ||
    row.cells.some(({ variant, judgement }) => variant === row.leaders[0] && judgement === 'better');
  const ordered = [...sound.filter(decided), ...sound.filter((row) => !decided(row))];
  return ordered.map((row) => sentence(row, card));
}

/** The slowest mover would otherwise seem the gentlest. */
function describeUnfinished({ stillMigrating, endsBeforeMoves }: Scorecard): string[] {
  if (stillMigrating.length === 0) return [];
  if (endsBeforeMoves)
    return [
      'The traffic ended before any repair or move had arrived, so latencies do not show their cost. Try a longer duration: metadata waits replaceAfterMs before it replaces a node, and settleMs before it rebalances',
    ];
  const names = formatSome(stillMigrating.map((variant) => shorten(variant)));
  return [`Repair or rebalancing outlasted the traffic under ${names}, so latencies do not show its whole cost`];
}

/** Objectives that a lower bound neither meets nor misses. */
function describeOpenObjectives({ slos }: Scorecard): string[] {
  const open = slos.filter(
    ({ atLeast, unjudgedSeeds, failedSeeds }) => atLeast && unjudgedSeeds.length > 0 && failedSeeds.length === 0,
  );
  return [...groupBy(open, ({ label }) => label)].map(
    ([label, under]) =>
      `The run ended before the objective on ${inSentence(label)} was decided under ${formatSome(under.map(({ variant }) => shorten(variant)))}; try a longer duration`,
  );
}

/** One sentence for each number of seeds after which variants were stopped. */
function describeDropped({ dropped, rows, seeds: all }: Scorecard): string[] {
  const cells = rows[0]?.cells.filter(({ variant }) => dropped.includes(variant)) ?? [];
  return [...new Set(cells.map(({ trials }) => trials))].map((ran) => {
    const names = cells.filter(({ trials }) => trials === ran).map(({ variant }) => shorten(variant));
    return `Stopped after ${ran} of ${all.length} seeds, with means over those only: ${formatSome(names)}`;
  });
}

/** Says that variants had identical runs, which is more than a statistical tie. */
export function describeIdentical(variants: readonly string[]): string {
  return `${formatSome(variants.map((name) => shorten(name)))} are the same, event by event: what differs between them never took effect`;
}

/** An unmet expectation, a metastable run, a violated check or a missed objective. */
export interface Failure {
  readonly sentence: string;
  /** For a violated check: its first occurrence, and the command that replays it. */
  readonly witness: string;
}

/** Describes the variants whose custom code failed. */
export function brokenVariants({ broken }: Scorecard): string[] {
  return broken.map(
    ({ variant, seed, failure }) =>
      `${shorten(variant)} failed on seed ${seed} and is left out: ${shorten(failure, 400)}`,
  );
}

/** Unmet expectations, then runs that stayed down and violated checks: what went wrong whatever the objectives. */
export function malfunctions(card: Scorecard): Failure[] {
  return [
    ...plain(card.expectations.unmet.map(describeUnmet)),
    ...plain(describeMetastable(card, false)),
    ...violations(card, 'correctness'),
    ...violations(card, 'liveness'),
  ];
}

function plain(sentences: readonly string[]): Failure[] {
  return sentences.map((sentence) => ({ sentence, witness: '' }));
}

/** {@link malfunctions} and missed objectives, each over all variants. Empty where all is well. */
export function failures(card: Scorecard): string[] {
  return [...malfunctions(card).map(({ sentence }) => sentence), ...missedObjectives(card)];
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

function violations(card: Scorecard, kind: 'correctness' | 'liveness'): Failure[] {
  const violated = card.checks.filter((check) => check.kind === kind && check.violatedSeeds.length > 0);
  return [...groupBy(violated, ({ id }) => id)].map(([id, under]) => {
    const detail = under.find((check) => check.detail !== '')?.detail;
    const where = under.map((check) => `${shorten(check.variant)} on ${formatSeeds(check.violatedSeeds)}`);
    const sentence = `${shorten(id)} is violated under ${formatSome(where)}${detail ? ` (${shorten(detail, 200)})` : ''}. The rule: ${under[0]?.statement.replace(/\.$/, '') ?? ''}`;
    return { sentence, witness: under.find((check) => check.witness !== '')?.witness ?? '' };
  });
}

/** {@link missedObjectives} by the variants' names alone. */
export function missedInBrief({ slos }: Scorecard): string[] {
  const missed = slos.filter(({ failedSeeds }) => failedSeeds.length > 0);
  const objectiveOf = ({ label, max, min, unit }: SloOutcome) => `${inSentence(label)} ${formatLimits(max, min, unit)}`;
  return [...groupBy(missed, objectiveOf)].map(
    ([objective, by]) =>
      `The objective ${objective} is missed by ${formatSome(by.map(({ variant }) => shorten(variant)))}`,
  );
}

export function missedObjectives(card: Scorecard): string[] {
  const missed = card.slos.filter((slo) => slo.failedSeeds.length > 0);
  return [...new Set(missed.map(sloKey))].flatMap((key) => {
    const same = card.slos.filter((slo) => sloKey(slo) === key);
    const [first] = same;
    if (first === undefined) return [];
    const by = same
      .filter((slo) => slo.failedSeeds.length > 0)
      .map(
        (slo) =>
          `${shorten(slo.variant)} (${formatMiss(slo)} at worst, on ${slo.failedSeeds.length} of ${slo.failedSeeds.length + slo.metSeeds} seeds${slo.unjudgedSeeds.length > 0 ? `, ${noSample(slo)}` : ''})`,
      );
    const met = same.filter(metThroughout).map((slo) => shorten(slo.variant));
    const open = same
      .filter((slo) => slo.failedSeeds.length === 0 && slo.unjudgedSeeds.length > 0)
      .map((slo) => `${shorten(slo.variant)} (${noSample(slo)})`);
    return [
      `The objective ${inSentence(first.label)} ${formatLimits(first.max, first.min, first.unit)} is missed by ${formatSome(by)}${met.length > 0 ? `; met by ${formatSome(met)}` : ''}${open.length > 0 ? `; not judged throughout for ${formatSome(open)}` : ''}`,
    ];
  });
}

/** The worst value of a missed objective. Rounding must not make it look like the limit. */
export function formatMiss({ worst, max, min, unit, atLeast }: SloOutcome): string {
  const text = formatValue(worst, unit, atLeast);
  if (text === formatValue(max, unit)) return `just over ${text}`;
  return text === formatValue(min, unit) ? `just under ${text}` : text;
}

/** `no sample on 2 of 3 seeds`. */
export function noSample(slo: SloOutcome): string {
  const all = slo.metSeeds + slo.failedSeeds.length + slo.unjudgedSeeds.length;
  return `no sample on ${slo.unjudgedSeeds.length} of ${all} seeds`;
}

/** `41 % [37, 45]`, as a size without sign, or the absolute difference where a ratio makes no sense. */
export function describeSize(difference: PairedDifference, unit: Figure['unit']): string {
  const { relative, absolute, atLeast } = difference;
  const describe = (estimate: Estimate, print: (value: number) => string, suffix: string): string => {
    const size = `${atLeast ? 'at least ' : ''}${print(Math.abs(estimate.value))}${suffix}`;
    const [low, high] = magnitudes(estimate);
    return low === null || high === null || atLeast ? size : `${size} [${print(low)}, ${print(high)}]`;
  };
  if (relative !== null)
    return describe(
      relative,
      (value) => formatNumber(value * 100, Math.abs(value) >= 1 ? 3 : digitsOfChange(value)),
      ' %',
    );
  if (unit === 'fraction') return describe(absolute, (value) => formatNumber(value * 100, 2), ' points');
  return describe(absolute, (value) => formatValue(value, unit), '');
}

/** Two, or as many as keep a fall of 99.7 % from reading as a fall to nothing. */
function digitsOfChange(share: number): number {
  const rest = 1 - Math.abs(share);
  return rest > 0 && rest < 0.01 ? Math.min(8, -Math.floor(Math.log10(rest))) : 2;
}

/** Ends of an interval as sizes: the sign that the value has becomes plus, the smaller end stands first. */
function magnitudes({ value, low, high }: Estimate): [number | null, number | null] {
  if (low === null || high === null) return [null, null];
  return value < 0 ? [-high, -low] : [low, high];
}

function sentence(row: ScorecardRow, card: Scorecard): string {
  return [standing(row, card), passedOver(row, card), withoutSample(row, card)].filter(Boolean).join('; ');
}

/** Variants that are ahead of the runner-up, but that did not do their job or stopped early. */
function passedOver(row: ScorecardRow, { fitness, dropped }: Scorecard): string {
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

/** `p2c has no sample on 2 of 5 seeds`: nothing where every variant has one wherever another has. */
function withoutSample(row: ScorecardRow, card: Scorecard): string {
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

/** The leader in one figure, and its margin. */
function standing(row: ScorecardRow, card: Scorecard): string {
  if (row.cells.every(({ samples }) => samples === 0)) return `${row.label}: no sample to compare`;
  const [leader] = row.leaders;
  const what = inSentence(row.label);
  if (leader === undefined) return `No winner is named on ${what}`;
  const name = (variant: string): string => shorten(variant);
  const mean = (variant: string): string => formatMean(cellOf(row, variant), row.unit);
  if (row.cells.every(({ atLeast }) => atLeast))
    return `${row.label}: the end of the run cut it short under every variant`;
  const bounds = row.leaders.filter((variant) => cellOf(row, variant)?.atLeast);
  if (bounds.length > 0 && cellOf(row, leader)?.judgement !== 'better') {
    const names = formatSome(bounds.map((variant) => `${name(variant)} (${mean(variant)})`));
    return `No winner is named on ${what}: the end of the run cut it short under ${names}`;
  }
  const { lead } = row;
  if (lead === null) {
    const unranked = card.fitness.unfit
      .filter(
        ({ variant }) => variant !== leader && cellOf(row, variant)?.mean != null && !row.tooLittle.includes(variant),
      )
      .map(({ variant, why }) => `${name(variant)} (${mean(variant)}) ${why}`);
    if (row.tooLittle.length > 0) unranked.push(`${formatSome(row.tooLittle.map(name))} did less than is needed`);
    const others = unranked.length > 0 ? formatSome(unranked) : 'there is nothing to compare it with';
    return `${row.label}: ${name(leader)} ${mean(leader)}; ${others}`;
  }

  const { difference } = lead;
  const by = describeSize(difference, row.unit);
  const [ours, theirs] = [
    formatValue(difference.headMean, row.unit),
    formatValue(difference.baseMean, row.unit, difference.atLeast),
  ];
  if (difference.pairs < 2) {
    return `${row.label}: ${name(leader)} ${ours}, ${name(lead.over)} ${theirs}; one seed gives no interval, so no winner is named`;
  }
  if (row.best === card.baseline) {
    return `${name(leader)}, the baseline, is best on ${what}: ahead of ${name(lead.over)} by ${by}, ${won(difference, row, leader, lead.over)}`;
  }
  const toBaseline = cellOf(row, leader)?.judgement === 'better' ? cellOf(row, leader)?.difference : null;
  if (toBaseline) {
    const beats = `${name(leader)} beats ${name(card.baseline)} on ${what} by ${describeSize(toBaseline, row.unit)}, ${won(toBaseline, row, leader, card.baseline)}`;
    if (row.best !== null)
      return lead.over === card.baseline ? beats : `${beats}; ahead of the runner-up, ${name(lead.over)}, by ${by}`;
    const level = row.leaders.slice(1);
    if (level.length === 0) return beats;
    // "No difference" beside an interval that excludes 0 would read as a contradiction.
    if (level.length === 1 && difference.probability <= ERROR)
      return `${beats}; its lead over ${name(lead.over)}, ${by}, may be chance among so many comparisons`;
    const rivals = formatList(level.map(name));
    const stands = isTie(lead, row)
      ? `it ties with ${rivals}`
      : `over ${difference.pairs} seeds there is no significant difference to ${rivals}`;
    return `${beats}; ${stands} (${level.length > 1 ? `nearest ${name(lead.over)}, ` : ''}apart by ${by})`;
  }
  if (row.best !== null)
    return `${name(leader)} is ahead of ${name(lead.over)} on ${what} by ${by}, ${won(difference, row, leader, lead.over)}`;
  if (row.leaders.length === 1) {
    return `No clear winner on ${what}: over the ${difference.pairs} seeds with a sample of both, ${name(leader)} ${ours}, ${name(lead.over)} ${theirs}`;
  }
  const seeds = `over ${difference.pairs} seeds`;
  if (row.cells.every((cell) => cell.mean === row.cells[0]?.mean))
    return `${row.label} is a tie: ${mean(leader)} under every variant`;
  if (row.cells.every((cell) => cell.rankedBy === row.cells[0]?.rankedBy))
    return `${row.label} is a tie: every variant has the same on the seeds that it ran`;
  if (difference.equal === difference.pairs && row.leaders.every((variant) => mean(variant) === mean(leader))) {
    // Those that did not do their job don't lead, but may have the same value.
    const equals = row.cells.filter(({ variant }) => mean(variant) === mean(leader));
    return `${row.label} is ${mean(leader)} under ${formatSome(equals.map(({ variant }) => name(variant)))}`;
  }
  const opening = isTie(lead, row) ? `${row.label} is a tie` : `No clear winner on ${what}`;
  if (row.leaders.length === row.cells.length) {
    const last = row.leaders.at(-1) ?? leader;
    return `${opening}: from ${mean(leader)} (${name(leader)}) to ${mean(last)} (${name(last)}), but no difference to the best is beyond chance ${seeds}`;
  }
  const between =
    difference.probability <= ERROR
      ? 'and their difference may be chance among so many comparisons'
      : `no significant difference between them ${seeds}`;
  // The tie is between the leaders only. The recommended variant may be one of the others.
  const beaten = row.cells.flatMap(({ variant, samples }) =>
    samples === card.seeds.length && card.fitness.fit.includes(variant) && !row.leaders.includes(variant)
      ? variant
      : [],
  );
  const behind = beaten.length === 0 ? '' : `; ${formatSome(beaten.map((each) => `${name(each)} has ${mean(each)}`))}`;
  // A variant with a worse mean than a beaten one does not lead: it is unbeaten only because its difference varies more.
  const order = rank(row.cells, row.better);
  const open = row.leaders
    .slice(1)
    .filter((each) => beaten.some((other) => order.indexOf(other) < order.indexOf(each)));
  const front = row.leaders.filter((each) => !open.includes(each));
  const leading =
    front.length === 1
      ? `${name(leader)} leads with ${mean(leader)}`
      : `${formatList(front.map(name))} lead, ${between} (${name(leader)} ${mean(leader)}, ${name(lead.over)} ${mean(lead.over)}, apart by ${by})`;
  const varying =
    open.length === 0
      ? ''
      : `; the difference to ${formatSome(open.map((each) => `${name(each)} (${mean(each)})`))} varies too much to be significant ${seeds}`;
  return `${opening}: ${leading}${varying}${behind}`;
}

/** Whether variants without a significant difference are shown to be close, by the interval to the runner-up and by all their means. */
function isTie({ difference }: NonNullable<ScorecardRow['lead']>, { unit, leaders, cells }: ScorecardRow): boolean {
  const { absolute, relative, baseMean } = difference;
  const share = unit === 'fraction';
  const { low, high } = share || relative === null ? absolute : relative;
  const margin = share ? SHARE_WITHIN : TIE_WITHIN * (relative === null ? Math.abs(baseMean) : 1);
  const means = cells.flatMap(({ variant, mean }) => (mean !== null && leaders.includes(variant) ? [mean] : []));
  const spread = Math.max(...means) - Math.min(...means);
  return (
    !cells.some(({ variant, atLeast }) => atLeast && leaders.includes(variant)) &&
    low !== null &&
    high !== null &&
    Math.max(-low, high) <= margin &&
    spread <= (share ? SHARE_WITHIN : TIE_WITHIN * Math.abs(baseMean))
  );
}

export function formatMean(cell: ScorecardCell | undefined, unit: Figure['unit']): string {
  return formatValue(cell?.mean ?? null, unit, cell?.atLeast);
}

/** A mean for a table, marked if only some seeds gave a sample. */
export function formatCell(cell: ScorecardCell | undefined, { unit }: ScorecardRow): string {
  const isPartial = cell !== undefined && cell.samples > 0 && cell.samples < cell.trials;
  return `${formatMean(cell, unit)}${isPartial ? ` (${cell.samples} of ${cell.trials} seeds)` : ''}`;
}

function alone(row: ScorecardRow, card: Scorecard): string {
  const [cell] = row.cells;
  if (cell === undefined || cell.mean === null) return `${row.label}: no sample`;
  const range =
    cell.samples > 1
      ? `, from ${formatValue(cell.least, row.unit)} to ${formatValue(cell.most, row.unit)} over ${cell.samples}${cell.samples < card.seeds.length ? ` of ${card.seeds.length}` : ''} seeds`
      : card.seeds.length > 1
        ? ` on one of ${card.seeds.length} seeds`
        : ' on one seed';
  const slos = card.slos.filter((slo) => slo.figure === row.figure);
  const within = slos.length > 0 && slos.every(metThroughout);
  return `${row.label} is ${formatMean(cell, row.unit)}${range}${within ? ', within its objective' : ''}`;
}

/** `4 of 4 seeds (12 ms against 20 ms)`: the means of the seeds compared, which may be fewer than the variants ran with. */
function won(difference: PairedDifference, { better, unit, cells }: ScorecardRow, head: string, base: string): string {
  const isBound = (name: string) => cells.some(({ variant, atLeast }) => variant === name && atLeast);
  const wins = better === 'lower' ? difference.lower : difference.higher;
  return `${wins} of ${difference.pairs} seeds (${formatValue(difference.headMean, unit, isBound(head))} against ${formatValue(difference.baseMean, unit, isBound(base))})`;
}

/** A variant's difference to the baseline, for a table: `−41 % [−45, −37]`. */
export function formatDifference(
  { difference, judgement, atLeast }: ScorecardCell,
  row: ScorecardRow,
  withInterval = true,
): string {
  if (atLeast) return 'did not finish';
  // A variant that stopped early has a judgement, but no difference that fits its mean.
  if (difference === null) return judgement === 'unsure' ? '' : judgement;
  const { relative, absolute } = difference;
  const estimate = relative ?? absolute;
  const print = (value: number): string => {
    // Round to hundredths of a per cent.
    if (relative)
      return formatNumber(
        Math.abs(value) < 0.01 ? Math.round(value * 10_000) / 100 : value * 100,
        digitsOfChange(value),
      );
    return row.unit === 'fraction' ? formatNumber(value * 100, 2) : formatValue(value, row.unit);
  };
  const unit = relative ? ' %' : row.unit === 'fraction' ? ' points' : '';
  const sign = estimate.value > 0 ? '+' : '';
  if (estimate.value === 0 && estimate.low === 0 && estimate.high === 0) return 'equal';
  const value = `${sign}${print(estimate.value)}${unit}`;
  // The baseline did not finish, so the true difference is larger.
  if (difference.atLeast) return `≤\u202f${value}`;
  if (!withInterval || estimate.low === null || estimate.high === null) return value;
  return `${value} [${print(estimate.low)}, ${print(estimate.high)}]`;
}
