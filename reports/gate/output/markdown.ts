import {
  bold,
  escapeMarkdown,
  joinParagraphs,
  markdownList,
  markdownTable,
  reportPathLine,
} from '../../export/markdown.ts';
import type { GateReport } from '../result.ts';
import {
  describeDivergence,
  describeGrownCount,
  describeUndecided,
  describeViolation,
  describeWallClock,
  type FigureTableRow,
  gateHeadline,
  summariseFigures,
} from '../words.ts';
import { describeTrait, summariseTraits } from './trait-words.ts';

const HEAD = ['', 'where', 'figure', 'baseline', 'now', 'change', 'how sure', 'allowed'];

/** The result as Markdown, for a pull request or a job's summary. Its headline counts what has no row. */
export function gateMarkdown(result: GateReport): string {
  const { accepted, judged, unjudged } = summariseFigures(result);
  const traits = summariseTraits(result);
  return joinParagraphs([
    `## ${escapeMarkdown(gateHeadline(result))}`,
    markdownList([describeUndecided(result) ?? [], (result.changed ?? []).map((file) => `changed: ${file}`)].flat()),
    markdownList(accepted.map((sentence) => `accepted: ${sentence}`)),
    markdownList(result.violated.map(describeViolation)),
    markdownTable(HEAD, judged.map(markdownCells)),
    markdownList((result.grownWork ?? []).map(describeGrownCount)),
    markdownList(unjudged),
    markdownList(describeWallClock(result)),
    markdownList([
      ...traits.shown.map((row) => `${row.judgement}: ${describeTrait(row)}`),
      ...traits.sentences,
      ...traits.advice,
    ]),
    // Markdown shows indented rows as code, so they need no escaping.
    ...result.divergences
      .map(describeDivergence)
      .flatMap(({ heading, rows }) => [escapeMarkdown(heading), rows.join('\n').replace(/^/gm, '    ')]),
    markdownList(result.notes),
    markdownList(result.reports.map(reportPathLine)),
  ]);
}

function markdownCells({ judgement, where, figure, before, now, change, sure, allowed, note }: FigureTableRow) {
  return [
    judgement === 'regressed' ? bold(judgement) : judgement,
    where,
    figure,
    before,
    now,
    change,
    sure,
    [allowed, note].filter((part) => part !== '').join('; '),
  ];
}
