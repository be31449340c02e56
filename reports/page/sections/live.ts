import type { LiveComparison } from '../../../sim/record/schema.ts';
import { type LiveRow, liveSummary } from '../../compare/topics/live.ts';
import { type Html, html } from '../html.ts';

/** The section that compares the simulated figures with those of the same trials on real processes. */
export function liveSection(live: LiveComparison | undefined): Html | null {
  if (live === undefined) return null;
  const { answer, order, tables, notes } = liveSummary(live);
  return html`<h2>How far is the simulation from real processes?</h2>
<p><b>${answer}.</b>${order === null ? null : ` ${order}.`}</p>
<p class="look">${notes.join('. ')}. Everything else on this page is simulated.</p>
${tables.map(
  ({
    variant,
    rows,
  }) => html`<div class="scroll" tabindex="0" role="region" aria-label="${variant}, simulated and live"><table class="worlds">
<thead><tr><th class="text">${variant}</th><th>Simulated</th><th>Live</th><th>Error</th></tr></thead>
<tbody>${rows.map(liveRow)}</tbody></table></div>`,
)}
<dl class="replay"><dt>The run</dt><dd><pre>${live.command}</pre></dd></dl>`;
}

function liveRow({ label, simulated, live, error, interval, isWithin, verdict }: LiveRow): Html {
  const colour = isWithin === null ? 'muted' : isWithin ? 'good' : 'bad';
  return html`<tr><th class="text" scope="row">${label}</th><td>${simulated}</td><td>${live}</td><td>${error} <span class="muted small">${interval}</span><div class="small ${colour}">${verdict}</div></td></tr>`;
}
