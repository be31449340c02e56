import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { HAS_CHROMIUM, launch, open } from '../../reports/testdata/chromium.ts';
import { HOME } from '../installation.ts';
import { createProject, runInProject } from '../testdata/example-project.ts';
import { folderForTest } from '../testdata/folders.ts';

/**
 * The pictures of the README and the manual are screenshots, which `npm run generate -- pictures` takes. Their pixels
 * depend on the machine's fonts, so the test compares a digest of the markup and styles that each picture shows.
 */

interface Picture {
  readonly commands: string;
  readonly exitCode?: number;
  /** The page that the commands write, below `reports/out`. */
  readonly file: string;
  /** The selectors of the elements that the picture shows. */
  readonly parts: readonly string[];
}

const FOLDER = join(HOME, 'sim/docs/pictures');
const MARGIN_PX = 8;
const RUN_MAP = ['.run-map .plot', '.run-map .below'];

const PICTURES: Readonly<Record<string, Picture>> = {
  week: {
    commands: 'npx --no-install evenkeel run week',
    file: 'runs/week/report.html',
    parts: RUN_MAP,
  },
  demo: {
    commands: 'npx --no-install evenkeel compare demo',
    file: 'demo/report.html',
    parts: ['nav .links', '.eyebrow', '.headline', '.lines', '.standing', ...RUN_MAP],
  },
  'hot-spot': {
    commands: 'npx --no-install evenkeel compare hot-spot --variants none,heat-split,hot-keys',
    file: 'hot-spot/report.html',
    parts: RUN_MAP,
  },
  'what-if': {
    commands: 'npx --no-install evenkeel what-if --cluster scenarios/examples/small-24 --lose host05',
    exitCode: 1,
    file: 'what-if/report.html',
    parts: ['.first .picture'],
  },
  gate: {
    commands: `npx --no-install evenkeel init
      npx --no-install evenkeel gate accept --reason "The first version"
      git init --quiet && git add . && git -c user.name=Test -c user.email=test@example.com commit --quiet -m First
      sed -i.bak 's/Math.min/Math.max/' scenarios/my-balancer.ts
      npx --no-install evenkeel gate`,
    exitCode: 1,
    file: 'gate/my-cluster/gate.html',
    parts: ['h1', '.answer', '.lede', '.seeds', '.run-map'],
  },
};

it('has commands for every picture of the manual', () => {
  const drawn = Object.keys(PICTURES).map((name) => `${name}.png`);
  expect(readdirSync(FOLDER).sort()).toEqual(drawn.sort());
});

describe.skipIf(!HAS_CHROMIUM)('the picture', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
  });
  afterAll(() => browser?.close());

  for (const [name, { commands, exitCode = 0, file, parts }] of Object.entries(PICTURES))
    it(`${name} shows what its commands write today`, { tags: name === 'week' ? [] : 'full' }, async ({ expect }) => {
      const project = folderForTest();
      await createProject(project);
      const { code, stdout, stderr } = await runInProject(project, commands);
      expect(code, stdout + stderr).toBe(exitCode);

      // The page's script would draw the charts again, to fit the machine's fonts.
      const { page } = await open(browser, join(project, 'reports/out', file), { script: false, scale: 1.5 });
      const digest = await digestOf(page, ['style', ...parts]);
      if (expect.getState().snapshotState.snapshotUpdateState === 'all')
        await takeScreenshot(page, parts, join(FOLDER, `${name}.png`));
      await expect(digest, 'run npm run generate -- pictures').toMatchFileSnapshot(`testdata/pictures/${name}.sha256`);
    });
});

async function digestOf(page: Page, selectors: readonly string[]): Promise<string> {
  const hash = createHash('sha256');
  for (const selector of selectors) hash.update(await page.locator(selector).first().innerHTML());
  return `${hash.digest('hex')}\n`;
}

async function takeScreenshot(page: Page, parts: readonly string[], path: string): Promise<void> {
  const found = await Promise.all(parts.map((part) => page.locator(part).first().boundingBox()));
  const boxes = found.flatMap((box) => box ?? []);
  const x = Math.min(...boxes.map((box) => box.x)) - MARGIN_PX;
  const y = Math.max(0, Math.min(...boxes.map((box) => box.y)) - MARGIN_PX);
  const width = Math.max(...boxes.map((box) => box.x + box.width)) + MARGIN_PX - x;
  const height = Math.max(...boxes.map((box) => box.y + box.height)) + MARGIN_PX - y;
  await page.screenshot({ path, fullPage: true, clip: { x, y, width, height } });
}
