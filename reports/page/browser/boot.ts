import { readCompressedPayload } from './payload.ts';

/**
 * The page's only uncompressed script. It sets the theme before the first paint, then unpacks and starts the
 * application, which the content security policy allows by its hash. If a step fails, the static page stays usable.
 */

const root = document.documentElement;
const [, chosen] = /[#&]theme=(dark|light)/.exec(location.hash) ?? [];
root.dataset['theme'] = chosen ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
// Without this class all views show at once, which would last until the application is unpacked.
root.classList.add('script');

document.addEventListener('DOMContentLoaded', async () => {
  try {
    const script = document.createElement('script');
    script.textContent = await readCompressedPayload('application');
    document.body.append(script);
  } catch (error) {
    root.classList.remove('script');
    throw error;
  }
});
