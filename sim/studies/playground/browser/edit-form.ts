import { html } from '../../../../reports/page/html.ts';
import type { AddedFault, Edits, TimingSettings } from '../model/config.ts';
import { durationForLoss, isMachineLoss, minReplaceAfterMs } from '../model/repair.ts';
import { findElement } from './elements.ts';

/** A fault that the reader can inject into a node. */
export interface FaultAction extends Pick<AddedFault, 'kind' | 'mode'> {
  readonly verb: string;
  /** The part of the node that is slowed. */
  readonly slowed?: string;
}

const CRASH: FaultAction = { verb: 'Crash', kind: 'crash' };
export const DATA_NODE_ACTIONS: readonly FaultAction[] = [
  CRASH,
  { verb: 'Slow', kind: 'slow-disk', slowed: 'disk' },
  { verb: 'Drain', kind: 'drain' },
  { verb: 'Lose', kind: 'crash', mode: 'machine' },
];
export const OTHER_NODE_ACTIONS: readonly FaultAction[] = [
  CRASH,
  { verb: 'Slow', kind: 'slow-cpu', slowed: 'processor' },
];

const SLOW_FACTOR = 10;

/** The form with the reader's edits. Its input fields are the only place where the edits are stored. */
export class EditForm {
  readonly #form = findElement('#edits', HTMLFormElement);
  readonly #duration = findElement('[name="duration"]', HTMLInputElement);
  readonly #replaceAfter = findElement('[name="replace"]', HTMLInputElement);
  readonly #faults = new Map<Element, Pick<AddedFault, 'kind' | 'mode' | 'target'>>();
  readonly #timing: TimingSettings;
  readonly #onChange: () => void;

  constructor(timing: TimingSettings, onChange: () => void) {
    this.#timing = timing;
    this.#onChange = onChange;
    this.#form.addEventListener('change', () => {
      this.#showChosenMenus();
      onChange();
    });
    this.#form.addEventListener('submit', (event) => {
      event.preventDefault();
      onChange();
    });
  }

  /** Reads the edits from the form. Undefined if a field is invalid; the browser then shows why. */
  read(): Edits | undefined {
    for (const at of this.#form.querySelectorAll('[name="at"]'))
      at.setAttribute('max', String((readFieldMs(this.#duration) - 1) / 1_000));
    if (!this.#form.reportValidity()) return undefined;
    const data = new FormData(this.#form);
    const ifChanged = (field: HTMLInputElement) =>
      field.value === field.defaultValue ? undefined : readFieldMs(field);
    return {
      sides: [...new Set(data.getAll('side').map(String))],
      seed: Number(data.get('seed')),
      loadFactor: Number(data.get('load')) / 100,
      durationMs: ifChanged(this.#duration),
      replaceAfterMs: ifChanged(this.#replaceAfter),
      faults: Array.from(this.#faults, ([row, fault]) => {
        const [at = 0, duration] = ['at', 'for']
          .map((name) => readNumberField(row, name))
          .map((s) => s && Math.round(1_000 * s));
        return { ...fault, at, duration, factor: readNumberField(row, 'factor') };
      }),
    };
  }

  /**
   * Adds a fault to the form. Losing a machine also shortens the wait before repair, unless the reader has set it, and
   * lengthens the run so that the repair is seen.
   */
  addFault({ verb, kind, mode, slowed }: FaultAction, node: { id: string; name: string }, atMs: number): void {
    const seconds = Math.min(Math.round(atMs), readFieldMs(this.#duration) - 1) / 1_000;
    const lasting = html`<input name="for" type="number" min="0.001" max="3600" step="any" placeholder="∞">`;
    const row = document.createElement('li');
    row.innerHTML = html`<b>${verb} ${slowed && `the ${slowed} of `}${node.name}</b>
${slowed && html`<label>by ${numberField('factor', SLOW_FACTOR, 1, 10_000)} ×</label>`}
<label>at ${numberField('at', seconds, 0, seconds)} s</label>
${isMachineLoss({ mode }) ? html`<span>for good</span>` : html`<label>for ${lasting} s</label>`}
<button type="button">Remove</button>`.text;
    row.querySelector('button')?.addEventListener('click', () => {
      this.#faults.delete(row);
      row.remove();
      this.#onChange();
    });
    this.#faults.set(row, { kind, mode, target: node.id });
    findElement('#faults', HTMLElement).append(row);
    if (isMachineLoss({ mode })) {
      const wait = this.#replaceAfter;
      if (wait.value === wait.defaultValue) wait.valueAsNumber = minReplaceAfterMs(this.#timing) / 1_000;
      this.raiseDuration(durationForLoss(atMs, { ...this.#timing, replaceAfterMs: readFieldMs(wait) }));
    }
    this.#onChange();
  }

  /** Raises the run's duration, up to the field's maximum. Returns false if the duration did not change. */
  raiseDuration(durationMs: number): boolean {
    const seconds = Math.min(durationMs / 1_000, Number(this.#duration.max));
    if (!(seconds > this.#duration.valueAsNumber)) return false;
    this.#duration.valueAsNumber = seconds;
    return true;
  }

  /**
   * Each side has a menu of variants and one for each algorithm family. Only the selected menu is visible and enabled.
   */
  #showChosenMenus(): void {
    for (const side of this.#form.querySelectorAll('.side')) {
      const kind = side.querySelector('select')?.value;
      for (const menu of side.querySelectorAll<HTMLSelectElement>('[data-kind]')) {
        menu.hidden = menu.dataset['kind'] !== kind;
        menu.disabled = menu.dataset['kind'] !== kind;
      }
    }
  }
}

function numberField(name: string, value: number, min: number, max: number) {
  return html`<input name="${name}" type="number" min="${min}" max="${max}" step="any" value="${value}" required>`;
}

function readNumberField(row: Element, name: string): number | undefined {
  const input = row.querySelector<HTMLInputElement>(`[name="${name}"]`);
  return input?.value ? input.valueAsNumber : undefined;
}

function readFieldMs(seconds: HTMLInputElement): number {
  return Math.round(1_000 * seconds.valueAsNumber);
}
