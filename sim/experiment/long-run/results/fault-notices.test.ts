import { expect, it } from 'vitest';
import { partial } from '../testdata/made-up.ts';
import { type MadeUpFault, playedRun } from '../testdata/made-up-played.ts';
import { faultNoticesOf } from './fault-notices.ts';

const crash = (at: number, target: string[], duration?: number) => ({
  kind: 'crash',
  at,
  target,
  ...(duration && { duration }),
});

/** The traffic is a log that covers one second. */
async function noticed(faults: MadeUpFault[], writtenBytes = 0) {
  const played = await playedRun({}, { faults });
  const traffic = {
    course: { loads: [{ course: { knownWritesMs: 1_000 } }] },
    stepFrom: () => ({ loads: [{ pattern: { writtenBytes } }] }),
  };
  return faultNoticesOf(partial({ ...played, input: { ...played.input, traffic } })).map(({ kind }) => kind);
}

it('notices a crash that hits only nodes that are lost already', async () => {
  const both = ['data-1', 'data-2'];
  expect(await noticed([crash(9, ['data-1']), crash(5, both)])).toEqual(['already-lost']);
  expect(await noticed([crash(5, ['data-1']), crash(9, both)])).toEqual([]);
  expect(await noticed([crash(5, ['data-1'], 1), crash(9, ['data-1'])])).toEqual([]);
});

it('notices a node that is away for longer than a log with writes covers', async () => {
  expect(await noticed([crash(500, ['data-1'], 1_001), crash(5, ['data-2'], 1)], 1)).toEqual([
    'missed-writes-estimated',
  ]);
  expect(await noticed([crash(500, ['data-1'], 1_001)], 0)).toEqual([]);
  expect(await noticed([crash(500, ['data-1'], 1_000), crash(5, ['data-2'])], 1)).toEqual([]);
});
