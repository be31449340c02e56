import { expect, it } from 'vitest';
import { formatRunMoment } from '../answer/messages/hotspot.ts';
import { parseEventFilter } from '../charts/data/event-filter.ts';
import { listRunEvents } from '../charts/data/events.ts';
import { momentOfRun } from '../run/time.ts';
import { HOUR, hours, MODELLED_DAY, modelledDisk } from '../testdata/modelled-day.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { hotspotsSection } from './sections/hotspot-table.ts';

const calm = syntheticRecord('a', 1, { buckets: 2, calm: true });

function tableOf(load: typeof MODELLED_DAY.load | undefined) {
  const longRun = { ...MODELLED_DAY, events: [], load };
  return hotspotsSection({ shown: [{ ...calm, longRun }] })?.text.replace(/(<[^>]+>)+/g, '|');
}

it('says what was hot, when and why, the hottest first', () => {
  expect(tableOf(MODELLED_DAY.load)).toMatch(
    /uplink.*peak traffic\|disk of data-1\|day 1, 10:00 to 14:00\|90 % \(clients 90.*copying\|disk of data-2/,
  );
});

it('names the busiest disk if none was hot', () => {
  const load = { ...MODELLED_DAY.load, disks: [modelledDisk(1, hours(10), hours(0, 30, 3, 4))], links: [] };
  expect(tableOf(load)).toMatch(/the busiest is the disk of data-1, with 40 % from day 1, 03:00/);
});

it('names the moments of a run', () => {
  const names = [0, 5 * HOUR, 24 * HOUR].map((atMs) => formatRunMoment(momentOfRun(atMs, { longRun: MODELLED_DAY })));
  expect(names).toEqual(['at the start', 'on day 1, 05:00', 'after the moves']);
});

it('dates the decisions and moves of a long run by its clock', () => {
  const rejected = [{ option: 'copy', why: 'too early' }];
  const decision = { atMs: 58 * HOUR, by: 'repair', subject: 'data-1', chose: 'wait', why: 'it may return', rejected };
  const record = { ...calm, decisions: { entries: [decision], omitted: 0 } };
  const { events } = listRunEvents({ ...record, longRun: MODELLED_DAY }, 10);
  expect(events.filter(parseEventFilter('kind:decision node:data-1'))).toMatchObject([
    { atMs: 58 * HOUR, text: 'repair, data-1: wait; it may return\nRejected: copy (too early)' },
  ]);
  const starts = MODELLED_DAY.moves?.entries.map(({ startMs }) => Math.round(startMs)).sort((a, b) => a - b);
  expect(events.filter(({ kind }) => kind === 'move').map(({ atMs }) => atMs)).toEqual(starts);
});

it('lists the faults of a long run, and finds them by a node that its window lacks', () => {
  const { events } = listRunEvents({ ...calm, nodes: [], longRun: MODELLED_DAY }, 10);
  const found = events.filter(parseEventFilter('kind:fault node:data-3'));
  expect(found.map(({ atMs, text }) => [atMs, text])).toEqual([[18 * HOUR, 'data-3 slow']]);
});
