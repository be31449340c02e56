import { createHash } from 'node:crypto';
import { readSource } from '../../../sim/packed-sources.ts';
import { type Html, html, rawHtml } from '../html.ts';
import { allReportsLink, topBar } from './top-bar.ts';

const SHEETS = [
  'document/style.css',
  'motion/motion.css',
  'first-screen/first-screen.css',
  'first-screen/events.css',
  'document/study.css',
];

/**
 * The style sheet of all pages. `style.css` defines the dark colours for readers who choose the dark theme. They are
 * repeated here for readers whose system prefers dark and who run no scripts. Print always uses the light colours.
 */
export async function pageStyle(): Promise<string> {
  const style = (await Promise.all(SHEETS.map((sheet) => readSource(`reports/page/${sheet}`)))).join('');
  const dark = /:root\[data-theme="dark"\] \{([^}]*)\}/.exec(style)?.[1]?.trim() ?? '';
  return `${style.replace(':root[data-theme="dark"] {', '@media screen { :root[data-theme="dark"] {').replace(dark, `${dark} }`)}
@media screen and (prefers-color-scheme: dark) { :root:not([data-theme]) { ${dark} } }
`;
}

/**
 * The hash by which a content security policy allows an inline style or script. Browsers turn each line end into a line
 * feed before they hash.
 */
export function cspHash(text: string): string {
  return `'sha256-${createHash('sha256').update(text.replace(/\r\n?/g, '\n')).digest('base64')}'`;
}

/** A self-contained page in the style of the reports, which runs no script. */
export function staticPageWithHeader(title: string, body: Html, index?: string): Promise<string> {
  return staticDocument(title, bodyWithTitle(title, body, index));
}

export async function staticDocument(title: string, body: Html): Promise<string> {
  const styles = await pageStyle();
  const policy = `default-src 'none'; style-src ${cspHash(styles)}`;
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${rawHtml(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title} · evenkeel</title><style>${rawHtml(styles)}</style></head>
<body>${body}</body></html>
`.text;
}

/** @param index - The link to the index of all reports. */
export function bodyWithTitle(title: string, body: Html, index?: string): Html {
  const link = allReportsLink(index);
  return html`${topBar(link)}<main><p class="eyebrow"></p><h1>${title}</h1>${body}</main>
${index && html`<footer>${link}</footer>`}`;
}
