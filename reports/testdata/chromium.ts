import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { WAIT_LIMIT_MS } from '../../sim/testdata/time-limit.ts';

/** Where the browser of the tests is. */
export const CHROMIUM = process.env['CHROMIUM_PATH'] ?? '/usr/bin/chromium';
export const HAS_CHROMIUM = existsSync(CHROMIUM);

const FLAGS = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export function launch(): Promise<Browser> {
  return chromium.launch({ executablePath: CHROMIUM, args: FLAGS });
}

export interface Reader {
  readonly script?: boolean;
  readonly dark?: boolean;
  readonly width?: number;
  /** The pixels of the screen for each pixel of the page. */
  readonly scale?: number;
  /** What follows the `#` of the address. */
  readonly fragment?: string;
}

/** Opens a report with the network off; `complaints` gathers console errors, exceptions and breaches of the policy. */
export async function open(
  browser: Browser,
  file: string,
  reader: Reader = {},
): Promise<{ page: Page; complaints: string[] }> {
  const { script = true, dark = false, width = 1200, scale = 1, fragment } = reader;
  const context = await browser.newContext({
    offline: true,
    javaScriptEnabled: script,
    colorScheme: dark ? 'dark' : 'light',
    viewport: { width, height: 900 },
    deviceScaleFactor: scale,
  });
  context.setDefaultTimeout(WAIT_LIMIT_MS);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error' || message.type() === 'warning') complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('request', (request) => {
    if (!/^(?:file|data|blob):/.test(request.url())) complaints.push(`request ${request.url()}`);
  });
  await page.goto(`${pathToFileURL(file).href}${fragment === undefined ? '' : `#${fragment}`}`);
  if (script) await page.waitForSelector('html[data-ready]');
  return { page, complaints };
}
