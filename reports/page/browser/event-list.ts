import { eventFilter } from '../../charts/events.ts';
import type { PageData } from '../../charts/model.ts';
import { formatMs, formatNumber } from '../../compare/format.ts';
import type { View } from './link.ts';

export interface EventListActions {
  view(): View;
  filter(words: string): void;
  moveTo(at: number): void;
}

const MOST_ROWS = 200;

/** What happened in the chosen variant and window, picked by words. */
export class EventList {
  readonly #page: PageData;
  readonly #actions: EventListActions;
  readonly #section: HTMLElement;
  readonly #input: HTMLInputElement;

  private constructor(page: PageData, actions: EventListActions, section: HTMLElement, input: HTMLInputElement) {
    this.#page = page;
    this.#actions = actions;
    this.#section = section;
    this.#input = input;
    input.addEventListener('input', () => {
      actions.filter(input.value);
      this.show();
    });
    section.addEventListener('click', ({ target }) => {
      const at = target instanceof HTMLElement ? target.dataset['at'] : undefined;
      if (at !== undefined) actions.moveTo(Number(at));
    });
  }

  /** Null where the page has no such list. */
  static on(page: PageData, actions: EventListActions): EventList | null {
    const section = document.querySelector<HTMLElement>('#events');
    const input = section?.querySelector('input');
    return section && input ? new EventList(page, actions, section, input) : null;
  }

  show(): void {
    const { choice, filter } = this.#actions.view();
    const { msPerUnit, end } = this.#page.time;
    if (this.#input.value !== filter) this.#input.value = filter;
    const { events, omitted } = this.#page.variants[choice.variant]?.events ?? { events: [], omitted: 0 };
    const [fromMs, toMs] = [
      choice.from * msPerUnit,
      choice.to >= end ? Number.POSITIVE_INFINITY : choice.to * msPerUnit,
    ];
    const picked = events.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs).filter(eventFilter(filter));
    const body = this.#section.querySelector('tbody');
    const output = this.#section.querySelector('output');
    if (output)
      output.textContent = [
        `${formatNumber(picked.length, 9)} of ${formatNumber(events.length, 9)} events`,
        ...(picked.length > MOST_ROWS ? [`the first ${MOST_ROWS} are listed`] : []),
        ...(omitted > 0 ? [`${formatNumber(omitted, 9)} more are not on this page`] : []),
      ].join('; ');
    body?.replaceChildren(
      ...picked.slice(0, MOST_ROWS).map(({ atMs, kind, text }) => {
        const row = document.createElement('tr');
        const at = document.createElement('button');
        at.type = 'button';
        at.textContent = formatMs(atMs);
        at.dataset['at'] = String(Math.min(atMs / msPerUnit, end));
        row.insertCell().append(at);
        for (const [words, style] of [
          [kind, 'text'],
          [text, 'long'],
        ] as const) {
          const cell = row.insertCell();
          cell.className = style;
          cell.textContent = words;
        }
        return row;
      }),
    );
  }
}
