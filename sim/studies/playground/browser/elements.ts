export function findElement<Kind extends Element>(selector: string, kind: new () => Kind): Kind {
  const element = document.querySelector(selector);
  if (!(element instanceof kind)) throw new Error(`the page has no ${selector}`);
  return element;
}

export function onClick(id: string, listener: () => void): void {
  findElement(`#${id}`, HTMLButtonElement).addEventListener('click', listener);
}

/** Ignores the second click of a double click or tap, which would repeat the edit, or hit what has moved there. */
export function onSingleClick(button: HTMLButtonElement, listener: () => void): void {
  button.addEventListener('click', ({ detail }) => detail <= 1 && listener());
}
