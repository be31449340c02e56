import type { RealProcessComparison } from '../../../sim/record/schema.ts';
import { liveSummary, type SimVersusLiveRow } from '../../compare/answer.ts';
import { type Html, html } from '../html.ts';
import { numericColumnHeadings, rowHeading, scrollingTable, tableCell, tableRow, textColumnHeadings } from './table.ts';

/** The section that compares the simulated figures with those of the same trials on real processes. */
export function realProcessComparisonSection(live: RealProcessComparison | undefined): Html | null {
  if (live === undefined) return null;
  const { answer, lines, tables, notes } = liveSummary(live);
  const comparisons = tables.map(({ variant, rows }) => {
    const head = [textColumnHeadings(variant), numericColumnHeadings('Simulated', 'Live', 'Error')];
    return scrollingTable(`${variant}, simulated and live`, head, rows.map(liveRow), 'worlds');
  });
  return html`<h2>How far is the simulation from real processes?</h2>
<p><b>${answer}.</b></p>
${lines.map((line) => html`<p>${line}.</p>`)}
<p class="look">${notes.join('. ')}. Everything else on this page is simulated.</p>
${comparisons}
<dl class="replay"><dt>The run</dt><dd><pre>${live.command}</pre></dd></dl>`;
}

function liveRow({ label, simulated, live, error, interval, isWithin, verdict }: SimVersusLiveRow): Html {
  const colour = isWithin === null ? 'muted' : isWithin ? 'good' : 'bad';
  return tableRow(
    rowHeading(label, 'text'),
    tableCell(simulated),
    tableCell(live),
    tableCell(html`${error} <span class="muted small">${interval}</span><div class="small ${colour}">${verdict}</div>`),
  );
}
