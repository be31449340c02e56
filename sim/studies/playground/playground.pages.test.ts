import { readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { AxeResults } from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { HAS_CHROMIUM, launch, open, type Reader } from '../../../reports/testdata/chromium.ts';
import type { Comparison } from '../../record/schema.ts';
import { evenkeel, shell } from '../../testdata/command-line.ts';
import { folderForFile } from '../../testdata/folders.ts';

const OWN_PARTS = 'sim/studies/playground/testdata/own-parts.ts';
const sets = (...settings: string[]) => settings.flatMap((setting) => ['--set', setting]);
const SHORT = sets('duration=4s', 'warmup=1s', 'faults.0.at=1s');

describe.skipIf(!HAS_CHROMIUM)('the playground', () => {
  let browser: Browser;
  const out = folderForFile();
  beforeAll(async () => {
    browser = await launch();
  });
  afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
  afterAll(async () => {
    await browser?.close();
  });

  const compare = (words: readonly string[]) =>
    evenkeel('compare', ...words, '--playground', '--seeds', '3,', '--jobs', '1', '--out', out, '--json');

  async function opened(words: readonly string[], reader?: Reader) {
    const { stdout, stderr } = await compare(words);
    expect(stderr).toBe('');
    const { playground, report } = JSON.parse(stdout);
    const { page, complaints } = await open(browser, resolve(playground), reader);
    return { page, complaints, playground, report, inNode: fingerprintsIn(stdout) };
  }

  it.each([
    ['web-day', '--variants', 'random,power-of-two', ...SHORT, ...sets('faults.1.at=2s')],
    ['node-loss', '--variants', 'default', ...SHORT, ...sets('traffic.keys.count=200')],
    [
      'flash-crowd',
      '--balancers',
      'c3,peak-ewma',
      ...sets(
        'duration=3s',
        'warmup=1s',
        'traffic.keys.count=200',
        'traffic.phases=[{"kind":"diurnal","period":"2s"}]',
      ),
    ],
  ])("computes Node's fingerprints of %s, and stores none", { tags: 'full' }, async (...words) => {
    const { page, complaints, playground, report, inNode } = await opened(words);
    expect(await fingerprintsOn(page)).toEqual(inNode);
    expect(complaints).toEqual([]);
    const text = await readFile(playground, 'utf8');
    const blocks = Array.from(text.matchAll(/H4sI[\w+/=]+/g), ([block]) => gunzipSync(Buffer.from(block, 'base64')));
    expect(blocks).toHaveLength(4);
    expect(Object.values(inNode).filter((each) => [text, ...blocks].join().includes(each))).toEqual([]);
    expect(text.length).toBeLessThan(3_000_000);
    expect((await readFile(report, 'utf8')).includes('href="playground.html"')).toBe(true);
  });

  it('runs plugins, and copies a scenario whose command repeats the edited runs', { tags: 'full' }, async () => {
    const { page, complaints, inNode } = await opened([OWN_PARTS], { width: 400, dark: true });
    expect(await fingerprintsOn(page)).toEqual(inNode);
    expect(await page.innerText('h1')).toBe('Does </script><b>text</b> stay text?');

    const injectFault = (verb: string, tile: number) => async () => {
      await page.locator('.tile').nth(tile).click();
      await page.getByRole('button', { name: `${verb} data-` }).click();
    };
    const edits = [
      async () => {
        await page.getByLabel('Second side', { exact: true }).selectOption('balancer');
        await page.getByLabel('Second side: balancer').selectOption('balancer=ring-hash');
      },
      () => enter(page, 'load', '150'),
      () => enter(page, 'seed', '7'),
      injectFault('Slow', 0),
      () => enter(page, 'for', '0.25'),
      injectFault('Crash', 2),
      injectFault('Drain', 4),
      () => enter(page, 'duration', '5'),
    ];
    let shown = inNode;
    for (const edit of edits) {
      const before = Object.values(shown);
      await edit();
      shown = await fingerprintsOn(page);
      expect(before).not.toContain(shown['balancer=ring-hash']);
    }

    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: 'Copy scenario' }).click();
    await page.getByText('Copied.').waitFor();
    const file = join(out, 'own-parts-edited.yaml');
    await writeFile(file, await page.evaluate<string>('navigator.clipboard.readText()'));
    const command = (await page.innerText('#command')).replace('own-parts-edited.yaml', file);
    const { stdout } = await shell(`npm_config_loglevel=silent ${command} --json --no-cache --jobs 1 --out ${out}`);
    expect(fingerprintsIn(stdout)).toEqual(shown);

    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(400);
    await page.evaluate(createRequire(import.meta.url)('axe-core').source);
    const { violations }: AxeResults = await page.evaluate('axe.run(document)');
    const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
    expect(serious.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
    expect(complaints).toEqual([]);
  });

  it('loses a node for good, and shows its whole repair', async () => {
    const slowly = sets('faults=[]', 'traffic.rate=20', 'cluster.settings.metadata.transfers.bytesPerSecond=30KiB');
    const { page, complaints } = await opened([OWN_PARTS, '--variants', "it's <i>mine</i>", ...slowly], { width: 400 });
    await fingerprintsOn(page);
    await page.locator('.tile').first().click();
    await page.getByRole('button', { name: 'Lose data-1' }).click();
    const guessed = Number(await page.inputValue('[name="duration"]'));
    await fingerprintsOn(page);
    expect(Number(await page.inputValue('[name="duration"]'))).toBeGreaterThan(guessed);
    expect(await page.innerText('.moving')).toMatch(/\d+ under-replicated, .*moving/);
    const [state, heading] = await Promise.all(['.moving', '.who'].map((each) => page.locator(each).boundingBox()));
    expect(Number(state?.y) + Number(state?.height)).toBeLessThanOrEqual(Number(heading?.y) + Number(heading?.height));
    expect(await page.locator('.arc').count()).toBeGreaterThan(0);
    expect(await page.innerText('#figures')).toContain('Time to repair');
    await page.getByLabel('Moment').press('End');
    expect(await page.locator('.moving').count()).toBe(0);
    expect(complaints).toEqual([]);
  });

  it('keeps the edits of a cluster of hosts in its address, and explains an address that it cannot use', {
    tags: 'full',
  }, async () => {
    const groups = { old: { hosts: 3 }, new: { hosts: 1, standby: true } };
    const faults = [{ kind: 'add-nodes', target: 'group:new', at: '1s' }];
    const hosts = sets(
      `cluster.data=${JSON.stringify({ disksPerHost: 2, groups })}`,
      `faults=${JSON.stringify(faults)}`,
    );
    const { page, complaints, inNode } = await opened([OWN_PARTS, ...hosts, ...sets('traffic.rate=30')]);
    expect(await fingerprintsOn(page)).toEqual(inNode);
    await page.locator('.tile[data-node="data-2"]').first().click();
    await page.getByRole('button', { name: 'Slow data-2' }).dblclick();
    expect(await page.locator('#faults li').count()).toBe(1);
    await enter(page, 'factor', '1');
    expect(await page.locator('#trials li').count()).toBe(0);
    await enter(page, 'factor', '4');
    await enter(page, 'at', '1.5');
    await enter(page, 'seed', '7');
    await page.getByLabel('Second side', { exact: true }).selectOption('balancer');
    const edited = await fingerprintsOn(page);
    expect(Object.keys(edited)).toHaveLength(2);
    const address = page.url();
    expect(address).toMatch(/&seed=7&slow=data-2&factor=4&at=1\.5$/);

    await page.getByRole('link', { name: 'Report', exact: true }).click();
    await page.getByRole('link', { name: 'All reports' }).first().click();
    await page.getByRole('heading', { name: 'Reports' }).waitFor();
    await page.goBack();
    await page.goBack();
    await page.reload();
    expect(await fingerprintsOn(page)).toEqual(edited);
    expect(await page.innerText('#faults b')).toBe('Slow disk on data-2');

    for (const [fragment, problem] of [
      ['seed=7&crash=data-99&at=1', 'this cluster has no node, host, rack or zone “data-99”'],
      ['seed=7&crash=data-1&at=9', '“at” is 9, but must be a number from 0 to 2.999'],
    ]) {
      await page.goto(address.replace(/#.*/, `#${fragment}`));
      await page.getByRole('alert').getByText(`${problem}.`).waitFor();
      expect(await fingerprintsOn(page)).toEqual(inNode);
    }
    await page.goto(address);
    await page.getByRole('alert').waitFor({ state: 'hidden' });
    expect(await fingerprintsOn(page)).toEqual(edited);
    await page.locator('.tile[data-node="data-2"]').first().click();
    await page.getByRole('button', { name: 'Crash old-1' }).click();
    await fingerprintsOn(page);
    expect(page.url()).toContain('&crash=host%3Aold-1&at=');
    expect(await page.locator('#faults b').last().innerText()).toBe('Crash of old-1');
    expect(await page.innerText('.clock')).toContain('crash of old-1');
    expect(complaints).toEqual([]);
  });

  it('offers a variant that failed in the comparison, and gives its error', async () => {
    const file = join(out, 'broken.mjs');
    const create = "create: () => ({ update() {}, onDone() {}, pick() { throw new Error('no pick'); } })";
    await writeFile(file, `export default { name: 'broken', ${create} };`);
    const { stdout } = await compare([OWN_PARTS, '--balancers', `random,${file}`, ...sets('faults=[]')]);
    const { page } = await open(browser, resolve(JSON.parse(stdout).playground), { fragment: 'side=broken' });
    expect(await page.innerText('p.warnings')).toMatch(/broken failed on seed 3: .*no pick/);
    await fingerprintsOn(page);
    expect(await page.innerText('#trials')).toMatch(/broken failed: .*pick threw: no pick/);
  });

  it('names an algorithm that hangs, stops it, says why one fails, and marks the picture as outdated meanwhile', {
    tags: 'full',
  }, async () => {
    const file = join(out, 'fragile.mjs');
    const pick = "pick([first]) { if (++picks > 2000) { while (hangs); throw new Error('too many'); } return first; }";
    const create = `create() { let picks = Math.log(1); return { update() {}, onDone() {}, ${pick} }; }`;
    const hanging = join(out, 'hanging.mjs');
    for (const each of [file, hanging])
      await writeFile(each, `const hangs = ${each === hanging}; export default { name: 'fragile', ${create} };`);
    const { page, inNode } = await opened([OWN_PARTS, '--balancers', `${file},${hanging}`, ...sets('faults=[]')]);
    expect(await page.innerText('p.warnings')).toContain('uses Math.log');
    await fingerprintsOn(page);
    await enter(page, 'load', '1500');
    expect(await page.innerText('#trials .failed')).toContain('pick threw: too many');
    await page.getByText('hanging may hang in balancer "fragile"').waitFor();
    await page.getByRole('button', { name: 'Stop' }).click();
    expect(await page.innerText('#trials .stopped')).toBe('hanging stopped');
    expect(await page.getByText('those of an earlier run').isVisible()).toBe(true);
    expect(await page.textContent('#yaml')).toContain('rate: 2250');
    await enter(page, 'load', '-5');
    expect(await fingerprintsOn(page)).toEqual({});
    await enter(page, 'load', '100');
    expect(await fingerprintsOn(page)).toEqual(inNode);
    expect(await page.getByText('those of an earlier run').isVisible()).toBe(false);
  });

  it('is left out with a log, in one line', async () => {
    const log = sets('traffic={"trace":"scenarios/examples/nginx.log.gz","rate":100}', 'faults=[]');
    const { code, stdout, stderr } = await compare([OWN_PARTS, '--balancers', 'random', ...log]);
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: expect.stringMatching(/^no playground: .*trace profile.*\n$/),
    });
    expect((await readFile(JSON.parse(stdout).report, 'utf8')).includes('playground.html')).toBe(false);
  });
});

async function enter(page: Page, name: string, value: string): Promise<void> {
  await page.fill(`[name="${name}"]`, value);
  await page.press(`[name="${name}"]`, 'Enter');
}

function fingerprintsIn(json: string): Record<string, string> {
  const { trials }: Comparison = JSON.parse(json).comparison;
  return Object.fromEntries(trials.map(({ variant, fingerprint }) => [variant, fingerprint]));
}

async function fingerprintsOn(page: Page): Promise<Record<string, string>> {
  await page.waitForSelector('#trials[aria-busy="false"]', { state: 'attached' });
  const lines = await page.locator('#fingerprints li').allInnerTexts();
  return Object.fromEntries(lines.map((line) => line.split(/ seed \d+, fingerprint /)));
}
