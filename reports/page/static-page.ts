import { type Html, html, raw } from './html.ts';
import { digest, pageStyle } from './style.ts';

/** A self-contained page in the style of the reports, which runs no script. */
export async function staticPage(title: string, body: Html): Promise<string> {
  const styles = await pageStyle();
  const policy = `default-src 'none'; style-src ${digest(styles)}`;
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="${raw(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title} · evenkeel</title><style>${raw(styles)}</style></head>
<body><main><p class="eyebrow">evenkeel</p><h1>${title}</h1>
${body}</main></body></html>
`.text;
}
