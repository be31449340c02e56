import {
  hasTrialRun,
  isLatency,
  type RemedySearch,
  type RunRecord,
  type TriedChange,
} from '../../../sim/record/schema.ts';
import { capitalised, countWithNoun, formatList, labelInSentence, shorten } from '../../answer/format.ts';
import type { StudyChart } from '../../answer/study.ts';
import { curvePairSpec, isEmptyPair } from '../../charts/curve-pair.ts';
import { curveOf, plottedMetricLabel } from '../../charts/data/curves.ts';
import { seriesAxis } from '../../charts/data/time-axis.ts';
import { variantColour } from '../../charts/parts/layers.ts';
import { describeRejection, describeRemedyCost, formatChangeValue } from '../../compare/answer.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';
import { staticChartFigure } from '../study.ts';
import { type RemedyCurve, remedyCurvesOf } from './replay-curves.ts';
import {
  labelledCell,
  numericColumnHeadings,
  rowHeading,
  scrollingTable,
  tableCell,
  tableRow,
  textColumnHeadings,
} from './table.ts';

/**
 * The remedies section: a chart of each missed figure with and without the remedy, and a table of the changes tried.
 */
export async function remediesSection(parts: ReportContent): Promise<Html | null> {
  const search = parts.comparison.remedies;
  const record = parts.records.find(({ variant, seed }) => variant.name === search?.variant && seed === search.seed);
  if (search === undefined || record === undefined) return null;
  const under = parts.scorecard.variants.length > 1 ? ` under ${shorten(search.variant)}` : '';
  const trial = `${under} on seed ${search.seed}`;
  const pictures = remedyCurvesOf(parts)
    .flatMap((curve) => remedyPicture(curve, record, trial, parts) ?? [])
    .map(staticChartFigure);
  const played = search.tried.filter(hasTrialRun).length;
  return html`${await Promise.all(pictures)}<h3>Which changes were tried?</h3>
<p>The search played ${countWithNoun(played, 'change')}${trial}, within a budget of ${search.budget}.
A change that met the objectives there was played again on fresh seeds, with all checks.</p>
${triedTable(search, record)}`;
}

function remedyPicture(
  { subject, values, cause }: RemedyCurve,
  record: RunRecord,
  trial: string,
  parts: ReportContent,
): StudyChart | undefined {
  const { figure } = subject;
  const real = curveOf(record, subject);
  const limitMs = record.scenario.slo.find((each) => each.figure === figure && isLatency(figure))?.max ?? null;
  const pair = {
    ...subject,
    real: { name: 'as it ran', colour: variantColour(parts.colourOf(record.variant.name)), values: real },
    changed: { name: 'with the remedy', values },
    withoutCause: cause?.curve,
    bucketMs: record.buckets.widthMs,
    time: seriesAxis(record),
    limitMs,
  };
  if (isEmptyPair(pair)) return undefined;
  const limit = limitMs === null ? '' : ' The dashed line is the objective.';
  return {
    title: `What does the remedy do for ${labelInSentence(record.figures[figure]?.label ?? figure)}?`,
    caption: `${capitalised(plottedMetricLabel(subject))}${trial}.${limit}`,
    spec: (widthPx) => curvePairSpec(pair, widthPx),
  };
}

function triedTable(search: RemedySearch, { figures: terms }: RunRecord): Html {
  const columns = search.tried.find(({ figures }) => figures.length > 0)?.figures ?? [];
  const labels = columns.map(({ figure }) => terms[figure]?.label ?? figure);
  const cells = (figures: TriedChange['figures'], side: 'before' | 'after') =>
    labels.map((label, i) => labelledCell(label, figures[i] ? formatChangeValue(figures[i], side, terms) : ''));
  const verdictOn = ({ rejection, options }: TriedChange) => {
    const remedy = search.found.find((each) => each.options === options);
    if (remedy !== undefined) {
      const held = `${remedy.isNarrow ? 'holds narrowly' : 'holds'} on ${remedy.seeds.length} seeds`;
      return html`<strong>${held}</strong>; price: ${describeRemedyCost(remedy, terms)}`;
    }
    const isInTable =
      rejection?.kind === 'misses' &&
      rejection.seed === search.seed &&
      columns.some(({ figure }) => figure === rejection.figure);
    return rejection === null || isInTable ? 'missed' : shorten(describeRejection(rejection, terms), 200);
  };
  const rows = search.tried.map((change) =>
    tableRow(
      rowHeading(html`${capitalised(formatList(change.changes))}<code>${change.options}</code>`, 'text'),
      cells(change.figures, 'after'),
      tableCell(verdictOn(change), 'text'),
    ),
  );
  return scrollingTable(
    'Changes that were tried',
    [textColumnHeadings('Change'), numericColumnHeadings(...labels), textColumnHeadings('Verdict')],
    [tableRow(rowHeading('As it ran', 'text'), cells(columns, 'before'), tableCell('', 'text')), rows],
    'tiles replays',
  );
}
