import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { folderForFile } from '../../testdata/folders.ts';
import { readTrace } from './read-trace.ts';
import { busiestStretch, summariseTrace } from './summarise-trace.ts';

const folder = folderForFile();

/** A log with one request at each of these times. */
function log(timesMs: readonly number[]): string {
  writeFileSync(join(folder, 'log'), timesMs.map((ms, i) => `${ms} REST.GET.OBJECT k${i} 100`).join('\n'));
  return join(folder, 'log');
}

describe('the summary of a trace', () => {
  it('agrees with the trace, in any order of its lines', async () => {
    const timesMs = Array.from({ length: 500 }, (_, i) => 7_000 + ((i * 7_919) % 10_007));
    const path = log(timesMs);
    const { count, durationMs, origin } = await readTrace(path);
    const summary = await summariseTrace(path);
    expect(summary).toMatchObject({ count, durationMs, startMs: origin.startMs, bytes: 50_000 });
    expect(summary.origin.sha256).toBe(origin.sha256);
    const { binMs, fromMs, requests } = summary.rate;
    const expected = new Array(requests.length).fill(0);
    for (const ms of timesMs) expected[Math.floor((ms - origin.startMs - fromMs) / binMs)]++;
    expect(Array.from(requests)).toEqual(expected);
  });

  it('has bounded bins, also of a log over ten years that runs backwards', async () => {
    const years = Array.from({ length: 2_000 }, (_, i) => (2_000 - i) * 157_680_000);
    const { count, rate } = await summariseTrace(log(years));
    expect(rate.requests.length).toBeLessThanOrEqual(1024 * 1024);
    expect(rate.requests.reduce((a, b) => a + b)).toBe(count);
  });

  it('finds the busiest stretch', async () => {
    const even = Array.from({ length: 100 }, (_, i) => i * 1_000);
    const busy = Array.from({ length: 50 }, (_, i) => 42_300 + i * 10);
    const summary = await summariseTrace(log([...even, ...busy]));
    const { fromMs, untilMs, requests } = busiestStretch(summary, 500);
    expect(untilMs - fromMs).toBe(500);
    expect(fromMs).toBeGreaterThanOrEqual(42_290);
    expect(fromMs).toBeLessThanOrEqual(42_300);
    expect(requests).toBe(50);
    expect(busiestStretch(summary, 1e6)).toEqual({ fromMs: 0, untilMs: 99_001, requests: 150 });
  });

  it('finds no stretch that runs over the end', async () => {
    const summary = await summariseTrace(log([5, 1_000, 1_998, 1_999, 2_000]));
    expect(busiestStretch(summary, 100)).toEqual({ fromMs: 1_896, untilMs: 1_996, requests: 3 });
  });
});
