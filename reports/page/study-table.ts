import type { StudyReport } from '../answer/study.ts';
import { type Html, html } from './html.ts';

/** The characters that fit across a phone, with one for the gap between two columns. */
const PHONE_CHARACTERS = 44;

/** A study's table. On a phone each row of a wide one becomes a list of labelled cells, so that none is cut off. */
export function studyTable({ head, rows }: StudyReport['table']): Html {
  if (rows.length === 0) return html``;
  const widthOf = (heading: string, i: number) =>
    rows.reduce((most, row) => Math.max(most, row[i]?.length ?? 0), heading.length);
  const isNarrow = head.reduce((sum, heading, i) => sum + widthOf(heading, i) + 1, 0) <= PHONE_CHARACTERS;
  const cell = (text: string, i: number) =>
    i === 0 ? html`<th>${text}</th>` : html`<td data-label="${head[i]}">${text}</td>`;
  return html`<div class="scroll" tabindex="0"><table class="study${isNarrow && ' narrow'}">
<thead><tr>${head.map((text) => html`<th>${text}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row.map(cell)}</tr>`)}</tbody></table></div>`;
}
