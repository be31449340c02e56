/** Shows one view of the page; the first if it has none of this name. */
export function showView(name: string): void {
  const views = [...document.querySelectorAll('.view')];
  const shown = views.find(({ id }) => id === name) ?? views[0];
  for (const view of views) {
    view.classList.toggle('shown', view === shown);
    document.querySelector(`nav a[href="#${view.id}"]`)?.setAttribute('aria-current', String(view === shown));
  }
}

/** The view that holds the element of this id. */
export function viewOf(id: string): string | undefined {
  return document.getElementById(id)?.closest('.view')?.id;
}

/** Goes to where a link leads, and opens the list around it: not every browser does so by itself. */
export function scrollToAnchor(id: string): void {
  const place = document.getElementById(id);
  place?.closest('details')?.setAttribute('open', '');
  if (place?.matches('.view')) scrollTo(0, 0);
  else place?.scrollIntoView();
}

/** Of the lists that each variant has, unfolds those of this one. */
export function unfoldVariant(variant: number): void {
  for (const list of document.querySelectorAll<HTMLDetailsElement>('details[data-variants]'))
    list.open = list.matches(`[data-variants~="${variant}"]`);
}
