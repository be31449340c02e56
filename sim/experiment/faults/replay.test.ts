import { describe, expect, it } from 'vitest';
import { formatNotice } from '../../../reports/answer/notices.ts';
import type { LoggedFailure } from './failure.ts';
import { planOutageReplay } from './replay.ts';
import { replayDeviationNotices } from './replay-notes.ts';
import { failureLogSchema } from './schema.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

const settings = (more: object = {}) => failureLogSchema.parse({ kind: 'failure-log', file: 'x', ...more });
const failure = (node: string, startMs: number, endMs: number | null): LoggedFailure => ({
  node,
  startMs,
  endMs,
  cause: '',
});
const times = ({ outages }: ReturnType<typeof planOutageReplay>) =>
  outages.map(({ target, startMs, endMs }) => [target, startMs, endMs]);

/** A replay target with these nodes. A fitted log starts after a tenth of the run. */
const stage = (ids: readonly string[], endMs = 1_000, hosts: readonly string[] = []) => ({
  nodes: ids.map((id, i) => ({ id, host: hosts[i] })),
  endMs,
  budget: { atMs: endMs / 10, lengthMs: (endMs * 9) / 10, restartMs: 300, copyMs: 500 },
});

describe('a log replayed on another cluster', () => {
  it('runs faster, from its first failure or later on, and ends with the scenario', () => {
    const log = [failure('x', 10 * HOUR, 11 * HOUR), failure('y', 14 * HOUR, 20 * HOUR), failure('z', 40 * HOUR, null)];
    const replayed = (more: object, endMs = 60_000) =>
      times(planOutageReplay(log, settings({ timeScale: 3_600, ...more }), stage(['a', 'b', 'c'], endMs)));
    expect(replayed({ at: 500 })).toEqual([
      ['a', 500, 1_500],
      ['b', 4_500, 10_500],
      ['c', 30_500, Number.POSITIVE_INFINITY],
    ]);
    expect(replayed({ from: '2h', downFor: '3h' })).toEqual([
      ['a', 2_000, 8_000],
      ['b', 28_000, 31_000],
    ]);
    expect(replayed({ from: '2h', until: '30h' })).toEqual([['a', 2_000, 8_000]]);
    expect(replayed({}, 4_000)).toEqual([['a', 0, 1_000]]);
  });

  it('gives each machine its own node, and merges its overlapping failures', () => {
    const log = [
      failure('x', 0, 50),
      failure('y', 10, 20),
      failure('x', 30, 90),
      failure('x', 95, 99),
      failure('x', 200, 200),
    ];
    expect(times(planOutageReplay(log, settings(), stage(['a', 'b'])))).toEqual([
      ['a', 0, 90],
      ['b', 10, 20],
      ['a', 95, 99],
      ['a', 200, 201],
    ]);
    expect(times(planOutageReplay(log, settings({ nodes: { y: 'gateway-1' } }), stage(['a'])))).toEqual([
      ['gateway-1', 10, 20],
    ]);
  });

  it('samples a larger fleet, so that a node fails as often as a machine did', () => {
    const log = Array.from({ length: 60 }, (_, i) => failure(`m${i % 30}`, 10 * i, 10 * i + 5));
    for (const more of [{}, { nodes: ['a', 'b', 'c'] }]) {
      const { outages, standIns, sample, unknown } = planOutageReplay(log, settings(more), stage(['a', 'b', 'c']));
      expect(outages.map(({ target }) => target).join('')).toBe('abcabc');
      expect([...standIns.keys()]).toEqual(['m0', 'm10', 'm20']);
      expect([sample, unknown.size]).toEqual([{ size: 3, of: 30 }, 0]);
    }
  });

  it('targets machines by their names, or those of their hosts, where the cluster has them', () => {
    const log = [
      failure('Ceph-07.example.net', 0, 5),
      failure('web-1', 1, 5),
      failure('ceph-01', 2, 5),
      failure('data-2', 3, 5),
    ];
    const cluster = stage(['data-1', 'data-2', 'data-3', 'data-4'], 1_000, [
      'ceph-01',
      'ceph-02',
      'ceph-07',
      'ceph-07',
    ]);
    const { outages, standIns, unknown } = planOutageReplay(log, settings(), cluster);
    expect(outages.map(({ target }) => target)).toEqual(['host:ceph-07', 'data-1', 'data-2']);
    expect([...standIns]).toContainEqual(['Ceph-07.example.net', 'host:ceph-07']);
    expect([...unknown]).toEqual(['web-1']);
  });
});

describe('a fitted log', () => {
  const RUN = 40_000;
  const fitting = (log: readonly LoggedFailure[], more: object = {}, endMs = RUN) =>
    planOutageReplay(log, settings({ timeScale: 'fit', ...more }), stage(['a', 'b', 'c', 'd'], endMs));

  it('plays a month in the available time, and keeps the ratios of durations', () => {
    const log = [
      failure('x', 0, HOUR),
      failure('y', 10 * DAY, 10 * DAY + 3 * HOUR),
      failure('z', 10 * DAY + HOUR, 10 * DAY + 2 * HOUR),
      failure('x', 30 * DAY, 30 * DAY + 5 * HOUR),
    ];
    const { outages, timeScale, loggedMs, omitted } = fitting(log);
    const [first, second, within, last] = outages;
    const hourMs = HOUR / timeScale;
    expect(first).toMatchObject({ startMs: 4_000, endMs: expect.closeTo(4_000 + hourMs, 3) });
    expect(second?.endMs).toBeCloseTo((second?.startMs ?? 0) + 3 * hourMs, 3);
    expect(within?.startMs).toBeCloseTo((second?.startMs ?? 0) + hourMs, 3);
    expect(last?.endMs).toBeCloseTo((last?.startMs ?? 0) + 5 * hourMs, 3);
    // The last node catches up just before the run ends.
    expect((last?.endMs ?? 0) + 5 * hourMs).toBeLessThanOrEqual(RUN);
    expect((last?.endMs ?? 0) + 5 * hourMs).toBeGreaterThan(0.98 * RUN);
    expect([loggedMs, omitted]).toEqual([30 * DAY + 5 * HOUR, 0]);
  });

  it('keeps the order of returns and failures, however short the gap becomes', () => {
    const restarts = [0, 1, 2].map((i) => failure(`n${i}`, DAY + 6 * i * MINUTE, DAY + (6 * i + 5) * MINUTE));
    const { outages } = fitting([failure('x', 0, 20 * HOUR), ...restarts]);
    const [, first, second, third] = outages;
    expect(second?.startMs).toBeGreaterThanOrEqual((first?.endMs ?? 0) + 300);
    expect(third?.startMs).toBeGreaterThanOrEqual((second?.endMs ?? 0) + 300);
  });

  it('skips the quiet part of a long outage, but not the repair', () => {
    const { outages, timeScale } = fitting([failure('x', 0, null), failure('y', 9 * DAY, null)], { repairTime: '4h' });
    expect(outages[1]?.startMs).toBeCloseTo(4_000 + (4 * HOUR) / timeScale, 3);
    expect(outages.map(({ endMs }) => endMs)).toEqual([Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]);
  });

  it('is never slower than recorded, nor faster than disks can repair', () => {
    expect(fitting([failure('x', 0, 5_000)]).timeScale).toBe(1);
    const log = Array.from({ length: 200 }, (_, i) => failure('x', i * DAY, i * DAY + 12 * HOUR));
    const { timeScale, outages, omitted } = fitting(log, { repairTime: '6h' });
    expect(timeScale).toBe((6 * HOUR) / 500);
    expect(outages.length).toBeGreaterThan(20);
    expect(outages.length + omitted).toBe(200);
  });

  it('begins at the time that is set', () => {
    const { outages } = fitting([failure('x', 5 * DAY, 6 * DAY)], { at: '20s' });
    expect(outages[0]?.startMs).toBe(20_000);
    expect(outages[0]?.endMs).toBeLessThan(RUN);
  });
});

it.each([
  [[failure('a', 0, null), failure('a', DAY, DAY + HOUR)], ['fail again later: a']],
  [[{ ...failure('a', 0, HOUR), cause: 'Disk replaced' }], ['it was gone: a']],
  [[{ ...failure('a', 0, HOUR), cause: 'fan replaced' }, failure('a', DAY, null)], []],
])('says where the log contradicts its replay: %j', (log, cautions) => {
  const played = planOutageReplay(log, settings({ timeScale: 1 }), stage(['a', 'b'], Infinity));
  expect(replayDeviationNotices(settings(), played).map(formatNotice)).toEqual(
    cautions.map((text) => expect.stringContaining(text)),
  );
});
