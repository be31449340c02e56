import { readSource } from '../../sim/packed-sources.ts';
import { bodyWithTitle, cspHash, pageStyle } from '../page/document/style.ts';
import { type Html, html, rawHtml } from '../page/html.ts';
import type { GradedStart, MeasuredTrait } from './grade.ts';
import { showRun } from './run.ts';
import { SCRIPT } from './script.ts';

/** A trait that an algorithm does not do well, or that has got worse. */
export interface Flaw {
  readonly trait: MeasuredTrait;
  readonly start: GradedStart;
  /** A sentence without a full stop about another algorithm or version; empty if there is none. */
  readonly comparison: string;
}

const MAX_FLAWS = 5;

/** A self-contained page that may hold lists of flaws and matrices. */
export async function traitsDocument(title: string, body: Html, index?: string): Promise<string> {
  const styles = (await pageStyle()) + (await readSource('reports/page/document/traits.css'));
  const policy = `default-src 'none'; style-src ${cspHash(styles)}; script-src ${cspHash(SCRIPT)}`;
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${rawHtml(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title} · evenkeel</title>
<style>${rawHtml(styles)}</style></head>
<body>${bodyWithTitle(title, body, index)}<script>${rawHtml(SCRIPT)}</script></body></html>
`.text;
}

/** The first few flaws, each with its run. */
export function flawList(title: string, flaws: readonly Flaw[]): Html {
  if (flaws.length === 0) return html``;
  return html`<section><h2>${title}</h2><ol class="flaws">${flaws.slice(0, MAX_FLAWS).map(flawItem)}</ol></section>`;
}

function flawItem({ trait, start, comparison }: Flaw): Html {
  const { sentences, picture } = showRun(trait, start);
  return html`<li><div><h3>${trait.name} <span class="${start.grade}">${start.grade}</span></h3>
${sentences.map((text) => html`<p>${text}</p>`)}${comparison === '' ? '' : html`<p>${comparison}.</p>`}</div>
${picture === undefined ? '' : html`<div class="bars" data-picture="${JSON.stringify(picture)}"></div>`}</li>`;
}
