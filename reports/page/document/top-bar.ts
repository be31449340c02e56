import { type Html, html } from '../html.ts';

/** The link to the index of all reports, if there is one. */
export function allReportsLink(index: string | undefined): Html {
  return html`${index && html`<a class="other-page all-reports" href="${index}">All reports ↗</a>`}`;
}

/** The bar at the top of reports, studies and the playground. */
export function topBar(links: Html, controls?: Html): Html {
  return html`<nav aria-label="Page"><div><b class="brand">evenkeel</b><span class="links">
${links}</span>
${controls}</div></nav>`;
}
