import { type Html, html } from './html.ts';

/** For each label, what its part ignores of the reader's selection: the time window, or the variant too. */
const SCOPES = {
  'whole run': 'whole-run',
  'worst window only': 'whole-run',
  'whole run, all variants': 'whole-run all-variants',
  'whole run, whichever variant is chosen': 'whole-run all-variants',
} as const;

/** The label of a figure, section or view that cannot follow the reader's selection. It is their first child. */
export function scopeLabel(words: keyof typeof SCOPES): Html {
  return html`<span class="scope" data-scope="${SCOPES[words]}">${words}</span>`;
}
