import { type PageData, sideBySideVariants, type ViewSelection } from '../../charts/data/model.ts';
import { nodesOfMap } from './map-animation.ts';
import type { RunFilm } from './run-animation.ts';
import type { AnimationPanel } from './scene.ts';

/** The panels of the variants that the run map shows. `films` has a film for each variant of the page. */
export function shownPanels(
  page: PageData,
  films: readonly RunFilm[],
  choice: Pick<ViewSelection, 'variant' | 'role'>,
): AnimationPanel[] {
  return sideBySideVariants(page, choice.variant).flatMap((index) => {
    const film = films[index];
    const variant = page.variants[index];
    const heat = variant?.heat[choice.role];
    if (!film || !variant || !heat) return [];
    const nodes = nodesOfMap(heat, page.time.msPerUnit);
    return { film: { ...film, ...nodes, data: null }, role: variant.standing, colour: variant.colour };
  });
}
