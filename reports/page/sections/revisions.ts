import type { Comparison } from '../../../sim/record/schema.ts';
import { describeFirstDivergence, divergingSeeds } from '../../compare/statistics/revisions.ts';
import { type Html, html } from '../html.ts';
import { scopeLabel } from '../scope.ts';

/**
 * The section on the first event and the first decision in which two revisions differ. Null unless revisions are
 * compared.
 */
export function revisionDivergenceSection(comparison: Comparison): Html | null {
  const { revisions, baseline, seeds, environment } = comparison;
  if (revisions === undefined) return null;
  const diverged = divergingSeeds(comparison);
  const same = seeds.filter((seed) => !diverged.includes(seed));
  return html`<section id="revisions">${scopeLabel('whole run, all variants')}
<h2>Where do the revisions diverge?</h2>
<p class="look">Both ran the same scenario on the same seeds: up to the first event that differs, their event logs are equal; what comes after it may be its consequence.</p>
<dl class="replay">
<dt>First event</dt><dd>${describeFirstDivergence(comparison)}.</dd>
${revisions.parting === null ? null : html`<dt>First decision</dt><dd>${revisions.parting.decision === '' ? 'All decisions are the same' : revisions.parting.decision}.</dd>`}
<dt>Diverged</dt><dd>${diverged.length === 0 ? 'on no seed' : `on seed ${diverged.join(', ')}`}</dd>
<dt>Identical</dt><dd>${same.length === 0 ? 'on no seed' : `on seed ${same.join(', ')}`}</dd>
<dt>Code</dt><dd>${baseline}: commit <code>${revisions.base}</code>; here: ${environment.revision ?? 'unknown'}</dd>
<dt>Variant</dt><dd>${revisions.variant}</dd>
</dl></section>`;
}
