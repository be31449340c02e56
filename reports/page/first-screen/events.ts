import { type EventTable, eventsOfVariant, formatEventTable } from '../../compare/answer.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';

type FormattedTable = ReturnType<typeof formatEventTable>;

/** What each event cost. The rows that do not fit, and those of the other variants, are folded. */
export function eventTables(parts: ReportContent): Html | null {
  const { answer, drawn } = parts;
  const { events, scorecard } = answer;
  if (events === null) return null;
  const shown = formatEventTable(events, scorecard);
  const isShortened = shown.rows.length < events.rows.length;
  const rest = drawn.variants
    .filter((variant) => isShortened || variant !== events.variant)
    .flatMap((variant) => eventsOfVariant(variant, answer) ?? [])
    .map((table) => eventTable(table, formatEventTable(table, scorecard, Infinity), parts));
  const title = isShortened ? 'All events' : 'The events of the other variants';
  return html`<div class="event-table">${eventTable(events, shown, parts)}
${rest.length > 0 && html`<details class="more-events"><summary>${title}</summary>${rest}</details>`}</div>`;
}

/** A link that zooms all charts to an event and its effects. `variant` is an index into the page's variants. */
export function eventLink(text: string, { atMs, untilMs }: FormattedTable['spans'][number], variant: number): Html {
  const fromMs = Math.floor(atMs);
  const toMs = Math.max(fromMs + 1, Math.ceil(untilMs));
  return html`<a href="#from-ms=${fromMs}&amp;to-ms=${toMs}" data-event data-of-variant="${variant}">${text}</a>`;
}

function eventTable({ variant }: EventTable, table: FormattedTable, { page }: ReportContent): Html {
  const index = page.variants.findIndex(({ name }) => name === variant);
  const rows = table.rows.map(([when, event = '', ...figures], i) => {
    const span = table.spans[i];
    const cells = figures.map((text, column) => html`<td data-label="${table.head[column + 2]}">${text}</td>`);
    const name = span && index >= 0 ? eventLink(event, span, index) : event;
    return html`<tr><td>${when}</td><th scope="row">${name}</th>${cells}</tr>`;
  });
  return html`${table.caption && html`<p class="key">${table.caption}</p>`}<div class="scroll" tabindex="0"><table>
<thead><tr>${table.head.map((title) => html`<th>${title}</th>`)}</tr></thead><tbody>${rows}</tbody></table></div>`;
}
