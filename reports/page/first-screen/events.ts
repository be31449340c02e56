import { eventsOfVariant, formatEventTable } from '../../compare/answer.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';
import { studyTable } from '../study-table.ts';

/** What each event of a long run cost. The rows that do not fit, and those of the other variants, are folded. */
export function eventTables({ answer, drawn }: ReportContent): Html | null {
  const { events, scorecard } = answer;
  if (events === null) return null;
  const shown = formatEventTable(events, scorecard);
  const isShortened = shown.rows.length < events.rows.length;
  const rest = drawn.variants
    .filter((variant) => isShortened || variant !== events.variant)
    .flatMap((variant) => eventsOfVariant(variant, answer) ?? [])
    .map((table) => captioned(formatEventTable(table, scorecard, Infinity)));
  const title = isShortened ? 'All events' : 'The events of the other variants';
  return html`<div class="event-table">${captioned(shown)}
${rest.length > 0 && html`<details><summary>${title}</summary>${rest}</details>`}</div>`;
}

function captioned(table: ReturnType<typeof formatEventTable>): Html {
  return html`${table.caption && html`<p class="key">${table.caption}</p>`}${studyTable(table)}`;
}
