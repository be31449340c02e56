import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { RunRecord } from '../../sim/record/schema.ts';
import { folderForTest } from '../../sim/testdata/folders.ts';
import { HAS_CHROMIUM, launch, open } from '../testdata/chromium.ts';
import { longRecord } from '../testdata/long-record.ts';
import { hours, MODELLED_DAY, modelledDisk } from '../testdata/modelled-day.ts';
import { syntheticComparison } from '../testdata/synthetic.ts';
import { writeReport } from './report.ts';

const { comparison, records } = syntheticComparison({ variants: ['only'], seeds: 1, buckets: 24, dataNodes: 6 });
/** By the number of a node: two that are hot at different times, and one that stays just below. */
const PERCENTS: Record<number, number[]> = { 1: hours(10, 80, 2, 8), 2: hours(10, 100, 14, 22), 3: hours(79) };
const percentsOf = (id: string) => PERCENTS[Number(id.slice('data-'.length))] ?? hours(10);

async function ordinaryRun(): Promise<RunRecord[]> {
  return records.map((record) => ({
    ...record,
    nodes: record.nodes.map((node) => {
      const utilisation = (node.role === 'data' ? percentsOf(node.id) : hours(0)).map((percent) => percent / 100);
      return { ...node, series: { ...node.series, utilisation } };
    }),
  }));
}

async function longRun(): Promise<RunRecord[]> {
  const ids = [1, 2, 3, 4].map((number) => `data-${number}`);
  const load = { ...MODELLED_DAY.load, links: [], disks: ids.map((id, i) => modelledDisk(i + 1, percentsOf(id))) };
  const disks = ids.map((id) => ({ id, name: id, host: id, before: 0.5, after: 0.5 }));
  const record = await longRecord('heal-a-terabyte.yaml', 'only', 1);
  const nodes = record.nodes.map((node) => ({ ...node, name: node.id }));
  return [{ ...record, nodes, longRun: { ...MODELLED_DAY, load, disks } }];
}

it.skipIf(!HAS_CHROMIUM).each([ordinaryRun, longRun])(
  'calls the same nodes hot in every view: %o',
  async (recordsOf) => {
    const { path } = await writeReport(
      { comparison, records: await recordsOf() },
      join(folderForTest(), 'report.html'),
    );
    const browser = await launch();
    try {
      const { page } = await open(browser, path);
      const hotIn = async (view: string, names: string) => {
        await page.evaluate(`location.hash = 'view=${view}'`);
        await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))');
        return page.evaluate(`[...new Set(${names})].sort()`);
      };
      const marked = (selector: string) => `[...document.querySelectorAll('${selector}')].map((e) => e.dataset.hot)`;
      const bold = `[...document.querySelectorAll('[data-chart=heatmap] text')]
      .filter((e) => /^data-\\d+$/.test(e.textContent) && getComputedStyle(e).fontWeight >= 600)
      .map((e) => e.textContent)`;
      const played = `Array.from({ length: 12 }, (_, i) => {
      const range = document.querySelector('input[type=range]');
      range.value = (range.max * i) / 12;
      range.dispatchEvent(new Event('input', { bubbles: true }));
      return ${marked('#hotspots svg [data-hot]')};
    }).flat()`;
      expect({
        map: await hotIn('answer', bold),
        table: await hotIn('hotspots', marked('#hotspots table [data-hot]')),
        animation: await hotIn('hotspots', played),
        log: await hotIn('events&events=kind:hotspot', marked('#events [data-hot]')),
      }).toEqual(Object.fromEntries(['map', 'table', 'animation', 'log'].map((part) => [part, ['data-1', 'data-2']])));
      const end: number = await page.evaluate('evenkeel.page.time.end');
      const inTable = marked('#hotspots tr:not([hidden]) [data-hot]');
      expect(await hotIn(`hotspots&window=0-${0.4 * end}`, inTable)).toEqual(['data-1']);
      expect(await hotIn(`hotspots&window=${0.5 * end}-${end}`, inTable)).toEqual(['data-2']);
      // The spell began before this window.
      const late = `window=${0.7 * end}-${0.8 * end}`;
      expect(await hotIn(`answer&${late}`, bold)).toEqual(['data-2']);
      expect(await hotIn(`events&events=kind:hotspot&${late}`, marked('#events [data-hot]'))).toEqual(['data-2']);
    } finally {
      await browser.close();
    }
  },
);
