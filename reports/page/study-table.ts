import type { StudyReport } from '../answer/study.ts';
import { type Html, html } from './html.ts';

/** A study's table. On a phone each row becomes a list of labelled cells, so that no figure is cut off. */
export function studyTable({ head, rows }: StudyReport['table']): Html {
  if (rows.length === 0) return html``;
  const cell = (text: string, i: number) =>
    i === 0 ? html`<th>${text}</th>` : html`<td data-label="${head[i]}">${text}</td>`;
  return html`<div class="scroll" tabindex="0"><table class="study">
<thead><tr>${head.map((text) => html`<th>${text}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row.map(cell)}</tr>`)}</tbody></table></div>`;
}
