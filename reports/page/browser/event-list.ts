import { formatNumber, formatTimeOn, shorten } from '../../answer/format.ts';
import { parseEventFilter } from '../../charts/data/event-filter.ts';
import type { PageController } from './page-controls.ts';

/** More rows slow the page down, so they are listed only with a filter or when the reader asks for all. */
const MAX_ROWS = 200;

/** The list of events, filtered by the chosen variant, time window and node, and by the reader's search text. */
export class EventList {
  readonly #app: PageController;
  readonly #section: HTMLElement;
  readonly #input: HTMLInputElement;
  readonly #more = document.querySelector<HTMLElement>('[data-act="all-events"]');

  private constructor(app: PageController, section: HTMLElement, input: HTMLInputElement) {
    this.#app = app;
    this.#section = section;
    this.#input = input;
    input.addEventListener('input', () => app.change({ filter: input.value }));
    this.#more?.addEventListener('click', () => this.show(true));
    section.addEventListener('click', ({ target }) => {
      const at = target instanceof HTMLElement ? target.dataset['at'] : undefined;
      if (at === undefined) return;
      app.choose({ at: Number(at) });
      if (document.getElementById('motion')) location.hash = 'motion';
    });
  }

  /** Attaches to the page's event list. Null if the page has no event list. */
  static on(app: PageController): EventList | null {
    const section = document.querySelector<HTMLElement>('#happened');
    const input = section?.querySelector('input');
    return section && input ? new EventList(app, section, input) : null;
  }

  show(listsAll = false): void {
    const { choice, filter } = this.#app.view;
    const { msPerUnit, end, clock } = this.#app.page.time;
    if (this.#input.value !== filter) this.#input.value = filter;
    const { variants } = this.#app.page;
    const variant = variants[choice.variant];
    const { events = [], omitted = 0 } = variant?.events ?? {};
    // A row that several nodes share is named in no event.
    const isShared = variant?.heat[choice.role]?.rows.some(({ name, members }) => name === choice.node && members > 1);
    const node = isShared ? '' : choice.node;
    const under = variants.length > 1 ? ` under ${shorten(variant?.name ?? '')}` : '';
    this.#section.querySelector('th:last-child')?.replaceChildren(`What happened${node && ` to ${node}`}${under}`);
    const fromMs = choice.from * msPerUnit;
    const toMs = choice.to >= end ? Number.POSITIVE_INFINITY : choice.to * msPerUnit;
    const timeCell = (atMs: number) => timeButton(formatTimeOn(clock, atMs), Math.min(atMs / msPerUnit, end));
    const picked = events
      .filter(({ atMs, endMs }) => atMs === null || ((endMs ?? atMs) >= fromMs && atMs <= toMs))
      .filter(({ nodes }) => node === '' || nodes.includes(node))
      .filter(parseEventFilter(filter));
    const listed = filter !== '' || listsAll ? picked : picked.slice(0, MAX_ROWS);
    this.#more?.toggleAttribute('hidden', listed.length === picked.length);
    this.#more?.replaceChildren(`Show all ${formatNumber(picked.length, 9)} events`);
    const body = this.#section.querySelector('tbody');
    const output = this.#section.querySelector('output');
    if (output)
      output.textContent = [
        `${formatNumber(picked.length, 9)} of ${formatNumber(events.length, 9)} events`,
        ...(picked.length > listed.length ? [`the first ${MAX_ROWS} are listed`] : []),
        ...(omitted > 0 ? [`the run had ${formatNumber(omitted, 9)} more, too many to keep`] : []),
      ].join('; ');
    body?.replaceChildren(
      ...listed.map(({ atMs, kind, text, hot }) => {
        const row = document.createElement('tr');
        if (hot !== undefined) row.dataset['hot'] = hot;
        row.insertCell().append(atMs === null ? '–' : timeCell(atMs));
        Object.assign(row.insertCell(), { className: 'text', textContent: kind });
        Object.assign(row.insertCell(), { className: 'long', textContent: text });
        return row;
      }),
    );
  }
}

/** A button that shows the cluster at an event's time. `at` is that time in the unit of the time axis. */
function timeButton(text: string, at: number): HTMLButtonElement {
  const button = document.createElement('button');
  button.type = 'button';
  button.textContent = text;
  button.dataset['at'] = String(at);
  return button;
}
