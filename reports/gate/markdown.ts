import { bold, escaped, list, paragraphs, reportLine, table } from '../export/markdown.ts';
import type { GateResult } from './result.ts';
import { describeTrait, summariseTraits } from './trait-words.ts';
import { describeDivergence, describeRace, describeViolation, headline, type Row, rowsOf } from './words.ts';

const HEAD = ['', 'where', 'figure', 'baseline', 'now', 'change', 'how sure', 'allowed'];

/** The result as Markdown, for a pull request or a job's summary. */
export function markdown(result: GateResult): string {
  const { judged, unjudged } = rowsOf(result);
  const traits = summariseTraits(result);
  return paragraphs([
    `## ${escaped(headline(result))}`,
    list(result.violated.map(describeViolation)),
    table(HEAD, judged.map(cellsOf)),
    list(unjudged),
    list(describeRace(result)),
    list([...traits.shown.map((row) => `${row.judgement}: ${describeTrait(row)}`), ...traits.sentences]),
    // Indented rows are code, whatever they hold.
    ...result.divergences
      .map(describeDivergence)
      .flatMap(({ heading, rows }) => [escaped(heading), rows.join('\n').replace(/^/gm, '    ')]),
    list(result.notes),
    list(result.reports.map(reportLine)),
  ]);
}

function cellsOf({ judgement, where, figure, before, now, change, sure, allowed, note }: Row) {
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
