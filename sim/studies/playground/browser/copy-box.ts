import type { Copy } from '../model/edit.ts';
import { find, onClick } from './elements.ts';

/** Shows the edited scenario, and hands it to the clipboard. */
export class CopyBox {
  readonly #yaml = find('#yaml', HTMLElement);
  readonly #notice = find('#copied', HTMLElement);
  #copy: Copy | undefined;

  constructor() {
    onClick('copy', () => this.#toClipboard());
  }

  show(copy: Copy | undefined): void {
    if (copy?.yaml !== this.#copy?.yaml) this.#notice.textContent = '';
    this.#copy = copy;
    this.#yaml.textContent = copy?.yaml ?? '';
    find('#command', HTMLElement).textContent = copy?.command ?? '';
    find('#copy', HTMLButtonElement).disabled = copy === undefined;
  }

  async #toClipboard(): Promise<void> {
    if (this.#copy === undefined) return;
    const { file, yaml } = this.#copy;
    find('#scenario', HTMLDetailsElement).open = true;
    try {
      await navigator.clipboard.writeText(yaml);
      this.#notice.textContent = `Copied. Save it as ${file}.`;
    } catch {
      getSelection()?.selectAllChildren(this.#yaml);
      this.#notice.textContent = `The browser refuses the clipboard. Copy the selected text, and save it as ${file}.`;
    }
  }
}
