import { capitalised } from '../../../../reports/answer/format.ts';
import { nameFault } from '../../../../reports/answer/messages/script.ts';
import { type Html, html } from '../../../../reports/page/html.ts';
import { UserError } from '../../../base/errors.ts';
import { type FilledFault, type FilledForm, fieldsOf, RUN_FIELDS } from '../model/address.ts';
import type { Edits, FaultTarget, TimingSettings } from '../model/config.ts';
import { type FaultAction, writtenFault } from '../model/fault-actions.ts';
import { durationForLoss, isMachineLoss, minReplaceAfterMs } from '../model/repair.ts';
import { findElement, onSingleClick } from './elements.ts';

/** A scenario refuses the factor 1, and a field cannot exclude its minimum. */
const SLOW_FACTOR = { min: 1.01, usual: 10, max: 10_000 };

/** The form with the reader's edits. Its input fields are the only place where the page keeps them. */
export class EditForm {
  readonly #form = findElement('#edits', HTMLFormElement);
  readonly #duration = runField('duration');
  readonly #replaceAfter = runField('replace');
  readonly #faults = new Map<Element, Omit<FilledFault, 'numbers'>>();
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
    this.#limitFaultTimes();
    if (!this.#form.reportValidity()) return undefined;
    const { numbers, faults } = this.filled;
    return {
      sides: [...new Set(this.#sideMenus.map(({ value }) => value))],
      seed: runField('seed').valueAsNumber,
      loadFactor: runField('load').valueAsNumber / 100,
      durationMs: numbers.duration && toMs(numbers.duration),
      replaceAfterMs: numbers.replace && toMs(numbers.replace),
      faults: faults.map(({ action, target, numbers: { at = 0, for: lasting, factor } }) => {
        return { ...writtenFault(action, target), at: toMs(at), duration: lasting && toMs(lasting), factor };
      }),
    };
  }

  get filled(): FilledForm {
    const menus = this.#sideMenus;
    const isAsOpened = menus.every(({ selectedOptions }) => selectedOptions[0]?.defaultSelected);
    const changed = RUN_FIELDS.map(runField).filter((field) => field.valueAsNumber !== Number(field.defaultValue));
    return {
      sides: isAsOpened ? [] : menus.map(({ value }) => value),
      numbers: numbersIn(changed),
      faults: Array.from(this.#faults, ([row, fault]) => ({
        ...fault,
        numbers: numbersIn([...row.querySelectorAll('input')]),
      })),
    };
  }

  /**
   * Replaces all that the form holds.
   *
   * @throws UserError if a field refuses its number
   */
  fill({ sides, numbers, faults }: FilledForm): void {
    for (const row of this.#faults.keys()) this.#removeRow(row);
    this.#form.reset();
    for (const [i, side] of [...this.#form.querySelectorAll('.side')].entries()) chooseInMenus(side, sides[i]);
    this.#showChosenMenus();
    for (const [name, value] of Object.entries(numbers)) runField(name).valueAsNumber = value;
    for (const fault of faults) this.#addRow(fault);
    this.#limitFaultTimes();
    const refused = this.#form.querySelector<HTMLInputElement>('input:invalid');
    if (refused === null) return;
    const { name, value, min, max, step } = refused;
    throw new UserError(`“${name}” is ${value}, but must be a ${step ? '' : 'whole '}number from ${min} to ${max}`);
  }

  /**
   * Adds a fault to the form, unless it has that fault already. Losing a machine also shortens the wait before repair,
   * unless the reader has set it, and lengthens the run so that the repair is seen.
   */
  addFault(action: FaultAction, target: FaultTarget, atMs: number): void {
    const at = Math.min(Math.round(atMs), toMs(this.#duration.valueAsNumber) - 1) / 1_000;
    const { numbers, faults } = this.filled;
    if (!faults.some((fault) => fault.action === action && fault.target.id === target.id && fault.numbers.at === at))
      this.#addRow({ action, target, numbers: { at, factor: SLOW_FACTOR.usual } });
    if (isMachineLoss(action)) {
      const wait = this.#replaceAfter;
      if (numbers.replace === undefined) wait.valueAsNumber = minReplaceAfterMs(this.#timing) / 1_000;
      this.raiseDuration(durationForLoss(atMs, { ...this.#timing, replaceAfterMs: toMs(wait.valueAsNumber) }));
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

  #addRow({ action, target, numbers }: FilledFault): void {
    const field = (name: keyof typeof numbers, limits: Html) =>
      html`<input name="${name}" type="number" step="any" value="${numbers[name]}" ${limits}>`;
    const labels = {
      factor: html`by ${field('factor', html`min="${SLOW_FACTOR.min}" max="${SLOW_FACTOR.max}" required`)} ×`,
      at: html`at ${field('at', html`min="0" required`)} s`,
      for: html`for ${field('for', html`min="0.001" max="3600" placeholder="∞"`)} s`,
    };
    const row = document.createElement('li');
    row.innerHTML = html`<b>${capitalised(nameFault({ kind: action.kind, targets: [target.name] }))}</b>
${fieldsOf(action).map((name) => html`<label>${labels[name]}</label>`)}
${isMachineLoss(action) && html`<span>for good, with its data</span>`}`.text;
    const remove = Object.assign(document.createElement('button'), { type: 'button', textContent: 'Remove' });
    onSingleClick(remove, () => {
      this.#removeRow(row);
      this.#onChange();
    });
    row.append(remove);
    this.#faults.set(row, { action, target });
    findElement('#faults', HTMLElement).append(row);
  }

  #removeRow(row: Element): void {
    this.#faults.delete(row);
    row.remove();
  }

  #limitFaultTimes(): void {
    for (const at of this.#form.querySelectorAll('[name="at"]'))
      at.setAttribute('max', String((toMs(this.#duration.valueAsNumber) - 1) / 1_000));
  }

  get #sideMenus(): HTMLSelectElement[] {
    return [...this.#form.querySelectorAll<HTMLSelectElement>('[name="side"]:enabled')];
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

function chooseInMenus(side: Element, choice: string | undefined): void {
  const [kinds, ...menus] = side.querySelectorAll('select');
  const menu = menus.find(({ options }) => [...options].some(({ value }) => value === choice));
  if (kinds === undefined || menu === undefined || choice === undefined) return;
  kinds.value = menu.dataset['kind'] ?? '';
  menu.value = choice;
}

function runField(name: string): HTMLInputElement {
  return findElement(`[name="${name}"]`, HTMLInputElement);
}

function numbersIn(fields: readonly HTMLInputElement[]): Record<string, number> {
  return Object.fromEntries(fields.filter(({ value }) => value !== '').map((each) => [each.name, each.valueAsNumber]));
}

function toMs(seconds: number): number {
  return Math.round(1_000 * seconds);
}
