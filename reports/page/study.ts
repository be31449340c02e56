import type { TopLevelSpec } from 'vega-lite';
import { withWholeQuantities } from '../compare/format.ts';
import { type Html, html, raw } from './html.ts';
import { staticPage } from './style.ts';

/** The result of a command that answers one question by a search: `capacity`, `durability`, `duel`. */
export interface Study {
  readonly question: string;
  /** For the page: at most 100 characters, and no surer than the sentence. */
  readonly headline: string;
  /** The answer, without a full stop. */
  readonly sentence: string;
  /** The first cell of each row names it. */
  readonly table: { readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };
  readonly picture: {
    readonly title: string;
    readonly caption: string;
    /** A single or layered view with inline data, which is fitted into this width. Colours are the page's: `var(--v0)` to `var(--v7)`, `var(--muted)`. */
    spec(widthPx: number): TopLevelSpec;
  };
  /** Further pictures and tables, for the page only. */
  readonly details?: readonly (Study['picture'] | (Study['table'] & { readonly title: string }))[];
  /** Assumptions, warnings and further results, in whole sentences. */
  readonly notes: readonly string[];
  /** Commands for the reader to run. They are never wrapped, so that they can be copied. */
  readonly steps?: readonly { readonly title: string; readonly lines: readonly string[] }[];
  /** Notes that the terminal leaves out. Where there are any, the page shows `notes` right below the table. */
  readonly method?: readonly string[];
  /** Command lines that try remedies. */
  readonly next?: readonly string[];
  /** The command line that repeats it. */
  readonly command: string;
}

/** The picture is drawn twice, so that its labels stay legible on a phone. */
const WIDTHS_PX = { desktop: 900, phone: 368 };

/** A study as a self-contained page, without scripts. */
export async function studyPage(study: Study): Promise<string> {
  const { question, headline, sentence, table, picture, details = [], notes, method, next = [], command } = study;
  const whole = `${sentence}. `;
  const rest = (whole.startsWith(`${headline}. `) ? whole.slice(headline.length + 2) : whole).trim();
  const parts = details.map((part) =>
    'spec' in part ? studyFigure(part) : html`<h2>${part.title}</h2>${studyTable(part)}`,
  );
  return staticPage(
    question,
    html`<p class="answer">${withWholeQuantities(headline)}</p>
${rest && html`<p class="lede">${withWholeQuantities(rest)}</p>`}
${await studyFigure(picture)}
${studyTable(table)}
${method && html`<ul>${notes.map((note) => html`<li>${note}</li>`)}</ul>`}
${study.steps?.map(({ title, lines }) => html`<h2>${title}</h2><pre class="study">${lines.join('\n')}</pre>`)}
${await Promise.all(parts)}
${next.length === 0 ? null : html`<h2>Try remedies</h2><pre class="study">${next.join('\n')}</pre>`}
<h2>Method and limits</h2>${(method ?? notes).map((note) => html`<p>${note}</p>`)}
<h2>Repeat it</h2><pre class="study">${command}</pre>`,
  );
}

/** On a phone each row is a list of labelled cells, so that no figure is cut off. */
export function studyTable({ head, rows }: Study['table']): Html {
  const cell = (text: string, i: number) =>
    i === 0 ? html`<th>${text}</th>` : html`<td data-label="${head[i]}">${text}</td>`;
  return html`<div class="scroll" tabindex="0"><table class="study">
<thead><tr>${head.map((text) => html`<th>${text}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row.map(cell)}</tr>`)}</tbody></table></div>`;
}

export async function studyFigure({ title, caption, spec }: Study['picture']): Promise<Html> {
  // The chart libraries take half a second to load, which must not delay the start of a command.
  const { drawFitted } = await import('./draw.ts');
  const drawn = await Promise.all(
    Object.entries(WIDTHS_PX).map(
      async ([name, px]) => html`<div class="${name}">${raw(await drawFitted(spec(px), px, title))}</div>`,
    ),
  );
  return html`<figure class="study"><h2>${title}</h2><p class="look">${caption}</p>${drawn}</figure>`;
}
