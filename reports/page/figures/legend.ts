import type { LegendEntry } from '../../charts/chart.ts';
import { type Html, html } from '../html.ts';

/** The entries of a chart's legend. The browser draws them again when the reader switches the chart. */
export function legendHtml(entries: readonly LegendEntry[] = []): Html {
  return html`${entries.map(
    ([shape, colour, label]) =>
      html`<span class="ramp"><svg width="18" height="10" aria-hidden="true"><path class="${shape}" d="M0,5h18" stroke="var(--${colour})"/></svg>${label}</span>`,
  )}`;
}
