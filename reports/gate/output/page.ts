import { meanOf } from '../../../sim/base/collections.ts';
import {
  capitalised,
  countWithNoun,
  formatList,
  formatValue,
  labelInSentence,
  shorten,
  withNoBreakUnits,
} from '../../answer/format.ts';
import { firstFittingHeadline } from '../../answer/headline.ts';
import type { StudyReport } from '../../answer/study.ts';
import { staticPageWithHeader } from '../../page/document/style.ts';
import { axisEndLabels, dotAxis, dotPlot } from '../../page/first-screen/dots.ts';
import { sentenceHtml } from '../../page/first-screen/lines.ts';
import { type Html, html } from '../../page/html.ts';
import { summaryJsonScript } from '../../page/index-page.ts';
import { studyTable } from '../../page/study-table.ts';
import { gradedStarts } from '../../traits/grade.ts';
import { type MatrixRow, traitMatrix } from '../../traits/matrix.ts';
import { flawList, traitsDocument } from '../../traits/page.ts';
import type { Measurement } from '../measurement.ts';
import { type GateReport, isCount, isOfOlderModel, type JudgedFigure } from '../result.ts';
import {
  describeDivergence,
  describeFigure,
  describeGrownCount,
  describeUndecided,
  describeViolation,
  type FigureTableRow,
  tableRowsOf,
} from '../words.ts';
import { findWorstTrial, worstFirst } from '../worst-first.ts';
import { type Runs, runMapsOfWorstTrial } from './run-maps.ts';
import {
  adviceOnTraits,
  describeTrait,
  firstOfEachGroup,
  formatValues,
  traitsWithJudgement,
  weighChanges,
} from './trait-words.ts';

/** A scenario's measurements in the baseline and in this run. */
interface Sides {
  readonly baseline: Measurement | undefined;
  readonly now: Measurement;
  readonly runs: Runs;
}

/** The other pages, as links from a scenario's page. */
interface Links {
  readonly report: string;
  readonly index: string | undefined;
  /** Undefined if no trait has regressed. */
  readonly traits: string | undefined;
}

const MAX_DOT_PLOTS = 4;

/**
 * The page of a scenario that fails the gate. It compares each variant with its own baseline, while the linked report
 * compares the variants with each other.
 */
export async function failurePage(result: GateReport, sides: Sides, links: Links): Promise<string> {
  const { scenario } = sides.now;
  const isOwn = (row: { readonly scenario: string }) => row.scenario === scenario;
  const figures = result.figures.filter(isOwn);
  const regressed = figures.filter(({ judgement }) => judgement === 'regressed');
  const { judged, unjudged } = tableRowsOf({ figures });
  const [first = '', ...others] = [
    ...result.violated.filter(isOwn).map(describeViolation),
    ...judged.slice(0, Math.min(1, regressed.length)).map((row) => describeRegression(row, regressed.length - 1)),
    ...unjudged,
    ...(regressed.length > 0 ? [] : describeOpen({ ...result, figures })),
  ];
  const causes = [
    ...(result.changed ?? []).map((file) => html`<p><code>${file}</code> has changed.</p>`),
    ...(links.traits ? [html`<p><a href="${links.traits}">${regressedTraits(result)}</a> too.</p>`] : []),
    ...(result.grownWork ?? []).filter(isOwn).map((row) => html`<p>${describeGrownCount(row)}</p>`),
    ...regressed.filter((row) => isCount(row) && row.note !== '').map((row) => html`<p>${describeFigure(row)}</p>`),
    ...result.divergences
      .filter(isOwn)
      .map(describeDivergence)
      .map(({ heading, rows }) => html`<p>${heading}</p><pre class="study">${rows.join('\n')}</pre>`),
    ...result.notes.map((text) => html`<p>${text}</p>`),
  ];
  const checks = new Set(result.violated.filter(isOwn).map(({ id }) => id)).size;
  const headline = firstFittingHeadline(first, ...shorterHeadlines(checks, judged.slice(0, regressed.length)));
  // Steps are counted on one seed, outside the records.
  const drawn = worstFirst(regressed).filter(({ variant, figure }) => sides.now.variants[variant]?.figures[figure]);
  const seeds = drawn.slice(0, MAX_DOT_PLOTS).map((row) => beforeAndNowDotPlot(row, sides));
  const worst = findWorstTrial(result, sides.baseline, sides.now);
  const title = `${scenario} fails the gate against ${result.against}`;
  const body = html`<p class="answer">${withNoBreakUnits(headline)}</p>
${[first, ...others].filter((text) => text !== headline).map((text) => html`<p class="lede">${text}</p>`)}
${seeds.length > 0 && html`<div class="seeds">${seeds}</div><p class="key">A dot is a seed, a stroke their mean.</p>`}
${worst && (await runMapsOfWorstTrial(worst, sides.runs))}
<section>${judged.length > 0 && studyTable(changesTable(judged))}</section>
<h2>Find the cause</h2>${causes}
<p>The <a href="${links.report}">report of this run</a> shows its nodes and requests. It compares only the variants that
were played, and none with the baseline.</p>${indexEntry(result, scenario, headline)}`;
  return staticPageWithHeader(title, body, links.index);
}

/** The page of the algorithms whose traits regressed, each beside its earlier version. */
export function traitsPage(
  result: Pick<GateReport, 'against' | 'traits'>,
  pairs: readonly { algorithm: string; before: MatrixRow['traits']; now: MatrixRow['traits'] }[],
  index: string | undefined,
): Promise<string> {
  const lost = traitsWithJudgement(result, 'regressed');
  const sections = pairs.map(({ algorithm, before, now }) => {
    const own = lost.filter((row) => row.algorithm === algorithm);
    const flaws = [...new Set([...firstOfEachGroup(own), ...own])].flatMap((row) => {
      const trait = now.find(({ name }) => name === row.trait);
      const start = trait && gradedStarts(trait).find(({ name }) => name === row.start);
      return trait && start ? { trait, start, comparison: `The change: ${formatValues(row)}` } : [];
    });
    // Both rows are graded by one rule, or giving up a group of traits would look like an improvement.
    const attempted = [...before, ...now].filter(({ isAttempted }) => isAttempted);
    const graded = [...attempted.map(({ name }) => name), ...own.map(({ trait }) => trait)];
    const alike = (traits: typeof now) => traits.map((each) => ({ ...each, isAttempted: graded.includes(each.name) }));
    const rows = [
      { name: `${algorithm} now`, isOwn: true, traits: alike(now) },
      { name: 'before', isOwn: false, traits: alike(before) },
    ];
    return [flawList(`The worst changes of ${algorithm}`, flaws), traitMatrix('All traits', rows, own[0]?.trait)];
  });
  const all = regressedTraits(result);
  const headline = firstFittingHeadline(`${all}${lost.length > 1 ? ', most of all' : ':'} "${lost[0]?.trait}"`, all);
  const advice = [...weighChanges(result), ...adviceOnTraits(result, (code) => `\`${code}\``)].map(capitalised);
  const body = html`<p class="answer">${headline}</p>
<p class="lede">${sentenceHtml(advice.join('. '))}</p>${sections.flat()}
<section><h2>What regressed</h2>
<ul>${lost.map((row) => html`<li>${withNoBreakUnits(describeTrait(row))}</li>`)}</ul></section>
${indexEntry(result, `Traits of ${formatList(pairs.map(({ algorithm }) => algorithm))}`, headline)}`;
  return traitsDocument(`Traits fail the gate against ${result.against}`, body, index);
}

function regressedTraits(result: Pick<GateReport, 'traits'>): string {
  return `${countWithNoun(traitsWithJudgement(result, 'regressed').length, 'trait')} regressed`;
}

function indexEntry({ against }: Pick<GateReport, 'against'>, name: string, verdict: string): Html {
  const question = `Is anything worse than in ${against}?`;
  return summaryJsonScript({
    scenario: name,
    question,
    verdict: verdict.replace(/\.$/, ''),
    isFailedGate: true,
  });
}

/** Says what keeps a scenario from passing, where no figure has regressed and none lacks a value. */
function describeOpen(result: GateReport): string[] {
  const older = result.figures.some(isOfOlderModel) && 'The gate cannot judge a baseline of an older model';
  return [describeUndecided(result), older].flatMap((text) => (text ? capitalised(text) : []));
}

function shorterHeadlines(violatedChecks: number, regressions: readonly FigureTableRow[]): string[] {
  if (violatedChecks > 0) return [`The store violated ${countWithNoun(violatedChecks, 'check')}`];
  const [row] = regressions;
  if (row === undefined) return ['The gate cannot judge this scenario'];
  const more = regressions.length > 1 ? ` (1 of ${regressions.length} regressions)` : '';
  const what = `${row.variant} regressed in ${labelInSentence(row.figure)}`;
  const all = `${countWithNoun(regressions.length, 'figure')} regressed`;
  return [`${what}: from ${row.before} to ${row.now}${more}`, what + more, all];
}

function beforeAndNowDotPlot({ variant, figure, label, unit }: JudgedFigure, sides: Sides): Html {
  const [before, now] = [sides.baseline, sides.now].map((side) => side?.variants[variant]?.figures[figure]);
  const axis = dotAxis(
    [before, now].flatMap((side) => side?.values ?? []),
    unit ?? 'count',
  );
  const format = (value: number | null, atLeast = false) => formatValue(value, unit ?? 'count', atLeast);
  const rows = Object.entries({ before, now }).map(([name, side]) => {
    const values = side?.values ?? [];
    const atLeast = Boolean(side?.cutShort?.length);
    return html`<tr><th scope="row">${name}</th>
<td class="dots">${dotPlot(values, axis, (value) => format(value, atLeast))}</td>
<td class="value">${format(meanOf(values), atLeast)}</td></tr>`;
  });
  return html`<table class="ranking sides"><caption>${label}
<small>${shorten(variant)}${axis.isLog && ', log scale'}</small></caption>
<tbody>${rows}</tbody><tfoot><tr><td></td><td>${axisEndLabels(axis, format)}</td></tr></tfoot></table>`;
}

function describeRegression(
  { variant, figure, before, now, change, allowed, note }: FigureTableRow,
  others: number,
): string {
  const why = change === '' ? note : `${change}; allowed: ${allowed}`;
  const more = others === 0 ? '' : ` The table has ${countWithNoun(others, 'more regression')}.`;
  return `${variant} regressed in ${labelInSentence(figure)}: from ${before} to ${now}, ${why}.${more}`;
}

function changesTable(rows: readonly FigureTableRow[]): StudyReport['table'] {
  return {
    head: ['variant and figure', 'result', 'before', 'after', 'change [95 %]', 'allowed'],
    rows: rows.map(({ variant, figure, judgement, before, now, change, allowed }) => [
      `${variant}: ${figure}`,
      judgement,
      before,
      now,
      change,
      allowed,
    ]),
  };
}
