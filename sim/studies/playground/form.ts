import { capitalised } from '../../../reports/answer/format.ts';
import { colourClass, SIDE_BY_SIDE_COLOUR_INDEXES } from '../../../reports/page/colours.ts';
import { type Html, html } from '../../../reports/page/html.ts';
import { SECOND_MS } from '../../base/units.ts';
import type { MenuChoice, PlaygroundConfig } from './model/config.ts';
import { minReplaceAfterMs } from './model/repair.ts';

/** A browser simulates about as fast as Node, so a longer run would take minutes. */
const MAX_DURATION_MS = 600 * SECOND_MS;
const VARIANT = 'variant';

/** The controls of the playground. browser/edit-form.ts reads them. */
export function renderForm({ choices, timing, initialEdits: { sides, seed } }: PlaygroundConfig): Html {
  const [first, second = first] = sides;
  const { durationMs, warmupMs, replaceAfterMs } = timing;
  const seconds = (name: string, ms: number, minMs: number, maxMs: number) =>
    html`<span><input name="${name}" type="number" step="any" required value="${ms / SECOND_MS}"
 min="${Math.min(ms, minMs) / SECOND_MS}" max="${Math.max(ms, maxMs) / SECOND_MS}"> s</span>`;
  return html`<form id="edits" autocomplete="off">${[first, second].map((chosen, i) => renderSideMenus(choices, chosen, i))}
<div class="numbers">
<label>Load <span><input name="load" type="number" min="1" max="10000" step="any" value="100" required> %</span></label>
<label>Duration ${seconds('duration', durationMs, warmupMs + SECOND_MS, MAX_DURATION_MS)}</label>
<label title="How long a node is down before its replicas are rebuilt elsewhere">Repair after
${seconds('replace', replaceAfterMs, minReplaceAfterMs(timing), MAX_DURATION_MS)}</label>
<label>Seed <input name="seed" type="number" min="0" max="${Number.MAX_SAFE_INTEGER}" value="${seed}" required></label>
</div><ul id="faults"></ul>
<p class="buttons"><button id="run">Run</button> <button id="stop" type="button">Stop</button></p></form>`;
}

/**
 * The menus of one compared side. The first chooses variants or an algorithm family; the second chooses within that.
 */
function renderSideMenus(choices: readonly MenuChoice[], chosen: string | undefined, index: number): Html {
  const place = index === 0 ? 'First side' : 'Second side';
  const kinds = Map.groupBy(choices, ({ algorithm }) => algorithm?.family ?? VARIANT);
  const option = ({ name, algorithm }: MenuChoice) =>
    html`<option value="${name}"${name === chosen && ' selected'}>${algorithm?.name ?? name}</option>`;
  const menus = Array.from(kinds, ([kind, members]) => {
    const groups = Array.from(
      Map.groupBy(members, ({ algorithm }) => algorithm?.purpose),
      ([purpose, own]) =>
        purpose ? html`<optgroup label="${purpose}">${own.map(option)}</optgroup>` : own.map(option),
    );
    return html`<select name="side" data-kind="${kind}" aria-label="${place}: ${kind}"
${kind !== VARIANT && 'hidden disabled'}>${groups}</select>`;
  });
  const options = [...kinds.keys()].map((kind) => html`<option value="${kind}">${capitalised(kind)}</option>`);
  return html`<div class="side ${colourClass(SIDE_BY_SIDE_COLOUR_INDEXES[index] ?? 0)}">
<select aria-label="${place}">${options}</select>${menus}</div>`;
}
