import { formatNumber, shorten } from '../../answer/format.ts';
import { type Html, html } from '../html.ts';
import type { AnimationClip } from './clip.ts';
import { type AnimationPanel, panelColourClass } from './scene.ts';

const TITLE_PX = 17;
/** The minimum height of a non-empty layer, so that one failed request among thousands is still visible. */
const MIN_LAYER_PX = 3;

interface Place {
  readonly top: number;
  /** The height of one run's stacked chart, including its title. */
  readonly heightPx: number;
  readonly endMs: number;
}

/**
 * A stacked area chart of lost, slow and good requests for each run. Lost requests are at the bottom, where they are
 * easiest to read.
 */
export function requestOutcomeCharts(panels: readonly AnimationPanel[], { top, heightPx, endMs }: Place): Html[] {
  const peakPerS = Math.max(1, ...panels.flatMap(({ film }) => upperEdges(film).good));
  const plotPx = heightPx - TITLE_PX;
  return panels.map((panel, side) => {
    const { film: animation } = panel;
    const plotTop = top + side * heightPx + TITLE_PX;
    const layers = Object.entries(upperEdges(animation)).map(([kind, rates]) => {
      const steps = rates.map((perS, frame) => {
        const px = perS === 0 ? 0 : Math.max(MIN_LAYER_PX, (plotPx * perS) / peakPerS);
        return `V${Number((plotPx - px).toFixed(1))}H${Math.min(frame + 1, animation.durationMs / animation.frameMs)}`;
      });
      return rates.some(Boolean) && html`<path class="sent-${kind}" d="M0,${plotPx}${steps}V${plotPx}"/>`;
    });
    const name = panels.length > 1 && html`<tspan>${shorten(animation.variant, 24)}</tspan>: `;
    const viewBox = `0 0 ${endMs / animation.frameMs} ${plotPx}`;
    return html`<g class="stack ${panelColourClass(panel, side)}">
<svg y="${plotTop}" height="${plotPx}" viewBox="${viewBox}" preserveAspectRatio="none">${layers}</svg>
<text x="-7" y="${plotTop + 8}" text-anchor="end">${formatNumber(peakPerS, 2)}/s</text>
<text class="title" x="100%" y="${plotTop - 3}">${name}requests sent</text></g>`;
  });
}

/** The upper edge of each layer in requests a second, in the order of painting. */
function upperEdges({ clients: { failed, answered }, frameMs, durationMs }: AnimationClip) {
  const stack = (...layers: (readonly number[] | undefined)[]) =>
    failed.map((lost, frame) => {
      const requests = layers.reduce((sum, layer) => sum + (layer?.[frame] ?? 0), lost);
      return (1_000 * requests) / Math.min(frameMs, durationMs - frame * frameMs);
    });
  return { good: stack(answered?.slow, answered?.good), slow: stack(answered?.slow), lost: stack() };
}
