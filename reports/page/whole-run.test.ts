import { expect, it } from 'vitest';
import { formatRunMoment } from '../answer/messages/hotspot.ts';
import { listRunEvents, parseEventFilter } from '../charts/data/events.ts';
import { momentOfRun } from '../compare/statistics/long-runs.ts';
import { longRecord } from '../testdata/long-record.ts';
import { HOUR, hours, MODELLED_DAY, modelledDisk } from '../testdata/modelled-day.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { animationOf } from './motion/run-animation.ts';
import { clusterPlayerHtml } from './motion/stage.ts';
import { hotspotsSection } from './sections/hotspot-table.ts';
import { operatorQueryAndDecisionTables } from './sections/run-tables.ts';

const calm = syntheticRecord('a', 1, { buckets: 2, calm: true });

function tableOf(load: typeof MODELLED_DAY.load | undefined) {
  const longRun = { ...MODELLED_DAY, events: [], load };
  return hotspotsSection({ shown: [{ ...calm, longRun }] })?.text.replace(/(<[^>]+>)+/g, '|');
}

it('says what was hot, when and why', () => {
  expect(tableOf(MODELLED_DAY.load)).toMatch(/peak traffic\|disks of data-1 and data-2\|day 1, 10:00 to 14:00\|89 %/);
});

it('names the busiest disk if none was hot', () => {
  const load = { ...MODELLED_DAY.load, disks: [modelledDisk(1, hours(10), hours(0, 30, 3, 4))], links: [] };
  expect(tableOf(load)).toMatch(
    /no hotspot\|busiest: disk of data-1\|day 1, 03:00\|40 % \(clients 10 %, copying 30 %\)/,
  );
});

it('names the moments of a run', () => {
  const names = [0, 5 * HOUR, 24 * HOUR].map((atMs) => formatRunMoment(momentOfRun(atMs, MODELLED_DAY)));
  expect(names).toEqual(['at the start', 'on day 1, 05:00', 'after the moves']);
});

it('dates the decisions and moves of a long run by its clock', () => {
  const decision = { atMs: 58 * HOUR, by: 'repair', subject: 'data-1', chose: 'wait', why: '', rejected: [] };
  const record = { ...calm, decisions: { entries: [decision], omitted: 0 } };
  expect(operatorQueryAndDecisionTables(record).text).toContain('2.42 days');
  expect(operatorQueryAndDecisionTables({ ...record, longRun: MODELLED_DAY }).text).toContain('day 3, 10:00');
  const { events } = listRunEvents({ ...calm, longRun: MODELLED_DAY }, 10);
  const starts = MODELLED_DAY.moves?.entries.map(({ startMs }) => Math.round(startMs)).sort((a, b) => a - b);
  expect(events.filter(({ kind }) => kind === 'move').map(({ atMs }) => atMs)).toEqual(starts);
});

it('plays the whole run on its clock, and the window on its own', async () => {
  const { longRun } = await longRecord('heal-a-terabyte.yaml', 'a', 1);
  const panels = [{ film: animationOf({ ...calm, longRun: { ...longRun, endMs: 72 * HOUR } }), role: '' }];
  const whole = clusterPlayerHtml(panels, { subject: 'data', atMs: 58 * HOUR }).text;
  for (const text of ['<b>day 3, 10:00</b>', '>day 2, 12:00</text>', 'done on day 1, ']) expect(whole).toContain(text);
  expect(clusterPlayerHtml(panels, { subject: 'load', atMs: 1_000 }).text).toContain('<b>1 s into the window</b>');
});

it('writes each label of the timeline at its own line, however close the events are', () => {
  const events = [10, 10.5, 23.9].map((hour) => ({ atMs: hour * HOUR, what: `event at ${hour}` }));
  const panels = [{ film: animationOf({ ...calm, longRun: { ...MODELLED_DAY, events } }), role: '' }];
  const { text } = clusterPlayerHtml(panels, { subject: 'data', atMs: 0 });
  const marks = [...text.matchAll(/class="strike" x1="([^"]+)"[^>]*>\s*<text x="([^"]+)"/g)];
  expect(marks.map(([, line, label]) => line === label)).toEqual([true, true, true, true]);
});

it('lists the faults of a long run, and finds them by a node that its window lacks', () => {
  const { events } = listRunEvents({ ...calm, nodes: [], longRun: MODELLED_DAY }, 10);
  const found = events.filter(parseEventFilter('kind:fault node:data-3'));
  expect(found.map(({ atMs, text }) => [atMs, text])).toEqual([[18 * HOUR, 'data-3 slow']]);
});
