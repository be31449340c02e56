import { colourClass } from '../../../../reports/page/colours.ts';
import { answerLinesHtml } from '../../../../reports/page/first-screen/lines.ts';
import { type Html, html } from '../../../../reports/page/html.ts';
import type { RunRecord } from '../../../record/schema.ts';
import type { summarizeRuns } from '../model/outcome.ts';
import type { PlaygroundTrialState } from '../model/simulator.ts';
import { STALLED_AFTER_MS } from './trial-worker.ts';

export function trialStatusLine(side: string, state: PlaygroundTrialState, colour: number): Html {
  return html`<li class="${state.kind} ${colourClass(colour)}"><b>${side}</b> ${describeState(state)}</li>`;
}

function describeState(state: PlaygroundTrialState): Html | string {
  switch (state.kind) {
    case 'running': {
      const value = state.share !== undefined && html`value="${state.share}"`;
      return html`<progress aria-label="Progress" ${value}></progress> ${state.activity}`;
    }
    case 'stalled':
      return `may hang in ${state.plugin}: no progress for ${STALLED_AFTER_MS / 1_000} s. Stop or any edit ends it`;
    case 'done':
      return 'done';
    case 'failed':
      return `failed: ${state.why}`;
    case 'stopped':
      return 'stopped';
  }
}

export function fingerprintLine({ variant, seed, fingerprint }: RunRecord): Html {
  return html`<li><b>${variant.name}</b> seed ${seed}, fingerprint <code>${fingerprint}</code></li>`;
}

/** The table of figures for the finished runs, with their answer and warnings below it. */
export function figuresTable(
  records: readonly RunRecord[],
  { headline, lines, warnings, rows }: ReturnType<typeof summarizeRuns>,
  colourOf: (side: string) => number,
): Html {
  const items = warnings.map((warning) => html`<li>${warning}.</li>`);
  const body = rows.map(
    ({ label, cells }) => html`<tr><th>${label}</th>${cells.map((cell) => html`<td>${cell}</td>`)}</tr>`,
  );
  const heads = records.map(({ variant: { name } }) => html`<th class="${colourClass(colourOf(name))}">${name}</th>`);
  return html`<table><thead><tr><th>Seed ${records[0]?.seed}</th>${heads}</tr></thead><tbody>${body}</tbody></table>
<div><p><b>${headline}</b></p>${answerLinesHtml(lines)}</div>
${items.length > 0 && html`<div class="warnings"><ul>${items}</ul></div>`}`;
}
