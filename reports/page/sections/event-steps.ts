import type { RunRecord } from '../../../sim/record/schema.ts';
import { countWithNoun, formatTimeOn, shorten } from '../../answer/format.ts';
import { describeEventStep, eventsOfRun, formatEventTable, listEventSteps } from '../../compare/answer.ts';
import { eventLink } from '../first-screen/events.ts';
import { type Html, html } from '../html.ts';
import type { ReportContent } from '../parts.ts';

/** A failure log can have hundreds of events, and the log below has them all. */
const MAX_ROWS = 20;

/** The rows of the table of events, each with its steps. The page's script shows those of the chosen variant. */
export function eventStepsSection(parts: ReportContent): Html | null {
  const { shown, records, page } = parts;
  const lists = shown.flatMap(({ variant, seed }, index) => {
    // `shown` has renamed its nodes in some fields only, so that faults and epochs would not match.
    const record = records.find((each) => each.variant.name === variant.name && each.seed === seed);
    return (record && stepsOfVariant(record, index, parts)) ?? [];
  });
  return lists.length === 0 ? null : html`<h2>What followed each event? · seed ${page.seed}</h2>${lists}`;
}

function stepsOfVariant(record: RunRecord, index: number, { answer, page }: ReportContent): Html | null {
  const table = eventsOfRun(record, answer);
  if (table === null) return null;
  const steps = listEventSteps(record);
  const { rows, spans } = formatEventTable(table, answer, MAX_ROWS);
  const items = spans.map((span, i) => {
    const [when, event = ''] = rows[i] ?? [];
    const own = (steps.get(span.atMs) ?? []).map(
      (step) => html`<li><span>${formatTimeOn(table.clock, step.atMs)}</span> ${describeEventStep(step)}</li>`,
    );
    return html`<li><p><span>${when}</span> ${eventLink(event, span)}</p>
${own.length > 0 && html`<ol>${own}</ol>`}</li>`;
  });
  const omitted = table.rows.length - rows.length;
  const remarks = [
    page.variants.length > 1 && `With ${shorten(record.variant.name)}.`,
    table.rows.some(({ times }) => times > 1) && 'A repeated event shows the steps of its first time.',
    omitted > 0 && `The log has ${countWithNoun(omitted, 'more event')}.`,
  ].filter(Boolean);
  return html`<div class="event-steps" data-of-variant="${index}">
${remarks.length > 0 && html`<p class="key">${remarks.join(' ')}</p>`}<ol>${items}</ol></div>`;
}
