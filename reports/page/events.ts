import { variantSwitch } from '../charts/chart.ts';
import type { PageData } from '../charts/model.ts';
import { switches } from './figure.ts';
import { type Html, html } from './html.ts';

/** A list of everything that happened, which the page's script fills and filters. */
export function eventList(page: PageData): Html {
  return html`<h2>What happened to a node, and when?</h2>
<p class="look">Everything in the chosen window of time, in order. Filter by node, kind or words: <code>node:data-3</code>, <code>kind:move repair</code>, <code>"partition 37"</code>. Click a time to see the cluster at that instant.</p>
<p class="plain muted">This list needs scripts; those of moves, hotspots and decisions don’t.</p>
${switches(variantSwitch(page), page)}
<div class="filter"><input type="search" aria-label="Filter events" placeholder="node:… kind:… words" spellcheck="false" autocomplete="off"><output aria-live="polite"></output></div>
<div class="scroll events" tabindex="0" role="region" aria-label="Events"><table><thead><tr><th>At</th><th class="text">Kind</th><th class="text">What</th></tr></thead><tbody></tbody></table></div>`;
}
