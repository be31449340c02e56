import { groupBy } from '../../sim/collections.ts';
import { chanceWarning, hasUnequalObjective } from './evenness.ts';
import { metThroughout, sloKey } from './failures.ts';
import { formatList, formatPercent, formatSeeds, formatSome, formatValue, inSentence, shorten } from './format.ts';
import { movedTooLittle } from './rebalancing.ts';
import { cellOf, rank, type Scorecard, type ScorecardCell, type ScorecardRow } from './scorecard.ts';
import { asksForRank, standingOfBaseline } from './standings.ts';
import { describeIdentical, formatMean, SHARE_WITHIN, TIE_WITHIN } from './verdict.ts';

/** A claim that one variant is significantly better than another in a figure. */
export interface Claim {
  readonly figure: string;
  readonly better: string;
  readonly worse: string;
}

/** The conclusion of a comparison. */
export interface Answer {
  readonly sentence: string;
  /** The variants to use; none where there is no clear winner. */
  readonly best: readonly string[];
  /** Every difference that sentence and verdict claim. If all variants are equal, it is empty in at least 95 % of comparisons. */
  readonly claims: readonly Claim[];
}

/** Up to this many variants are named one by one. */
export const FEW = 3;

/** A winner whose worst seed is so many times worse than the loser's may be a gamble. */
const FAR_WORSE = 2;

/** The figure that the answer speaks of. */
export function answeringRow(card: Scorecard): ScorecardRow | undefined {
  return decisive(directedHeadlines(card), card);
}

function directedHeadlines({ rows }: Scorecard): readonly ScorecardRow[] {
  return rows.filter((row) => row.headline !== null && row.better !== 'neither');
}

/** The answer to the scenario's question, in one sentence. */
export function answerOf(card: Scorecard): Answer {
  const answer = answerBySeeds(card);
  return { ...answer, sentence: [...describeInterruption(card), answer.sentence].join('. ') };
}

/** A sentence if the comparison was interrupted. */
export function describeInterruption({ interrupted, seeds }: Scorecard): string[] {
  if (interrupted === null) return [];
  return [
    `Interrupted after ${interrupted.finished} of ${interrupted.planned} trials, so the means cover only ${formatSeeds(seeds)}`,
  ];
}

function answerBySeeds(card: Scorecard): Answer {
  const rows = directedHeadlines(card);
  const row = decisive(rows, card);
  if (row === undefined) return { sentence: 'No run gave a figure to compare', best: [], claims: [] };
  if (card.variants.length === 1) return { sentence: alone(rows, card), best: [], claims: [] };
  const [same] = card.alike;
  if (same?.length === card.variants.length) return { sentence: describeIdentical(same), best: [], claims: [] };
  if (card.seeds.length === 1)
    return { sentence: `One seed names no winner: ${range(row, card.variants)}`, best: [], claims: [] };
  const answer = asksForRank(card) ? rankOfBaseline(rows, row, card) : bestVariants(rows, row, card);
  return { ...answer, sentence: `${answer.sentence}${durationAdvice(card)}` };
}

/** The figure that separates the variants: the objective that most of them miss, or else the first in which any differ beyond chance. */
function decisive(rows: readonly ScorecardRow[], card: Scorecard): ScorecardRow | undefined {
  const { fitness } = card;
  const missedBy = ({ figure }: ScorecardRow) => fitness.unfit.filter(({ missed }) => missed.includes(figure)).length;
  // Too few seeds or too short a run for what is asked must not hand the decision to a cost, in which doing nothing wins.
  const isOpen = (row: ScorecardRow) => differInAsked(row.cells, row, card) || noneFinished(row, card);
  const most = Math.max(0, ...rows.map(missedBy));
  const separates = (row: ScorecardRow) => {
    const failing = failingMore(row, card);
    return row.apart.some(({ better }) => !failing.includes(better)) || isOpen(row);
  };
  return (
    rows.find(most > 0 ? (row) => missedBy(row) === most : separates) ??
    rows.find(({ cells }) => new Set(cells.map(({ mean }) => mean)).size > 1) ??
    rows[0]
  );
}

/** Whether this figure is asked for, and the means of these variants are too far apart for a tie. */
export function differInAsked(
  cells: readonly ScorecardCell[],
  { figure, unit }: ScorecardRow,
  card: Scorecard,
): boolean {
  const means = cells.flatMap(({ rankedBy }) => rankedBy ?? []);
  const least = Math.min(...means);
  const margin = unit === 'fraction' ? SHARE_WITHIN : least * TIE_WITHIN;
  return card.fitness.asked.includes(figure) && Math.max(...means) > least + margin;
}

/** Whether this figure is asked for, no variant has an exact value of it, and no trial did its job. */
export function noneFinished({ figure, cells }: ScorecardRow, { fitness }: Scorecard): boolean {
  return (
    fitness.asked.includes(figure) &&
    cells.some(({ atLeast }) => atLeast) &&
    cells.every(({ atLeast, mean }) => atLeast || mean === null) &&
    fitness.unfit.every(({ failedShare }) => failedShare === 1)
  );
}

/** Empty if every variant has already missed an objective. */
function durationAdvice(card: Scorecard): string {
  const mayHelp = card.fitness.unfit.some(({ missed }) => missed.length === 0);
  return mayHelp && card.rows.some((row) => noneFinished(row, card))
    ? '; none finished, so a longer duration may decide'
    : '';
}

/**
 * Latencies are those of successful operations, so a variant can lead in them by failing its slowest requests. These contenders fail
 * significantly more than another. None if the scenario asks for this latency, or says how many failures it accepts.
 */
function failingMore({ figure }: ScorecardRow, card: Scorecard): readonly string[] {
  const { asked, contenders } = card.fitness;
  const availability = unlimitedAvailability(card);
  if (availability?.headline == null || !/P\d+Ms$/.test(figure) || asked.includes(figure)) return [];
  const shareOf = (variant: string) => cellOf(availability, variant)?.rankedBy ?? 0;
  const beats = (one: string, other: string) =>
    availability.apart.some(({ better, worse }) => better === one && worse === other);
  // A ranking tests only differences to the baseline, so one of those must stand in for a test between two rivals.
  const isRanking = asksForRank(card);
  const isSure = (one: string, other: string) =>
    beats(one, other) || (isRanking && (beats(one, card.baseline) || beats(card.baseline, other)));
  return card.variants.filter((variant) =>
    contenders.some((rival) => shareOf(rival) - shareOf(variant) > SHARE_WITHIN && isSure(rival, variant)),
  );
}

function describeFailing(variants: readonly string[]): string {
  return variants.length === 0 ? '' : `; more requests fail under ${namesOf(variants, 'and')}`;
}

/** The row of availability, unless an objective says how much is enough. */
function unlimitedAvailability({ rows, slos }: Scorecard): ScorecardRow | undefined {
  const isAvailability = ({ figure }: { figure: string }) => figure === 'availability';
  return slos.some(isAvailability) ? undefined : rows.find(isAvailability);
}

/** A warning where a recommended variant answers fewer requests than another. */
function failureWarning(row: ScorecardRow, best: readonly string[], card: Scorecard): string {
  const availability = unlimitedAvailability(card);
  if (availability === undefined || availability === row) return '';
  const ours = cellOf(availability, ranked(availability, best).at(-1));
  const theirs = cellOf(availability, ranked(availability, card.variants)[0]);
  if (ours?.rankedBy == null || theirs?.rankedBy == null || theirs.rankedBy - ours.rankedBy <= SHARE_WITHIN) return '';
  const hidden = /P\d+Ms$/.test(row.figure) ? ', which latencies leave out' : '';
  return `; but ${shorten(ours.variant)} fails more requests${hidden}: availability ${formatMean(ours, availability.unit)} against ${formatMean(theirs, availability.unit)} for ${shorten(theirs.variant)}`;
}

/** A warning where one of these variants may be fast or cheap only because it stopped early. */
function movesWarning(variants: readonly string[], { rows }: Scorecard): string {
  const cells = rows.find(({ figure }) => figure === 'bytesMovedOverLeast')?.cells ?? [];
  const most = Math.max(...cells.map(({ mean }) => mean ?? 0));
  const short = cells.flatMap(({ variant, mean }) =>
    variants.includes(variant) && mean !== null && movedTooLittle(mean, most)
      ? `${shorten(variant)} moved only ${formatPercent(mean)}`
      : [],
  );
  return short.length === 0 ? '' : `; but ${formatSome(short)} of the bytes that the change of members needs`;
}

function bestVariants(rows: readonly ScorecardRow[], row: ScorecardRow, card: Scorecard): Answer {
  const { fit, unfit, contenders, isBeyondChance } = card.fitness;
  const failing = failingMore(row, card);
  const candidates = ranked(row, contenders).filter((variant) => !failing.includes(variant));
  const [leader] = candidates;
  const isBeaten = (variant: string) => row.apart.some(({ better, worse }) => better === leader && worse === variant);
  const isSplit = isBeyondChance && fit.length > 0 && unfit.length > 0;
  // A variant whose mean is nearer to a beaten one than to the leader is unbeaten only because its seeds scatter more.
  const beaten = candidates.find(isBeaten);
  const gap = (one?: string, other?: string) =>
    Math.abs((cellOf(row, one)?.rankedBy ?? 0) - (cellOf(row, other)?.rankedBy ?? 0));
  const best =
    beaten === undefined ? candidates : candidates.filter((variant) => gap(variant, leader) <= gap(variant, beaten));
  const bySplit = isSplit ? splitClaims(row, best, card) : [];
  const isWorse = (variant: string) => isBeaten(variant) || bySplit.some(({ worse }) => worse === variant);
  const unlucky = isSplit ? unfit.filter(({ variant }) => !isWorse(variant)) : [];
  const outdone = card.variants.filter((variant) => !best.includes(variant) && isWorse(variant));
  const against = opponent(row, outdone, card);
  const claims = [
    ...verdictClaims(rows, card),
    ...row.apart
      .filter(({ better, worse }) => better === leader && worse === against?.variant)
      .map((pair) => ({ figure: row.figure, ...pair })),
    ...bySplit,
  ];
  const known = new Map(claims.map((claim) => [JSON.stringify(claim), claim]));
  const hasWinner = best.length > 0 && (isSplit || outdone.length > 0);
  if (!hasWinner) return { sentence: undecided(row, card), best: [], claims: [...known.values()] };
  const reason =
    isSplit && best.length === fit.length
      ? `only ${best.length === 1 ? 'it' : 'they'} ${job(best.length, card)}; `
      : '';
  const open = candidates.filter((variant) => !best.includes(variant) && !isBeaten(variant));
  const passedOver = contenders.filter((variant) => failing.includes(variant) && !isBeaten(variant));
  const others = isSplit && fit.length <= FEW ? candidates.filter(isBeaten) : [];
  const alsoFit = others.length === 0 ? '' : `; ${namesOf(others, 'and')} also ${job(others.length, card)}`;
  const areSame = best.length > 1 && card.alike.some((group) => best.every((variant) => group.includes(variant)));
  const opening =
    fit.length === 0
      ? `No variant ${job(1, card)}; nearest ${best.length === 1 ? 'comes' : 'come'} ${namesOf(best, 'and')}: `
      : `Use ${namesOf(best, 'or')}${areSame ? ', the same event by event' : ''}: `;
  return {
    sentence: `${opening}${reason}${values(row, best)}${against === undefined ? '' : ` against ${formatMean(against, row.unit)} for ${shorten(against.variant)}`}${worstSeedWarning(row, best, against)}${failureWarning(row, best, card)}${chanceWarning(row.figure, best, against?.variant, card)}${movesWarning(best, card)}${alsoFit}${describeFailing(passedOver)}${open.length === 0 ? '' : `; no significant difference to ${namesOf(open, 'and')}`}${describeUnfit(unlucky)}`,
    best: fit.length === 0 ? [] : best,
    claims: [...known.values()],
  };
}

/** Variants that always fail make a split significant. One that fails only on some seeds may still equal the best, unless it is beaten. */
function splitClaims(row: ScorecardRow, best: readonly string[], { fitness, rows }: Scorecard): Claim[] {
  const isApart = ({ figure, better, worse }: Claim) =>
    rows.find((each) => each.figure === figure)?.apart.some((pair) => pair.better === better && pair.worse === worse);
  return fitness.unfit.flatMap(({ variant: worse, missed, failedShare }) =>
    (missed.length > 0 ? missed : [row.figure])
      .flatMap((figure) => best.map((better) => ({ figure, better, worse })))
      .filter((claim) => failedShare === 1 || isApart(claim)),
  );
}

/** The answer if the question is how the baseline ranks among the others. */
function rankOfBaseline(rows: readonly ScorecardRow[], row: ScorecardRow, card: Scorecard): Answer {
  const { baseline, fitness } = card;
  const failing = failingMore(row, card);
  const beatBaseline = ranked(row, fitness.fit).filter((variant) =>
    row.apart.some((pair) => pair.better === variant && pair.worse === baseline),
  );
  const best = recommendedInRanking(beatBaseline, failing, row, card);
  const passedOver = [baseline, ...beatBaseline].filter((variant) => failing.includes(variant));
  const instead = passedOver.length > 0 && best.length > 0 ? `, so use ${namesOf(best, 'or')}` : '';
  return {
    sentence: `${standingOfBaseline(card, [row])[0] ?? ''}${describeUnfitRunning(card)}${describeFailing(passedOver)}${instead}${failureWarning(row, best, card)}${movesWarning([baseline, ...best], card)}`,
    best,
    claims: rows.flatMap(({ figure, apart }) => apart.map((pair) => ({ figure, ...pair }))),
  };
}

/** The variants that beat the baseline. Without any, the baseline if it beats another, or its best rival if the baseline fails more requests. */
function recommendedInRanking(
  beatBaseline: readonly string[],
  failing: readonly string[],
  row: ScorecardRow,
  card: Scorecard,
): readonly string[] {
  const { baseline, fitness } = card;
  const isSound = (variant: string) => !failing.includes(variant);
  if (beatBaseline.some(isSound)) return beatBaseline.filter(isSound).slice(0, FEW);
  if (!isSound(baseline)) return ranked(row, fitness.fit).filter(isSound).slice(0, 1);
  const isAhead = fitness.fit.includes(baseline) && row.apart.some((pair) => pair.better === baseline);
  return isAhead ? [...closeRivals(row, card).slice(0, FEW - 1), baseline] : [];
}

/** Unbeaten variants with a better mean than the baseline, over an exact sample on every seed. They may be as good or better. */
function closeRivals(row: ScorecardRow, card: Scorecard): readonly string[] {
  const order = ranked(row, card.fitness.fit);
  const own = cellOf(row, card.baseline);
  const failing = failingMore(row, card);
  return order.slice(0, order.indexOf(card.baseline)).filter((variant) => {
    const cell = cellOf(row, variant);
    const isExact = cell?.samples === card.seeds.length && !cell.atLeast;
    const isComparable = isExact && !row.tooLittle.includes(variant) && !failing.includes(variant);
    return isComparable && cell.judgement === 'unsure' && cell.rankedBy !== own?.rankedBy;
  });
}

/** The variants that did not do their job, the baseline by name. The ranking names only those that stopped early. */
function describeUnfitRunning({ fitness, dropped, baseline, variants }: Scorecard): string {
  const own = fitness.unfit.filter(({ variant }) => variant === baseline);
  const others = fitness.unfit.filter(({ variant }) => variant !== baseline && !dropped.includes(variant));
  const howOf = ({ why, failedShare }: (typeof others)[number]) => `${why}${failedShare < 1 ? ' on some seeds' : ''}`;
  return [...groupBy(own, howOf), ...groupBy(others, howOf)]
    .map(([how, those]) => {
      const names = those.map(({ variant }) => variant);
      return `; ${names.length > FEW ? `${names.length} of all ${variants.length}` : namesOf(names, 'and')} ${how}`;
    })
    .join('');
}

/** The claims in the verdict's sentences: a variant beats all others, or at least the baseline. */
function verdictClaims(rows: readonly ScorecardRow[], { baseline }: Scorecard): Claim[] {
  return rows.flatMap(({ figure, apart, best, leaders }) =>
    apart
      .filter(({ better, worse }) => better === best || (better === leaders[0] && worse === baseline))
      .map((pair) => ({ figure, ...pair })),
  );
}

function undecided(row: ScorecardRow, card: Scorecard): string {
  const { unfit, fit } = card.fitness;
  return `No clear winner over ${card.seeds.length} seeds: ${range(row, card.variants)}${fit.length === 0 ? `; no variant ${job(1, card)}` : describeUnfit(unfit)}`;
}

function describeUnfit(unfit: Scorecard['fitness']['unfit']): string {
  const say = (those: typeof unfit, ending: string) =>
    those.length === 0 ? '' : `; ${formatSome(those.map(({ variant, why }) => `${shorten(variant)} ${why}`))}${ending}`;
  const always = unfit.filter(({ failedShare }) => failedShare === 1);
  const sometimes = unfit.filter(({ failedShare }) => failedShare < 1);
  return `${say(always, ' on every seed')}${say(sometimes, ', which may be chance')}`;
}

function alone(rows: readonly ScorecardRow[], card: Scorecard): string {
  const [name = ''] = card.variants;
  const figures = rows.flatMap((row) =>
    row.cells[0]?.mean == null ? [] : [`${inSentence(row.label)} ${formatMean(row.cells[0], row.unit)}`],
  );
  const isMissed = card.slos.some(({ failedSeeds }) => failedSeeds.length > 0);
  const isMet = card.slos.length > 0 && card.slos.every(metThroughout);
  // Without a sample on some seed an objective is neither.
  const objectives = isMissed ? ', and misses an objective' : isMet ? ', within every objective' : '';
  return `${shorten(name)}: ${formatList(figures.slice(0, FEW))}${objectives}`;
}

/** `meet both objectives`, or what else the others failed to do. */
function job(subjects: number, card: Scorecard): string {
  const { slos, fitness } = card;
  const objectives = new Set(slos.map(sloKey)).size;
  // A variant that met every objective but violated a check must not be said to miss an objective.
  if (!fitness.unfit.every(({ missed }) => missed.length > 0)) return 'did what was asked';
  const what =
    objectives === 1 ? 'the objective' : objectives === 2 ? 'both objectives' : `all ${objectives} objectives`;
  return `${subjects === 1 ? 'meets' : 'meet'} ${hasUnequalObjective(card) ? 'every objective that is compared' : what}`;
}

/** The variant that the best are compared with: the baseline, or else the next best. */
function opponent(row: ScorecardRow, others: readonly string[], { baseline }: Scorecard): ScorecardCell | undefined {
  const name = others.includes(baseline) ? baseline : ranked(row, others)[0];
  return row.cells.find(({ variant, mean }) => variant === name && mean !== null);
}

function values(row: ScorecardRow, variants: readonly string[]): string {
  const shown = ranked(row, variants)
    .flatMap((name) => cellOf(row, name) ?? [])
    .slice(0, FEW);
  const worst = shown.map((cell) => formatValue(worstOf(cell, row), row.unit, cell.atLeast));
  return `${inSentence(row.label)} ${formatList(shown.map((cell) => formatMean(cell, row.unit)))} (worst seed${shown.length === 1 ? '' : 's'} ${formatList(worst)})`;
}

/** A warning where a winner's worst seed is far worse than the loser's. */
function worstSeedWarning(row: ScorecardRow, best: readonly string[], against: ScorecardCell | undefined): string {
  const cell = cellOf(row, best[0]);
  const [ours, theirs] = [cell && worstOf(cell, row), against && worstOf(against, row)];
  if (against?.atLeast || ours == null || theirs == null || ours <= 0 || theirs <= 0) return '';
  const ratio = row.better === 'lower' ? ours / theirs : theirs / ours;
  return ratio < FAR_WORSE
    ? ''
    : `; but its worst seed is far worse, ${formatValue(ours, row.unit)} against ${formatValue(theirs, row.unit)}`;
}

function worstOf({ least, most }: ScorecardCell, { better }: ScorecardRow): number | null {
  return better === 'lower' ? most : least;
}

function range(row: ScorecardRow, variants: readonly string[]): string {
  const order = ranked(row, variants);
  const [first, last] = [cellOf(row, order[0]), cellOf(row, order.at(-1))];
  const what = inSentence(row.label);
  if (first === undefined || last === undefined) return `no sample of ${what}`;
  if (first.mean === last.mean) {
    const unsampled = variants.filter((variant) => !order.includes(variant));
    const under =
      unsampled.length === 0
        ? 'every variant'
        : `${namesOf(order, 'and')}; no sample under ${namesOf(unsampled, 'and')}`;
    return `${what} is ${formatMean(first, row.unit)} under ${under}`;
  }
  return `${what} from ${formatMean(first, row.unit)} (${shorten(first.variant)}) to ${formatMean(last, row.unit)} (${shorten(last.variant)})`;
}

function ranked({ cells, better }: ScorecardRow, variants: readonly string[]): readonly string[] {
  return rank(cells, better).filter((variant) => variants.includes(variant));
}

function namesOf(variants: readonly string[], word: 'and' | 'or'): string {
  const names = variants.map((name) => shorten(name));
  const shown = names.length > 2 * FEW ? [...names.slice(0, 2 * FEW - 1), `${names.length - 2 * FEW + 1} more`] : names;
  return formatList(shown, word);
}
