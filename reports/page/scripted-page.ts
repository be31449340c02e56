import { pack, pageScripts } from './bundle.ts';
import { escapeHtml, type Html } from './html.ts';
import { digest, pageStyle } from './style.ts';

/** A self-contained page that `browser/app.ts` brings to life with this payload. */
export async function scriptedPage(title: string, body: Html, payload: object): Promise<string> {
  const [scripts, style] = await Promise.all([pageScripts(), pageStyle()]);
  // No eval: Vega runs by its interpreter. No network and no inline styles either, whatever a record's strings hold.
  const policy = [
    "default-src 'none'",
    `script-src ${digest(scripts.boot)} ${scripts.application.digest}`,
    `style-src ${digest(style)}`,
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');

  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="evenkeel">
<title>${escapeHtml(title.slice(0, 80))} · evenkeel</title>
<style>${style}</style>
<script>${scripts.boot}</script>
</head>
<body>
${body.text}
<script type="text/plain" id="payload">${pack(JSON.stringify(payload))}</script>
<script type="text/plain" id="application">${scripts.application.packed}</script>
</body>
</html>
`;
}
