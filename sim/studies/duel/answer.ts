import { countWithNoun, formatValue, labelInSentence, NO_SAMPLE, shorten } from '../../../reports/answer/format.ts';
import { firstFittingHeadline, MAX_HEADLINE_LENGTH } from '../../../reports/answer/headline.ts';
import { line, markVariant } from '../../../reports/answer/lines.ts';
import { describeCaseConditions } from '../../../reports/answer/messages/duel.ts';
import type { KeyFigure, StudyReport } from '../../../reports/answer/study.ts';
import { formatEffectSize } from '../../../reports/compare/answer.ts';
import { failsMoreRequests } from '../../../reports/compare/statistics/margins.ts';
import type { PairedDifference } from '../../../reports/compare/statistics/paired.ts';
import { ALPHA } from '../../../reports/compare/statistics/significance.ts';
import { BLACK_INDEX, BLUE_INDEX } from '../../../reports/page/colours.ts';
import type { Objection } from '../../notices/duel.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import type { Figure } from '../../record/schema.ts';
import { duelChart } from './picture.ts';
import type { DuelJson, DuelScore, WorstCase } from './verdict.ts';

type Compared = DuelJson['figure'];

/** With these objections a loss is not confirmed, yet the algorithm may well be worse than its opponent. */
const INCONCLUSIVE_OBJECTIONS: readonly Objection[] = ['no-samples', 'unfinished', 'violated', 'fails-more'];

export function duelStudy(figures: DuelJson, command: string): StudyReport {
  const { figure, worst, base, cases, trials } = figures;
  const names = worst.map(({ subject }) => subject.variant);
  const rows = [
    { ...base, title: 'base case', verdict: '' },
    ...worst.map((each) => ({
      ...each,
      title: `worst for ${each.subject.variant}`,
      verdict: each.confirmed ? 'yes' : 'no',
    })),
  ].map((row, i) => ({ ...row, sides: i === 2 ? [row.opponent, row.subject] : [row.subject, row.opponent] }));
  const points = rows.flatMap(({ title, sides }) =>
    sides.flatMap(({ variant, values }) =>
      values.flatMap((value) => (value === null ? [] : { title, variant, value })),
    ),
  );
  const ranked = rankWorstCases(worst);
  const [asked, other] = isCustomAlgorithmUnbeaten(worst) ? [ranked[1], ranked[0]] : ranked;
  const colours = worst.map((each) => (each === asked ? BLUE_INDEX : BLACK_INDEX));
  return {
    subject: `Duel of two ${figures.family}s · ${countWithNoun(cases, 'case')}, ${countWithNoun(trials, 'trial')}`,
    question: `Where does ${asked.subject.variant} lose to ${asked.opponent.variant}, and the reverse?`,
    ...answerOf(figures),
    keyFigures: [asked, other].map((each) => keyFigureOf(each, figure)),
    table: {
      head: [figure.label, ...names, 'difference [95 %]', 'confirmed'],
      rows: rows.map(({ title, sides, difference, verdict }) => [
        title,
        ...sides.map((side) => formatMean(side, figure)),
        difference === null && sides.some(({ atLeast }) => atLeast)
          ? 'unknown'
          : formatDifference(difference, figure.unit),
        verdict,
      ]),
    },
    picture: {
      title: `${figure.label}, seed by seed`,
      caption: `Each mark is one run on a seed that the search did not use; ${figure.better} is better.`,
      spec: (widthPx) => duelChart(points, names, colours, figure, widthPx),
    },
    notices: noticesOf(figures),
    more: [...ranked.map(describeCase), ...describeMethod(figures)],
    steps: nextSteps(figures),
    command,
  };
}

/** Orders the two worst cases: a confirmed loss first, then the user's own algorithm, then the larger loss. */
function rankWorstCases([one, other]: DuelJson['worst']): DuelJson['worst'] {
  const size = ({ difference }: WorstCase) => Math.abs(difference?.relative?.value ?? 0);
  const lead =
    Number(other.confirmed) - Number(one.confirmed) ||
    Number(other.isCustom) - Number(one.isCustom) ||
    (one.confirmed ? size(other) - size(one) : 0);
  return lead > 0 ? [other, one] : [one, other];
}

/**
 * True if no loss of the user's own algorithm was confirmed. The headline says so, even if its shipped opponent lost.
 */
function isCustomAlgorithmUnbeaten(worst: DuelJson['worst']): boolean {
  const [first, second] = rankWorstCases(worst);
  return !first.isCustom && second.isCustom && !second.confirmed;
}

function answerOf({ worst, figure, cases, violation }: DuelJson): Pick<StudyReport, 'headline' | 'lines'> {
  const [first, second] = rankWorstCases(worst);
  const label = shorten(labelInSentence(figure.label), 40);
  const formatBothMeans = ({ subject, opponent }: WorstCase) =>
    `${formatMean(subject, figure)} against ${formatMean(opponent, figure)}`;
  const loses = (each: WorstCase) =>
    `${markVariant(each.subject.variant)} ` +
    `loses ${describeCaseConditions(each.ingredients)}: ${label} ${formatBothMeans(each)}`;
  if (violation !== null)
    return {
      headline: `A check was violated under ${shorten(violation.variant)}`,
      lines: [
        ...violation.checks.map((id, i) => line('alarm', `the check ${id} demands: ${violation.statements[i]}`)),
        ...(first.confirmed ? [line('result', loses(first))] : []),
      ],
    };
  if (!first.confirmed)
    return {
      headline: `No difference in ${label} was confirmed in a search of ${cases} cases`,
      lines: [
        line(
          'result',
          `neither ${markVariant(first.subject.variant)} ` +
            `nor ${markVariant(second.subject.variant)} lost its worst case on fresh seeds`,
        ),
      ],
    };
  if (isCustomAlgorithmUnbeaten(worst)) {
    const [own, other] = [second, first].map(({ subject }) => shorten(subject.variant, 24));
    return {
      headline: `In ${cases} cases, no loss of ${own} to ${other} was confirmed`,
      lines: [line('result', loses(first))],
    };
  }
  const reverse = second.confirmed
    ? line('result', `in turn, ${loses(second)}`)
    : line('result', `no case was confirmed in which ${markVariant(second.subject.variant)} loses`);
  const { text: headline } = line('result', loses(first));
  if (headline.length <= MAX_HEADLINE_LENGTH) return { headline, lines: [reverse] };
  const [loser, winner] = [first.subject, first.opponent].map(({ variant }) => shorten(variant, 30));
  return {
    headline: firstFittingHeadline(
      `At its worst, ${loser} loses to ${winner}: ${label} ${formatBothMeans(first)}`,
      `At its worst, ${loser} loses: ${label} ${formatBothMeans(first)}`,
      `At its worst, ${loser} loses: ${formatBothMeans(first)}`,
    ),
    lines: [
      line('where', `${markVariant(first.subject.variant)} loses ${describeCaseConditions(first.ingredients)}`),
      reverse,
    ],
  };
}

function formatMean({ mean, atLeast }: DuelScore, { unit }: Compared): string {
  return formatValue(mean, unit, atLeast);
}

function keyFigureOf({ subject, opponent, ingredients, confirmed }: WorstCase, figure: Compared): KeyFigure {
  const label = `${shorten(subject.variant)} at its worst`;
  if (!confirmed) return { label, value: 'no loss', note: 'was confirmed on fresh seeds' };
  const note = `against ${formatMean(opponent, figure)}, ${describeCaseConditions(ingredients)}`;
  return { label, value: formatMean(subject, figure), note };
}

function formatDifference(difference: PairedDifference | null, unit: Figure['unit']): string {
  if (difference === null) return NO_SAMPLE;
  if (difference.probability > ALPHA) return 'not significant';
  return `${formatEffectSize(difference, unit)} ${difference.absolute.value > 0 ? 'higher' : 'lower'}`;
}

function describeCase({ subject, opponent, ingredients, drawn }: WorstCase): string {
  const shrunk = drawn > ingredients.length ? ` (shrunk from ${drawn} ingredients)` : '';
  const answered = [subject, opponent].map(({ availability }) => formatValue(availability, 'fraction'));
  const availability = failsMoreRequests(subject.availability, opponent.availability)
    ? 'It also fails more: its'
    : 'Its';
  return (
    `${subject.variant} did worst ${describeCaseConditions(ingredients)}${shrunk}. ` +
    `${availability} availability is ${answered.join(' against ')}`
  );
}

function nextSteps({ worst, violation }: DuelJson): NonNullable<StudyReport['steps']> {
  const losses = rankWorstCases(worst).filter(({ confirmed }) => confirmed);
  return [
    ...(violation === null ? [] : [{ title: 'To replay the violation', lines: [violation.command] }]),
    ...(losses.length === 0 ? [] : [{ title: 'To see why', lines: losses.map(({ command }) => command) }]),
  ];
}

function describeMethod({ base: { nodes, rate, seconds, subject } }: DuelJson): string[] {
  return [
    `Each case adds conditions to the base case: ${nodes} healthy data nodes and ${rate} evenly spread gets/s for ` +
      `${seconds} s`,
    `Figures are means over ${subject.values.length} seeds that the search did not use. A difference is that of the ` +
      `algorithm that the row names, or of ${subject.variant} in the base case`,
  ];
}

function noticesOf({ worst }: DuelJson): Notice[] {
  return worst.flatMap(({ subject, opponent, ingredients, objection }) => {
    if (objection === null) return [];
    const facts = { subject: subject.variant, opponent: opponent.variant, ingredients, objection };
    return notice('duel-unconfirmed', INCONCLUSIVE_OBJECTIONS.includes(objection) ? 'decisive' : 'detail', facts);
  });
}
