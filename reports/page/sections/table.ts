import { type Html, type HtmlValue, html } from '../html.ts';

/** A table in a labelled region, which scrolls sideways on a narrow screen. `style` is the table's CSS class. */
export function scrollingTable(label: string, head: HtmlValue, rows: HtmlValue, style?: string): Html {
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${label}"><table${classAttribute(style)}>
<thead><tr>${head}</tr></thead><tbody>${rows}</tbody></table></div>`;
}

/** Headings of columns that hold numbers, which are aligned to the right. */
export function numericColumnHeadings(...titles: readonly HtmlValue[]): Html {
  return html`${titles.map((title) => html`<th>${title}</th>`)}`;
}

/** Headings of columns that hold text, which is aligned to the left. */
export function textColumnHeadings(...titles: readonly HtmlValue[]): Html {
  return html`${titles.map((title) => html`<th class="text">${title}</th>`)}`;
}

export function tableRow(...cells: readonly HtmlValue[]): Html {
  return html`<tr>${cells}</tr>`;
}

/** A row about a time, which the page hides while the chosen time window lies elsewhere. */
export function timedRow(fromMs: number, toMs: number, cells: HtmlValue): Html {
  return html`<tr data-from-ms="${Math.floor(fromMs)}" data-to-ms="${Math.ceil(toMs)}">${cells}</tr>`;
}

export function rowHeading(content: HtmlValue, style = 'text name'): Html {
  return html`<th class="${style}" scope="row">${content}</th>`;
}

export function tableCell(content: HtmlValue, style?: string | false): Html {
  return html`<td${classAttribute(style)}>${content}</td>`;
}

/** A cell that carries its column's label, which a phone shows in place of the table's head. */
export function labelledCell(label: string, content: HtmlValue, style?: string | false): Html {
  return html`<td data-of="${label}"${classAttribute(style)}>${content}</td>`;
}

function classAttribute(style: string | false | undefined): HtmlValue {
  return style && html` class="${style}"`;
}
