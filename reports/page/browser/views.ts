/** Shows the view with this name, or the first view if there is no such view. */
export function showView(name: string): void {
  const views = [...document.querySelectorAll('.view')];
  const shown = views.find(({ id }) => id === name) ?? views[0];
  for (const view of views) {
    view.classList.toggle('shown', view === shown);
    document.querySelector(`nav a[href="#${view.id}"]`)?.setAttribute('aria-current', String(view === shown));
  }
}

/** The name of the view that contains the element with this id. */
export function viewContaining(id: string): string | undefined {
  return document.getElementById(id)?.closest('.view')?.id;
}

/** Scrolls to a link's target and opens the `<details>` around it, which not every browser does by itself. */
export function scrollToAnchor(id: string): void {
  const place = document.getElementById(id);
  place?.closest('details')?.setAttribute('open', '');
  if (place?.matches('.view')) scrollTo(0, 0);
  else place?.scrollIntoView();
}

/** Scrolls to the run map if little of it is on the screen, as on a phone, where the events stand far below it. */
export function revealMap(): void {
  const map = document.querySelector('.view.shown .run-map .plot');
  const { top = 0, bottom = 0, height = 0 } = map?.getBoundingClientRect() ?? {};
  if (Math.min(bottom, innerHeight) - Math.max(top, 0) < Math.min(height, innerHeight) / 2) map?.scrollIntoView();
}
