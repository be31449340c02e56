import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { EarlyMoves } from '../../experiment/runner/early-moves.ts';
import type { BatchProgressListener } from '../../experiment/runner/run-batch.ts';
import { parseOverride } from '../../experiment/scenario/file/override.ts';
import type { RunRecord } from '../../record/schema.ts';
import { folderForFile } from '../../testdata/folders.ts';
import { ROOT } from '../../testdata/trials.ts';
import type { ComparisonOptions } from './options.ts';
import { planComparison } from './plan.ts';
import { runComparisonTrials } from './run.ts';

const folder = folderForFile();
const DRAIN = 'faults=[{"kind":"drain","target":"data-2","at":"1m"}]';

async function compare(file: string, sets: readonly string[], listener: object, more: Partial<ComparisonOptions> = {}) {
  const options = { set: sets.map(parseOverride), seeds: [1], jobs: 1, cache: false as const, out: folder, ...more };
  const planned = await planComparison(ROOT, `sim/experiment/long-run/testdata/${file}`, options);
  const progress = { onStart() {}, onTrial() {}, ...listener };
  return (await runComparisonTrials(ROOT, planned, options, progress, new AbortController().signal)).records;
}

async function watch(file: string, sets: readonly string[], more?: Partial<ComparisonOptions>) {
  const early: EarlyMoves[] = [];
  const offered: Promise<readonly RunRecord[]>[] = [];
  const listener: Partial<BatchProgressListener> = {
    onMoves: (moves) => early.push(moves),
    onResults: (read) => offered.push(read().then(({ records }) => records)),
  };
  const records = await compare(file, sets, listener, more);
  return { early, records, offered: await Promise.all(offered) };
}

function expectFiguresOf(record: RunRecord | undefined, moves: EarlyMoves | undefined): void {
  for (const name of ['bytesMoved', 'timeToBalanceMs', 'timeToFullRedundancyMs', 'fullestDisk', 'peakDiskFill'])
    expect(moves?.figures?.[name]).toEqual(expect.objectContaining({ value: record?.figures[name]?.value }));
}

it('reports the moves of the first seed as its record will have them, and changes no record', async () => {
  const options = { seeds: [3, 4], cache: join(folder, 'cache') };
  const { early, records } = await watch('twelve-disks.yaml', [DRAIN], options);
  expect(early).toMatchObject([{ variant: 'default', seed: 3, isThrottled: false }]);
  expectFiguresOf(records[0], early[0]);
  expect(await compare('twelve-disks.yaml', [DRAIN], {}, { seeds: [3] })).toEqual(records.slice(0, 1));
  expect((await watch('twelve-disks.yaml', [DRAIN], options)).early).toEqual([]);
});

it('takes the figures back when the latency limit slows the moves, and then reports the slower ones', async () => {
  const busy = ['cluster.data.count=6', 'cluster.data.disk.kind=hdd', 'traffic.sizes=4MiB', 'traffic.rate=100'];
  const { early, records } = await watch('twelve-disks.yaml', [DRAIN, ...busy]);
  expect(records[0]?.longRun?.throttled).toBeDefined();
  expect(early.map(({ isThrottled, figures }) => [isThrottled, figures !== undefined])).toEqual([
    [false, true],
    [true, false],
    [true, true],
  ]);
  expectFiguresOf(records[0], early[2]);
  expect(early[2]?.figures?.['timeToBalanceMs']).not.toEqual(early[0]?.figures?.['timeToBalanceMs']);
});

it('reports no figure of moves that a written latency limit may keep from starting', async () => {
  const limit = 'cluster.settings.metadata.transfers.clientP99LimitMs=1';
  const { early, records } = await watch('twelve-disks.yaml', [DRAIN, limit]);
  expect(records[0]?.longRun?.obstacle?.kind).toBe('latency');
  expect(early.at(-1)).toEqual({ variant: 'default', seed: 1, isThrottled: true });
});

it('gives no disk usage of an imported cluster but that of its own store', { tags: 'full' }, async () => {
  const { early, records, offered } = await watch('heal-a-terabyte.yaml', [DRAIN]);
  expect(records[0]?.longRun?.endState).toBeDefined();
  expect(early[0]?.figures?.['bytesMoved']?.value).toBe(records[0]?.figures['bytesMoved']?.value);
  expect(early[0]?.figures).not.toHaveProperty('fullestDisk');
  expect(offered[0]?.[0]?.figures['fullestDisk']).toEqual(records[0]?.figures['fullestDisk']);
});
