import type { LegendEntry } from '../charts/chart.ts';
import { HEAT_COLOUR_STEPS } from '../charts/run-map/heat-scale.ts';
import { type Html, html, rawHtml } from './html.ts';

const STEP_PX = 9;
const ZERO_PX = 12;
const WIDTH_PX = 18;
const STROKES = {
  area: 'd="M0,5h18" stroke-width="10"',
  shade: 'd="M0,5h18" stroke-width="10" opacity="0.2"',
  line: 'd="M0,5h18" stroke-width="2"',
  dashes: 'd="M0,5h18" stroke-width="2" stroke-dasharray="5 3"',
  dots: 'd="M0,5h18" stroke-width="2" stroke-dasharray="2 3"',
  outline: 'd="M1,1h16v8h-16z" fill="none"',
  tick: 'd="M14,0v10" stroke-width="2"',
};

/** The entries of a chart's legend. The browser draws them again when the reader switches the chart. */
export function legendHtml(entries: readonly LegendEntry[] = []): Html {
  return html`${entries.map(([shape, colour, label]) => {
    const { widthPx, marks } = swatchOf(shape, colour);
    return html`<span class="ramp"><svg width="${widthPx}"
 height="10" aria-hidden="true">${marks}</svg>${label}</span>`;
  })}`;
}

/** The SVG marks of a swatch, 10 pixels high. They need no style sheet, so that a saved picture can have them too. */
export function swatchOf(shape: LegendEntry[0], colour: string): { widthPx: number; marks: Html } {
  if (shape === 'pattern')
    return { widthPx: WIDTH_PX, marks: html`<rect width="${WIDTH_PX}" height="10" fill="url(#state-${colour})"/>` };
  if (shape !== 'ramp')
    return { widthPx: WIDTH_PX, marks: html`<path ${rawHtml(STROKES[shape])} stroke="var(--${colour})"/>` };
  const steps = Array.from(
    { length: HEAT_COLOUR_STEPS },
    (_, i) => html`<rect x="${ZERO_PX + i * STEP_PX}" width="${STEP_PX}" height="10" fill="var(--h${i})"/>`,
  );
  const marks = html`<text y="9.5" font-size="12" fill="var(--muted)">0</text>${steps}`;
  return { widthPx: ZERO_PX + HEAT_COLOUR_STEPS * STEP_PX, marks };
}

/** The SVG fill patterns for nodes that are not up. */
export const NODE_STATE_DEFINITIONS = rawHtml(`<defs>
<pattern id="state-down" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
<rect width="6" height="6" fill="var(--page)"/><rect width="2.4" height="6" fill="var(--state)"/></pattern>
<pattern id="state-draining" width="8" height="8" patternUnits="userSpaceOnUse">
<rect width="8" height="1.6" y="3" fill="var(--state)"/></pattern>
<pattern id="state-paused" width="6" height="6" patternUnits="userSpaceOnUse">
<circle cx="3" cy="3" r="1.5" fill="var(--state)"/></pattern>
</defs>`);

/** A page defines the patterns once. */
export const NODE_STATE_PATTERNS = html`<svg width="0" height="0" aria-hidden="true" class="patterns">
${NODE_STATE_DEFINITIONS}</svg>`;
