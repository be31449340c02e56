import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { HAS_CHROMIUM, launch, open } from '../../reports/testdata/chromium.ts';
import { ScratchFolder } from '../base/files.ts';
import { evenkeel } from '../testdata/command-line.ts';

/** The metadata leader crashes at 2 s, so requests sent from then on wait about a second for a new leader. */
const SCENARIO = `
duration: 6s
seeds: 1
cluster: { data: { count: 4 }, metadata: { count: 3 }, partitions: 8 }
traffic: { rate: 200, keys: { count: 40 }, sizes: 4KiB, mix: { get: 80%, put: 20% } }
faults:
  - { kind: wipe-disk, target: data-1, at: 500ms, duration: 200ms }
  - { kind: crash, mode: machine, target: leader, at: 2s }
answeredBy: [putP99Ms]
`;

it.skipIf(!HAS_CHROMIUM)('shows one p99 for one instant in every view', async () => {
  const out = new ScratchFolder('clock');
  onTestFinished(() => out.remove());
  const file = join(out.path, 'clock.yaml');
  await writeFile(file, SCENARIO);
  const { code, stderr } = await evenkeel('run', file, '--jobs', '1', '--no-causes', '--out', out.path);
  expect(code, stderr).toBe(0);
  const browser = await launch();
  onTestFinished(() => browser.close());
  const { page, complaints } = await open(browser, join(out.path, 'clock/report.html'));
  const soon = (selector: string) => expect.poll(() => page.locator(selector).allTextContents());

  // The instant 2.4 s lies exactly on the boundary between two time steps of the report.
  for (const [at, unit] of [
    [1.53, 'ms'],
    [2.13, 's'],
    [2.4, 's'],
  ] as const) {
    await page.click('nav [href="#hotspots"]');
    await page.evaluate(`evenkeel.choose({ at: ${at} })`);
    await soon('#motion .clock p b').toEqual([`${at} s`]);
    const p99 = await page.textContent('#motion .felt b');
    expect(p99).toMatch(new RegExp(`\\s${unit}$`));

    await page.click('nav [href="#latency"]');
    await soon('[data-chart="latency"] text:has-text(", p99")').toEqual([expect.stringContaining(`p99 ${p99}`)]);
    await soon('.zoom output').toEqual([`at ${at} s`]);
  }
  expect(complaints).toEqual([]);
});
