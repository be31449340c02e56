import type { EditedScenario } from '../model/edit.ts';
import { findElement, onClick } from './elements.ts';

/** Shows the edited scenario, and copies it to the clipboard. */
export class CopyBox {
  readonly #yaml = findElement('#yaml', HTMLElement);
  readonly #notice = findElement('#copied', HTMLElement);
  #copy: EditedScenario | undefined;

  constructor() {
    onClick('copy', () => this.#toClipboard());
  }

  show(copy: EditedScenario | undefined): void {
    if (copy?.yaml !== this.#copy?.yaml) this.#notice.textContent = '';
    this.#copy = copy;
    this.#yaml.textContent = copy?.yaml ?? '';
    findElement('#command', HTMLElement).textContent = copy?.command ?? '';
    findElement('#copy', HTMLButtonElement).disabled = copy === undefined;
  }

  async #toClipboard(): Promise<void> {
    if (this.#copy === undefined) return;
    const { file, yaml } = this.#copy;
    findElement('#scenario', HTMLDetailsElement).open = true;
    try {
      await navigator.clipboard.writeText(yaml);
      this.#notice.textContent = `Copied. Save it as ${file}.`;
    } catch {
      getSelection()?.selectAllChildren(this.#yaml);
      this.#notice.textContent = `The browser refuses the clipboard. Copy the selected text, and save it as ${file}.`;
    }
  }
}
