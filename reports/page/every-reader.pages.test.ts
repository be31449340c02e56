import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { AxeResults } from 'axe-core';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { folderForFile } from '../../sim/testdata/folders.ts';
import { CHROMIUM, HAS_CHROMIUM, launch, open } from '../testdata/chromium.ts';
import { type SyntheticOptions, syntheticComparison } from '../testdata/synthetic.ts';
import { writeReport } from './report.ts';

const HOSTILE = '</script><img src=x onerror="globalThis.hacked=1">';
const SHOW_ALL_VIEWS = "for (const view of document.querySelectorAll('.view')) view.classList.add('shown')";
const TWO_DAYS_MS = 2 * 86_400_000;
const twelve = Array.from({ length: 12 }, (_, i) => `variant-${i + 1}`);

/** The smallest and the largest comparisons that users are likely to run. */
const SIZES: Readonly<Record<string, SyntheticOptions>> = {
  'one variant on 3 nodes for 2 s': {
    variants: ['p2c'],
    seeds: 1,
    dataNodes: 3,
    buckets: 20,
    durationMs: 2_000,
    calm: true,
  },
  'twelve variants on 40 nodes for 2 days': { variants: twelve, seeds: 1, dataNodes: 40, durationMs: TWO_DAYS_MS },
  'six variants over ten seeds': { variants: twelve.slice(0, 6), seeds: 10 },
  'two variants on 300 nodes': { variants: ['ring-hash', 'p2c'], seeds: 2, dataNodes: 300 },
};

describe.skipIf(!HAS_CHROMIUM)(
  `every reader (skipped where there is no browser at ${CHROMIUM}; set CHROMIUM_PATH)`,
  () => {
    let browser: Browser;
    const folder = folderForFile();
    beforeAll(async () => {
      browser = await launch();
    });
    afterAll(async () => {
      await browser?.close();
    });

    describe.each(Object.entries(SIZES))('of %s', (name, options) => {
      const tags = options.calm ? [] : 'full';
      let path = '';
      let bytes = 0;
      beforeAll(async () => {
        ({ path, bytes } = await writeReport(syntheticComparison(options), join(folder, name, 'report.html')));
      });

      it('gets a small file', () => {
        // Twelve variants are more than any shipped scenario has.
        expect(bytes).toBeLessThan(options.variants === twelve ? 1_250_000 : 1_000_000);
      });

      it.each([
        { width: 360, dark: false },
        { width: 1400, dark: true },
        { width: 3840, dark: false },
      ])('finds it whole and accessible at $width px (dark: $dark)', { tags }, async (reader) => {
        const { page, complaints } = await open(browser, path, reader);
        if (reader.width >= 1400) {
          const bottomOf = (part: string) =>
            page.evaluate(`document.querySelector('${part}').getBoundingClientRect().bottom`);
          expect(await bottomOf('.standing')).toBeLessThanOrEqual(900);
          // Below a ranking of twelve there is room for the baseline's half of the map.
          const { y = 0, height = Infinity } = (await page.locator('.run-map .plot').boundingBox()) ?? {};
          expect(y + (options.variants === twelve ? height / 2 : height)).toBeLessThanOrEqual(900);
          expect(await bottomOf('footer')).toBeLessThanOrEqual(2_700);
        }
        await page.click('nav [href="#hotspots"]');
        await page.locator('.tile').first().click();
        await page.evaluate(SHOW_ALL_VIEWS);
        expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(reader.width);
        await page.evaluate(createRequire(import.meta.url)('axe-core').source);
        const { violations }: AxeResults = await page.evaluate("axe.run(document, { resultTypes: ['violations'] })");
        const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
        expect(serious.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
        expect(complaints).toEqual([]);
        await page.context().close();
      });

      it('prints it', { tags }, async () => {
        const { page } = await open(browser, path, { dark: true });
        const pdf = await page.pdf({ format: 'A4', printBackground: true });
        // Print is black on white, whatever the theme on the screen.
        await page.emulateMedia({ media: 'print' });
        expect(await page.evaluate('getComputedStyle(document.body).backgroundColor')).toBe('rgb(253, 253, 251)');
        expect(await page.locator('.view:visible').count()).toBe(await page.locator('.view').count());
        expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length ?? 0).toBeGreaterThan(2);
        await page.context().close();
      });
    });

    it('shows hostile and very long names as text', async () => {
      const names = [HOSTILE, `${'a'.repeat(10_000)}${HOSTILE}`, '__proto__', "'; alert(1) //\\u0022"];
      const { comparison, records } = syntheticComparison({ variants: names, seeds: 2, dataNodes: 4, buckets: 30 });
      const poisoned = records.map((record) => ({
        ...record,
        scenario: { ...record.scenario, question: HOSTILE, hypothesis: HOSTILE.repeat(20), traffic: HOSTILE },
        nodes: record.nodes.map((node) => ({ ...node, id: node.id === 'data-2' ? HOSTILE : node.id, zone: HOSTILE })),
        hotspots: record.hotspots.map((spot) => ({ ...spot, id: HOSTILE, keys: [{ key: HOSTILE, share: 1 }] })),
        faults: record.faults.map((fault) => ({ ...fault, kind: HOSTILE, line: HOSTILE.repeat(3) })),
        ledger: { ...record.ledger, flows: record.ledger.flows.map((flow) => ({ ...flow, to: HOSTILE })) },
        notes: [HOSTILE],
      }));
      const { path } = await writeReport(
        { comparison, records: poisoned },
        join(folder, 'h'.repeat(40), 'report.html'),
      );
      const fragment = new URLSearchParams({ events: HOSTILE, variant: HOSTILE }).toString();
      const { page, complaints } = await open(browser, path, { fragment });
      await page.click('nav [href="#hotspots"]');
      await page.locator('.tile').first().click();
      await page.evaluate(SHOW_ALL_VIEWS);
      expect(await page.evaluate('globalThis.hacked')).toBeUndefined();
      expect(await page.locator('img').count()).toBe(0);
      expect(await page.locator('h1').textContent()).toBe(HOSTILE);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(1200);
      expect(complaints).toEqual([]);
      await page.context().close();
    });
  },
);
