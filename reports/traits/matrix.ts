import { type Html, html } from '../page/html.ts';
import { type MeasuredTrait, type TraitVerdict, traitVerdictOf, worstStart } from './grade.ts';
import { showRun } from './run.ts';

/** One algorithm's row of the matrix. All rows have the same traits in the same order. */
export interface MatrixRow {
  readonly name: string;
  readonly isOwn: boolean;
  readonly traits: readonly MeasuredTrait[];
}

/** Each verdict has a symbol, so that the matrix can be read without colour. */
const MARKS: Readonly<Record<TraitVerdict, { style: string; sign: string; words: string }>> = {
  well: { style: 'well', sign: '●', words: 'does well' },
  partly: { style: 'partly', sign: '◐', words: 'partly' },
  badly: { style: 'badly', sign: '○', words: 'badly' },
  fails: { style: 'fails', sign: '×', words: 'fails or refuses the run' },
  'not attempted': { style: 'absent', sign: '–', words: 'not attempted' },
  'does not apply': { style: 'absent', sign: '·', words: 'does not apply' },
};

/**
 * A table of algorithms by traits. Selecting a cell shows the run behind its grade.
 *
 * @param selected - The trait whose cell in the first row is selected when the page opens.
 */
export function traitMatrix(title: string, rows: readonly MatrixRow[], selected: string | undefined): Html {
  const columns = rows[0]?.traits ?? [];
  const groups = [...Map.groupBy(columns, ({ group }) => group)];
  const edge = (at: number) => (columns[at - 1]?.group === columns[at]?.group ? '' : 'edge');
  const first = Math.max(
    0,
    columns.findIndex(({ name }) => name === selected),
  );
  const lines = rows.map(({ name, isOwn, traits }, row) => {
    const cells = traits.map((trait, at) => {
      const { style, sign, words } = MARKS[traitVerdictOf(trait)];
      return html`<td class="${edge(at)}"><button type="button" class="${style}"
tabindex="${row === 0 && at === first ? 0 : -1}" aria-label="${name}: ${trait.name}: ${words}"
data-run="${JSON.stringify(showRun(trait, worstStart(trait)))}">${sign}</button></td>`;
    });
    const well = traits.filter((trait) => traitVerdictOf(trait) === 'well').length;
    return html`<tr><th scope="row" class="${isOwn ? 'own' : ''}">${name}
<small>${well} ${MARKS.well.sign}</small></th>${cells}</tr>`;
  });
  return html`<section><h2>${title}</h2>${legendOf(rows)}<div class="traits"><div class="sheet"><table><thead>
<tr><td></td>${groups.map(([group, { length }]) => html`<th class="edge" colspan="${length}">${group}</th>`)}</tr>
<tr><td></td>
${columns.map(({ name }, at) => html`<th scope="col" class="${edge(at)}"><span>${name}</span></th>`)}</tr></thead>
<tbody>${lines}</tbody></table></div><div class="run" aria-live="polite"></div></div></section>`;
}

function legendOf(rows: readonly MatrixRow[]): Html {
  const used = new Set(rows.flatMap(({ traits }) => traits.map((trait) => MARKS[traitVerdictOf(trait)])));
  const entries = Object.values(MARKS)
    .filter((mark) => used.has(mark))
    .map(({ style, sign, words }) => html`<span><i class="${style}">${sign}</i> ${words}</span>`);
  return html`<p class="grades">${entries}<span>Select a cell to see its run.</span></p>`;
}
