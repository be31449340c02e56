import { html } from '../../../../reports/page/html.ts';
import type { AddedFault, Edits } from '../model/kit.ts';
import { find } from './elements.ts';

export const VERBS = { crash: 'Crash', 'slow-disk': 'Slow', 'slow-cpu': 'Slow', drain: 'Drain' } as const;
const SLOWED: Partial<Record<AddedFault['kind'], string>> = { 'slow-disk': 'disk', 'slow-cpu': 'processor' };
const SLOW_FACTOR = 10;

/** The reader's choices. They are kept nowhere but in its fields. */
export class EditForm {
  readonly #form = find('#edits', HTMLFormElement);
  readonly #faults = new Map<Element, Pick<AddedFault, 'kind' | 'target'>>();
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
    this.#form.addEventListener('change', onChange);
    this.#form.addEventListener('submit', (event) => {
      event.preventDefault();
      onChange();
    });
  }

  /** Undefined if a field is wrong; the browser then says why. */
  read(): Edits | undefined {
    if (!this.#form.reportValidity()) return undefined;
    const data = new FormData(this.#form);
    return {
      sides: [...new Set(data.getAll('side').map(String))],
      seed: Number(data.get('seed')),
      loadFactor: Number(data.get('load')) / 100,
      faults: Array.from(this.#faults, ([row, fault]) => {
        const [at = 0, duration] = ['at', 'for']
          .map((name) => numberIn(row, name))
          .map((s) => s && Math.round(1_000 * s));
        return { ...fault, at, duration, factor: numberIn(row, 'factor') };
      }),
    };
  }

  addFault({ kind, target, at }: AddedFault, name: string, endMs: number): void {
    const lastMs = Math.ceil(endMs) - 1;
    const seconds = Math.min(Math.round(at), lastMs) / 1_000;
    const slowed = SLOWED[kind];
    const row = document.createElement('li');
    row.innerHTML = html`<b>${VERBS[kind]} ${slowed && `the ${slowed} of `}${name}</b>
${slowed && html`<label>by ${numberField('factor', SLOW_FACTOR, 1, 10_000)} ×</label>`}
<label>at ${numberField('at', seconds, 0, lastMs / 1_000)} s</label>
<label>for <input name="for" type="number" min="0.001" max="3600" step="any" placeholder="∞"> s</label>
<button type="button">Remove</button>`.text;
    row.querySelector('button')?.addEventListener('click', () => {
      this.#faults.delete(row);
      row.remove();
      this.#onChange();
    });
    this.#faults.set(row, { kind, target });
    find('#faults', HTMLElement).append(row);
    this.#onChange();
  }
}

function numberField(name: string, value: number, min: number, max: number) {
  return html`<input name="${name}" type="number" min="${min}" max="${max}" step="any" value="${value}" required>`;
}

function numberIn(row: Element, name: string): number | undefined {
  const input = row.querySelector<HTMLInputElement>(`[name="${name}"]`);
  return input?.value ? input.valueAsNumber : undefined;
}
