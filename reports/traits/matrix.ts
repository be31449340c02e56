import { groupBy, meanOf } from '../../sim/collections.ts';
import { readSource } from '../../sim/packed-sources.ts';
import { capitalised } from '../answer/format.ts';
import { bodyWithTitle, pageStyle, policyHash } from '../page/document/style.ts';
import { type Html, html, rawHtml } from '../page/html.ts';
import { formatTraitValue } from './format.ts';
import { type Grade, gradeOf, type MeasuredTrait } from './grade.ts';

export interface PicturedTrait extends MeasuredTrait {
  readonly group: string;
  readonly picture?: {
    readonly of: string;
    readonly bars: readonly (readonly [label: string, value: number, ideal?: number])[];
  };
}

/** One algorithm's row of the matrix. All rows have the same traits in the same order. */
export interface MatrixRow {
  readonly name: string;
  readonly isOwn: boolean;
  readonly traits: readonly PicturedTrait[];
}

export interface Matrix {
  readonly rows: readonly MatrixRow[];
  /** The trait whose cell in the first row is selected when the page opens. */
  readonly selected: string | undefined;
}

/** A symbol for each grade, so that the matrix can be read without colour. */
const SIGNS: Readonly<Record<Grade, string>> = { well: '●', partly: '◐', badly: '○', fails: '×' };
const LEGEND: Readonly<Record<Grade, string>> = {
  well: 'does well',
  partly: 'partly',
  badly: 'badly, or not at all',
  fails: 'fails or refuses the run',
};

/** A page with tables of algorithms by traits. Selecting a cell shows the run behind its grade. */
export async function matrixPage(title: string, above: Html, matrices: readonly Matrix[], below?: Html) {
  const styles = (await pageStyle()) + (await readSource('reports/page/document/traits.css'));
  const policy = `default-src 'none'; style-src ${policyHash(styles)}; script-src ${policyHash(SCRIPT)}`;
  const legend = Object.entries(LEGEND).map(
    ([grade, text]) => html`<span><i class="${grade}">${SIGNS[grade as Grade]}</i> ${text}</span>`,
  );
  const body = html`${above}<p class="grades">${legend}<span>Select a cell to see its run.</span></p>
${matrices.map(matrixTable)}${below}`;
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${rawHtml(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title} · evenkeel</title>
<style>${rawHtml(styles)}</style></head><body>${bodyWithTitle(title, body)}<script>${rawHtml(SCRIPT)}</script></body></html>
`.text;
}

function matrixTable({ rows, selected }: Matrix): Html {
  const columns = rows[0]?.traits ?? [];
  const groups = [...groupBy(columns, ({ group }) => group)];
  const edge = (at: number) => (columns[at - 1]?.group === columns[at]?.group ? '' : 'edge');
  const first = Math.max(
    0,
    columns.findIndex(({ name }) => name === selected),
  );
  const lines = rows.map(({ name, isOwn, traits }, row) => {
    const cells = traits.map((trait, at) => {
      const grade = gradeOf(trait);
      return html`<td class="${edge(at)}"><button type="button" class="${grade}"
tabindex="${row === 0 && at === first ? 0 : -1}" aria-label="${name}: ${trait.name}: ${LEGEND[grade]}"
data-run="${JSON.stringify(cellDetails(trait))}">${SIGNS[grade]}</button></td>`;
    });
    const well = traits.filter((trait) => gradeOf(trait) === 'well').length;
    return html`<tr><th scope="row" class="${isOwn ? 'own' : ''}">${name} <small>${well} ${SIGNS.well}</small></th>${cells}</tr>`;
  });
  return html`<div class="traits"><div class="sheet"><table><thead>
<tr><td></td>${groups.map(([title, { length }]) => html`<th class="edge" colspan="${length}">${title}</th>`)}</tr>
<tr><td></td>
${columns.map(({ name }, at) => html`<th scope="col" class="${edge(at)}"><span>${name}</span></th>`)}</tr></thead>
<tbody>${lines}</tbody></table></div><div class="run" aria-live="polite"></div></div>`;
}

function cellDetails({ scale, values, example, picture }: PicturedTrait) {
  const mean = meanOf(values ?? []);
  const limit = `it does well up to ${formatTraitValue(scale.good, scale.unit)}`;
  const figure = mean === null ? '' : `${formatTraitValue(mean, scale.unit)} ${scale.meaning}; ${limit}.`;
  const bars = picture?.bars.map(([label, ...numbers]) => [
    label,
    ...numbers.flatMap((each) => (each === undefined ? [] : Number(each.toFixed(1)))),
  ]);
  const seed = mean === null ? capitalised(example) : `On a typical seed: ${example}`;
  return { figure, example: example && `${seed}.`, of: picture?.of, bars };
}

/** The script of the traits page. It inserts users' names only as text, never as HTML. */
const SCRIPT = `
const add = (parent, tag, text = '') =>
  Object.assign(parent.appendChild(document.createElement(tag)), { textContent: text });
for (const matrix of document.querySelectorAll('.traits')) {
  const panel = matrix.querySelector('.run');
  const show = (cell) => {
    const old = matrix.querySelector('[tabindex="0"]');
    old.tabIndex = -1;
    old.removeAttribute('aria-current');
    cell.tabIndex = 0;
    cell.setAttribute('aria-current', 'true');
    for (const head of matrix.querySelector('thead').rows[1].cells)
      head.classList.toggle('chosen', head.cellIndex === cell.parentNode.cellIndex);
    const { figure, example, of, bars = [] } = JSON.parse(cell.dataset.run);
    panel.replaceChildren();
    const words = add(panel, 'div');
    add(words, 'h2', cell.getAttribute('aria-label'));
    for (const text of [figure, example]) if (text) add(words, 'p', text);
    if (bars.length === 0) return;
    const chart = Object.assign(add(panel, 'div'), { className: 'bars' });
    add(chart, 'p', of + (bars[0].length > 2 ? '; the stroke marks what is due' : ''));
    const most = Math.max(1e-9, ...bars.flatMap((bar) => bar.slice(1)));
    for (const [label, value, ideal] of bars) {
      add(chart, 'span', label).title = label;
      const track = add(chart, 'div');
      add(track, 'b').style.width = (100 * value) / most + '%';
      if (ideal !== undefined) add(track, 'u').style.left = (100 * ideal) / most + '%';
      add(chart, 'span', value);
    }
  };
  const select = ({ target }) => {
    if (!target.dataset.run) return;
    show(target);
    matrix.classList.add('used');
  };
  matrix.addEventListener('click', select);
  matrix.addEventListener('keyup', select);
  matrix.addEventListener('keydown', (event) => {
    const step = { ArrowLeft: [0, -1], ArrowRight: [0, 1], ArrowUp: [-1, 0], ArrowDown: [1, 0] }[event.key];
    const cell = event.target.closest('td');
    if (!step || !cell) return;
    event.preventDefault();
    const row = cell.closest('tbody').rows[cell.parentNode.sectionRowIndex + step[0]];
    row?.cells[cell.cellIndex + step[1]]?.querySelector('button')?.focus();
  });
  show(matrix.querySelector('[tabindex="0"]'));
}
`;
