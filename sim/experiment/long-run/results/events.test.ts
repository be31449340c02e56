import { expect, it } from 'vitest';
import type { LongRun } from '../long-run.ts';
import type { LongRunDisk } from '../start/disks.ts';
import { initialState } from '../start/start.ts';
import { GB, partial, smallCluster } from '../testdata/made-up.ts';
import { faultEventsOf, nameOfDisks } from './events.ts';

/** Names an `add-nodes` that started so many of its targets, in a cluster of four disks and `standby` more. */
function nameAddition(targets: readonly number[], started: number, standby = 2) {
  const start = initialState(smallCluster({ data: { count: 4, standby, disk: { capacity: 100 * GB } } }), 1);
  const ids = targets.map((number) => `data-${number}`);
  const addition = { kind: 'add-nodes', targets: ids, startMs: 0, endMs: null, effects: started, detail: '' };
  return faultEventsOf(partial<LongRun>({ start, script: { faults: { detailedWindows: () => [addition] } } }))[0]?.what;
}

it('names the disks that an addition started, and not all that its target covers', () => {
  expect(nameAddition([5, 6], 2)).toBe('data-5, data-6 added');
  expect(nameAddition([1, 2, 3, 4, 5, 6], 2)).toBe('data-5, data-6 added');
  expect(nameAddition([5], 0)).toBe('data-5 added');
});

it('counts the lost disks that an addition brings back', () => {
  expect(nameAddition([1, 5], 2)).toBe('data-1, data-5 added');
  expect(nameAddition([1, 2, 3, 4, 5, 6], 3)).toBe('3 disks added');
  expect(nameAddition([1, 2, 3, 4], 1, 0)).toBe('1 disk added');
});

it.each([
  [1, 'all 8 disks'],
  [2, 'all 4 hosts (8 disks)'],
  [8, 'all 8 disks'],
])('counts hosts only if there are several with several disks: %d a host', (perHost, name) => {
  const ids = Array.from({ length: 8 }, (_, i) => `data-${i + 1}`);
  const disks = ids.map((id, i) => partial<LongRunDisk>({ id, name: id, host: `host-${Math.floor(i / perHost)}` }));
  expect(nameOfDisks(disks, disks)).toBe(name);
});
