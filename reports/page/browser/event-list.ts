import { formatNumber, formatTimeOn } from '../../answer/format.ts';
import { parseEventFilter } from '../../charts/data/events.ts';
import type { PageController } from './page-controls.ts';

/** The maximum number of events listed without a filter. With a filter, every match is listed. */
const MAX_ROWS = 200;

/** The list of events, filtered by the chosen variant, the time window and the reader's search text. */
export class EventList {
  readonly #app: PageController;
  readonly #section: HTMLElement;
  readonly #input: HTMLInputElement;

  private constructor(app: PageController, section: HTMLElement, input: HTMLInputElement) {
    this.#app = app;
    this.#section = section;
    this.#input = input;
    input.addEventListener('input', () => {
      app.change({ filter: input.value });
      this.show();
    });
    section.addEventListener('click', ({ target }) => {
      const at = target instanceof HTMLElement ? target.dataset['at'] : undefined;
      if (at !== undefined) app.showCluster(Number(at));
    });
  }

  /** Attaches to the page's event list. Null if the page has no event list. */
  static on(app: PageController): EventList | null {
    const section = document.querySelector<HTMLElement>('#happened');
    const input = section?.querySelector('input');
    return section && input ? new EventList(app, section, input) : null;
  }

  show(): void {
    const { choice, filter } = this.#app.view;
    const { msPerUnit, end, clock } = this.#app.page.time;
    if (this.#input.value !== filter) this.#input.value = filter;
    for (const steps of this.#section.querySelectorAll<HTMLElement>('[data-steps-of]'))
      steps.hidden = steps.dataset['stepsOf'] !== String(choice.variant);
    const { events, omitted } = this.#app.page.variants[choice.variant]?.events ?? { events: [], omitted: 0 };
    const fromMs = choice.from * msPerUnit;
    const toMs = choice.to >= end ? Number.POSITIVE_INFINITY : choice.to * msPerUnit;
    const timeCell = (atMs: number) => timeButton(formatTimeOn(clock, atMs), Math.min(atMs / msPerUnit, end));
    const picked = events
      .filter(({ atMs }) => atMs === null || (atMs >= fromMs && atMs <= toMs))
      .filter(parseEventFilter(filter));
    const listed = filter === '' ? picked.slice(0, MAX_ROWS) : picked;
    const body = this.#section.querySelector('tbody');
    const output = this.#section.querySelector('output');
    if (output)
      output.textContent = [
        `${formatNumber(picked.length, 9)} of ${formatNumber(events.length, 9)} events`,
        ...(picked.length > listed.length ? [`the first ${MAX_ROWS} are listed`] : []),
        ...(omitted > 0 ? [`${formatNumber(omitted, 9)} more are not on this page`] : []),
      ].join('; ');
    body?.replaceChildren(
      ...listed.map(({ atMs, kind, text }) => {
        const row = document.createElement('tr');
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
