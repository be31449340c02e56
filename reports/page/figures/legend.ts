import type { LegendEntry } from '../../charts/chart.ts';
import { HEAT_COLOUR_STEPS } from '../../charts/run-map/heat-scale.ts';
import { type Html, html } from '../html.ts';

const STEP_PX = 9;

/** The entries of a chart's legend. The browser draws them again when the reader switches the chart. */
export function legendHtml(entries: readonly LegendEntry[] = []): Html {
  return html`${entries.map(([shape, colour, label]) => {
    const widthPx = shape === 'ramp' ? HEAT_COLOUR_STEPS * STEP_PX : 18;
    const swatch = html`<svg width="${widthPx}" height="10" aria-hidden="true">${swatchOf(shape, colour)}</svg>`;
    return html`<span class="ramp">${shape === 'ramp' && '0'}${swatch}${label}</span>`;
  })}`;
}

function swatchOf(shape: LegendEntry[0], colour: string): Html {
  if (shape === 'pattern') return html`<rect width="18" height="10" fill="url(#state-${colour})"/>`;
  if (shape === 'ramp')
    return html`${Array.from(
      { length: HEAT_COLOUR_STEPS },
      (_, i) => html`<rect x="${i * STEP_PX}" width="${STEP_PX}" height="10" fill="var(--h${i})"/>`,
    )}`;
  const path = shape === 'outline' ? 'M1,1h16v8h-16z' : shape === 'tick' ? 'M14,0v10' : 'M0,5h18';
  return html`<path class="${shape}" d="${path}" stroke="var(--${colour})"/>`;
}
