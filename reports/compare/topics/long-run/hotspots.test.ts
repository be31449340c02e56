import { expect, it } from 'vitest';
import type { Hotspot, HotspotCause, RunRecord } from '../../../../sim/record/schema.ts';
import { HOUR, MODELLED_DAY } from '../../../testdata/modelled-day.ts';
import { syntheticRecord } from '../../../testdata/synthetic.ts';
import { labelHotspot } from '../hotspot/groups.ts';
import { findWholeRunHotspots, labelHotHours } from './hotspots.ts';

const KEY = { kind: 'key', firstKey: 'logo' } as const;

function hot(id: string, cause: HotspotCause): Hotspot {
  const busy = { share: 0.96, isSaturated: true };
  return {
    subject: 'node',
    id,
    startMs: 0,
    endMs: null,
    peakFactor: 3,
    meanFactor: 3,
    keys: [],
    ended: '',
    cause,
    busy,
  };
}

function summarise(hour: number, window: Partial<RunRecord>) {
  const calm = syntheticRecord('a', 1, { calm: true });
  const record = { ...calm, hotspots: [], ...window, longRun: { ...MODELLED_DAY, windowAtMs: hour * HOUR } };
  const { hours, inWindow } = findWholeRunHotspots(record);
  return {
    labels: hours.map((each) => labelHotHours(each, record)),
    added: inWindow.map(({ cause }) => cause?.kind ?? 'overload'),
  };
}

it('names the key that the window found behind hot hours, in their row', () => {
  expect(summarise(12, { hotspots: [hot('data-1', KEY), hot('data-2', KEY)] })).toEqual({
    labels: ['key logo', 'copying', 'slow disk', 'copying and requests'],
    added: [],
  });
});

it.each([
  ['nothing for a disk that is hot in those hours', 3, hot('data-2', { kind: 'repair' }), []],
  ['a disk that is hot only at other hours', 8, hot('data-2', { kind: 'repair' }), ['repair']],
  ['a cause that flows do not model', 3, hot('data-2', { kind: 'compaction' }), ['compaction']],
  ['a key that does not explain those hours', 3, hot('data-2', KEY), ['key']],
])('adds from the window %s', (_name, hour, hotspot, added) => {
  expect(summarise(hour, { hotspots: [hotspot] }).added).toEqual(added);
});

it.each([
  [0.72, []],
  [0.97, ['overload']],
])('leaves out a cluster that is only near its limit: %d busy', (busyShare, added) => {
  const overloads = [{ startMs: 14_000, endMs: 17_000, busyShare, harm: { requests: 200, share: 0.04 } }];
  expect(summarise(8, { overloads }).added).toEqual(added);
});

it('labels a cause in a few words', () => {
  const slow = { kind: 'slow-device' } as const;
  const hotspots = [{ cause: KEY }, { cause: slow }, { cause: slow, busy: { resource: 'link' as const } }, {}];
  expect(hotspots.map(labelHotspot)).toEqual(['key logo', 'serving slowly', 'slow link', 'hot']);
});
