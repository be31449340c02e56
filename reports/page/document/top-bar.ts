import { type Html, html } from '../html.ts';

/** The bar at the top of reports, studies and the playground. */
export function topBar(links: Html, controls?: Html): Html {
  return html`<nav aria-label="Page"><div><b class="brand">evenkeel</b><span class="links">
${links}</span>
${controls}</div></nav>`;
}
