import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { csvParse } from 'd3-dsv';
import type { Browser, Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { folderForFile } from '../../sim/testdata/folders.ts';
import { HAS_CHROMIUM, launch, open } from '../testdata/chromium.ts';
import { longRecord } from '../testdata/long-record.ts';
import { syntheticComparison } from '../testdata/synthetic.ts';
import { writeReport } from './report.ts';

const VARIANTS = ['random', 'p2c'];
const VIEWS = ['answer', 'hotspots', 'latency', 'moves', 'events', 'statistics'];
const MAP = '[data-chart="heatmap"]';
/** The only parts that may ignore the selection. */
const MAY_HAVE_LABEL = ['asked', 'chart-percentiles', 'move-time', 'more-on-moves', 'steps', 'statistics'];

const { comparison, records } = syntheticComparison({ variants: VARIANTS, seeds: 1, buckets: 60, dataNodes: 6 });
const RECORDS = {
  'an ordinary run': async () => records,
  'a long run': () => Promise.all(VARIANTS.map((variant) => longRecord('heal-a-terabyte.yaml', variant, 1))),
};

/** Each visible figure, table and list of the open view: what it shows, and what its labels say that it ignores. */
const PARTS = `[...document.querySelectorAll('.view.shown :is(figure, table, dl):not(figure *, header :not(figure))')]
  .filter((part) => part.checkVisibility())
  .map((part) => ({
    name: part.closest('[id]').id,
    text: part.textContent,
    look: part.innerText + [...part.querySelectorAll('svg')].map((svg) => svg.innerHTML),
    ignores: [...document.querySelectorAll('[data-scope]')]
      .filter((label) => label.checkVisibility() && label.parentElement.contains(part))
      .map((label) => label.dataset.scope).join(),
  }))`;
type Part = Record<'name' | 'text' | 'look' | 'ignores', string>;

describe.skipIf(!HAS_CHROMIUM).each(Object.entries(RECORDS))('the report of %s', (name, recordsOf) => {
  const tags = name === 'an ordinary run' ? [] : 'full';
  const folder = folderForFile();
  let browser: Browser;
  let page: Page;
  let complaints: string[];
  beforeAll(async () => {
    const { path } = await writeReport({ comparison, records: await recordsOf() }, join(folder, name, 'report.html'));
    browser = await launch();
    ({ page, complaints } = await open(browser, path));
  });
  // Some tests edit or resize the page. Loading it again is cheaper than opening a new one.
  beforeEach(async () => {
    await page.setViewportSize({ width: 1200, height: 900 });
    await go({ view: 'answer' });
    await page.reload();
    await page.waitForSelector('html[data-ready]');
  });
  afterAll(async () => {
    await browser?.close();
    expect(complaints).toEqual([]);
  });

  /** A test of what does not depend on the engine. */
  const once = (title: string, test: () => Promise<void>) => name === 'an ordinary run' && it(title, test);

  /** Pastes an address, and waits until the page is drawn. */
  async function go(keys: Record<string, string>): Promise<void> {
    await page.evaluate(`location.hash = '${new URLSearchParams(keys)}'`);
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
  }
  const address = async () =>
    Object.fromEntries(new URLSearchParams(await page.evaluate<string>('location.hash.slice(1)')));
  async function save(figure: Locator, form: string): Promise<string> {
    const [file] = await Promise.all([page.waitForEvent('download'), figure.locator(`[data-value=${form}]`).click()]);
    // Browsers refuse more than ten downloads in a second.
    await page.waitForTimeout(100);
    return readFile(await file.path(), 'utf8');
  }
  async function pointAt(node: string, dx: number): Promise<[number, number]> {
    const label = page.locator(`${MAP} text`, { hasText: new RegExp(`^${node}$`) }).first();
    await label.scrollIntoViewIfNeeded();
    const { x = 0, y = 0, width = 0, height = 0 } = (await label.boundingBox()) ?? {};
    return [x + width + dx, y + height / 2];
  }

  it('has a label only on the parts that cannot follow the selection', async () => {
    const labelled: string[] = await page.evaluate(
      "[...document.querySelectorAll('[data-scope]')].map((label) => label.parentElement.id)",
    );
    expect(labelled.filter((id) => !MAY_HAVE_LABEL.includes(id))).toEqual([]);
    expect(labelled).toEqual(expect.arrayContaining(['chart-percentiles', 'statistics']));
  });

  it.each(VIEWS)('follows the window and the variant in all other parts of the view %s', { tags }, async (view) => {
    const end: number = await page.evaluate('evenkeel.page.time.end');
    const unchanged = async (...selections: Record<string, string>[]) => {
      const states: Part[][] = [];
      for (const keys of selections) states.push(await go({ view, ...keys }).then(() => page.evaluate<Part[]>(PARTS)));
      return states.flat().filter(({ look }) => states.every((parts) => parts.some((each) => each.look === look)));
    };
    const inTime = await unchanged({}, { window: `0-${end / 3}` }, { window: `${(2 * end) / 3}-${end}` });
    expect(inTime.filter(({ ignores }) => !ignores.includes('whole-run')).map((part) => part.name)).toEqual([]);
    const byVariant = await unchanged(...VARIANTS.map((variant) => ({ variant })));
    const astray = byVariant.filter(
      ({ text, ignores }) => !ignores.includes('all-variants') && !VARIANTS.every((each) => text.includes(each)),
    );
    expect(astray.map((part) => part.name)).toEqual([]);
  });

  once('gives the command that replays the chosen variant', async () => {
    for (const { variant, command } of records) {
      await go({ view: 'statistics', variant: variant.name });
      expect(await page.locator('#replay [data-of-variant]:visible').allTextContents()).toEqual([command]);
    }
  });

  it('has the same value in the tooltip, the table, the CSV and the animation', async () => {
    const csv = csvParse(await save(page.locator(MAP), 'csv'));
    const [from = '', to = ''] = csv.columns.filter((title) => title.endsWith('into the run'));
    await page.click(`${MAP} .behind summary`);
    for (const dx of [40, 620]) {
      await go({ view: 'answer' });
      await page.mouse.click(...(await pointAt('data-2', dx)));
      const tooltip = page.locator('.tooltip:visible');
      const [, percent] = /([\d.]+)\s% busy/.exec((await tooltip.textContent()) ?? '') ?? [];
      const { y = 0, height = Infinity } = (await tooltip.boundingBox()) ?? {};
      expect(y + height).toBeLessThanOrEqual(page.viewportSize()?.height ?? 0);

      const { node, at } = await address();
      const own = csv.filter((row) => row['node'] === node);
      const step = own.findIndex((row) => Number(row[from]) <= Number(at) && Number(at) < Number(row[to]));
      expect(own[step]).toMatchObject({ node: 'data-2', variant: 'random', seed: '1', value: percent, unit: '%' });
      const cells = await page.locator(`${MAP} tbody tr`).nth(step).locator('td').allTextContents();
      expect(cells.slice(-3, -1)).toEqual([percent, '%']);
      await page.click('nav [href="#hotspots"]');
      await expect.poll(() => page.textContent('.tile.selected title')).toContain(`data-2: ${percent} % busy`);
    }
  });

  it('saves pictures and tables that stand alone', { tags }, async () => {
    for (const view of VIEWS) {
      await go({ view, variant: 'p2c' });
      for (const figure of await page.locator('[data-chart]:visible').all()) {
        const svg = await save(figure, 'svg');
        const text: string = await page.evaluate(
          `[...new DOMParser().parseFromString(${JSON.stringify(svg)}, 'image/svg+xml').querySelectorAll('text')]
            .map((each) => each.textContent).join(' ')`,
        );
        const legend = await figure.locator('.legend > span').allTextContents();
        const title = await figure.locator('.title').allTextContents();
        for (const words of [...title, ...legend, 'Scenario ', 'p2c', 'seed 1'])
          expect(text).toContain(words.replace(/^0/, ''));
        expect(svg).not.toMatch(/var\(|<style|(fill|stroke)=""/);
        const csv = await save(figure, 'csv');
        expect(csv).toMatch(/^scenario,variant,seed,.*(unit|, ms|, bytes|, share)/);
        expect(csv).not.toMatch(/\.\d{10}/);
      }
    }
  });

  once('changes only the view on Back and Forward', async () => {
    await page.click('nav [href="#hotspots"]');
    await page.selectOption('nav select', { index: 1 - Number(await page.inputValue('nav select')) });
    await page.click('[data-act="theme"]');
    await page.locator('.tile').first().click();
    const chosen = await address();
    expect(Object.keys(chosen)).toEqual(['view', 'variant', 'node', 'theme']);
    await page.goBack();
    await expect.poll(address).toEqual({ ...chosen, view: 'answer' });
    await page.goForward();
    await expect.poll(address).toEqual(chosen);
  });

  once('shows the whole run on Esc, but in the filter only clears the filter', async () => {
    const end: number = await page.evaluate('evenkeel.page.time.end');
    await go({ view: 'events', window: `0-${end / 2}`, node: 'data-2', events: 'kind:move' });
    await page.press('#events input', 'Escape');
    await expect.poll(async () => Object.keys(await address())).toEqual(['view', 'window', 'node']);
    for (const _time of [1, 2]) {
      await page.press('nav select', 'Escape');
      expect(await address()).toEqual({ view: 'events' });
    }
  });

  it('keeps the chosen window on the way from Moves to the log', async () => {
    await go({ view: 'moves', window: '0.1-0.9' });
    await page.click('#moved a[href*="events="]');
    await expect.poll(address).toEqual({ view: 'events', window: '0.1-0.9', events: 'kind:move' });
  });

  once('lists the rest of a long log when asked', async () => {
    await page.evaluate(`for (const { events } of evenkeel.page.variants)
      events.events.push(...Array(200).fill({ atMs: 0, kind: 'decision', nodes: [], text: 'wait' }))`);
    await go({ view: 'events', variant: 'random', heat: 'queue' });
    const rows = page.locator('#happened tbody tr');
    expect(await rows.count()).toBe(200);
    await page.click('[data-act="all-events"]');
    expect(await rows.count()).toBe(await page.evaluate('evenkeel.page.variants[0].events.events.length'));
    expect(await page.isVisible('[data-act="all-events"]')).toBe(false);
  });

  once('folds only the hotspots in the chosen window, and opens them', async () => {
    // The first variant gets a row in each of the first 20 seconds.
    await page.evaluate(`{
      const row = document.querySelector('#hot tbody tr');
      row.parentElement.replaceChildren(...Array.from({ length: 20 }, (_, i) => {
        const copy = row.cloneNode(true);
        Object.assign(copy.dataset, { fromMs: 1000 * i + 1, toMs: 1000 * i + 999 });
        return copy;
      }));
    }`);
    const shown = () => page.locator('#hot tbody tr:visible').count();
    await go({ view: 'hotspots', window: '10-20' });
    expect([await shown(), await page.isVisible('#hot button')]).toEqual([10, false]);
    await go({ view: 'hotspots', window: '5-20' });
    expect([await shown(), await page.textContent('#hot button')]).toEqual([12, '3 further rows']);
    await page.click('#hot button');
    expect(await shown()).toBe(15);
  });

  once('widens the ranking for its columns', async () => {
    await page.setViewportSize({ width: 1280, height: 900 });
    const cutOffPx = await page.evaluate(`{
      const ranks = document.querySelector('.ranks');
      for (const cell of ranks.querySelectorAll('.value')) cell.append(' → 59.8 %');
      ranks.firstChild.getBoundingClientRect().right - ranks.getBoundingClientRect().right;
    }`);
    expect(cutOffPx).toBe(0);
  });

  once('shows the map and the chosen time after a tap on an event on a phone', async () => {
    await page.setViewportSize({ width: 400, height: 500 });
    await page.locator('#answer a[data-event]:visible').last().click();
    const { y = 0, height = 0 } = (await page.locator(`${MAP} .plot`).boundingBox()) ?? {};
    expect(Math.min(500, y + height) - Math.max(0, y)).toBeGreaterThan(150);
    expect(await page.textContent('[data-act="reset"]:visible')).toContain(' to ');
  });
});
