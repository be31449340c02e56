import { describe, expect, it } from 'vitest';
import { HOUR, MODELLED_DAY } from '../../testdata/modelled-day.ts';
import { syntheticRecord } from '../../testdata/synthetic.ts';
import { parseEventFilter } from './event-filter.ts';
import { listRunEvents } from './events.ts';

const record = syntheticRecord('ring-hash', 1, { buckets: 20 });

describe('events', () => {
  it('are all that the record lists, in order of time', () => {
    const { events, omitted } = listRunEvents(record, 1_000);
    const times = events.flatMap(({ atMs }) => atMs ?? []);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    expect(events.filter(({ kind }) => kind === 'move')).toHaveLength(record.ledger.entries.length);
    expect(events.filter(({ kind }) => kind === 'fault')).toHaveLength(record.faults.length);
    expect(omitted).toBe(record.ledger.omitted + record.decisions.omitted);
  });

  it('keep every move, leave out others where there are too many, and count them', () => {
    const all = listRunEvents(record, 1_000);
    const few = listRunEvents(record, 8);
    expect(few.events).toHaveLength(8 + record.ledger.entries.length);
    expect(few.events.filter(({ kind }) => kind === 'fault')).toHaveLength(record.faults.length);
    expect(few.omitted - all.omitted).toBe(all.events.length - few.events.length);
  });

  it.each([null, -2_000])('give a violation no time if its witness has %s', (timeMs) => {
    const witness = { timeMs, node: '', key: '', event: 'put' };
    const checks = record.checks.slice(0, 1).map((check) => ({ ...check, verdict: 'violated' as const, witness }));
    expect(listRunEvents({ ...record, checks }, 1_000).events[0]).toMatchObject({ kind: 'violation', atMs: null });
  });

  it('are all on the clock of a long run, without the faults that its window stages', () => {
    const { events } = listRunEvents({ ...record, longRun: MODELLED_DAY }, 1_000);
    const timesOf = (wanted: string) => events.flatMap(({ kind, atMs }) => (kind === wanted ? [atMs] : []));
    expect(timesOf('fault')).toEqual([18 * HOUR]);
    const ofKeys = record.hotspots.flatMap(({ subject, startMs }) => (subject === 'key' ? 12 * HOUR + startMs : []));
    expect(timesOf('hotspot')).toEqual([2 * HOUR, 2 * HOUR, 10 * HOUR, 11 * HOUR, ...ofKeys]);
    expect(events.filter(({ atMs }) => atMs === null)).toEqual([]);
  });

  it('are picked by node, kind and words', () => {
    const { events } = listRunEvents(record, 1_000);
    const picked = (words: string) => events.filter(parseEventFilter(words));
    const moves = record.ledger.entries.filter(({ from, to }) => from === 'data-1' || to === 'data-1');
    expect(picked('node:data-1 kind:move')).toHaveLength(moves.length);
    expect(picked('NODE:1 kind:move')).toHaveLength(moves.length);
    expect(picked('"partition 37"').every(({ text }) => text.includes('partition 37'))).toBe(true);
    expect(picked('37 partition').length).toBeGreaterThanOrEqual(picked('"partition 37"').length);
    expect(picked('')).toHaveLength(events.length);
    expect(picked('node:nobody')).toEqual([]);
  });
});
