import { readPackedBlock } from './payload.ts';

/**
 * The only script of the page that is not packed. It sets the theme before the first paint, then unpacks and starts the
 * application, whose digest the content security policy names. Where any of it fails the static page stays as it is.
 */

const root = document.documentElement;
const [, chosen] = /[#&]theme=(dark|light)/.exec(location.hash) ?? [];
root.dataset['theme'] = chosen ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');

document.addEventListener('DOMContentLoaded', async () => {
  const script = document.createElement('script');
  script.textContent = await readPackedBlock('application');
  document.body.append(script);
});
