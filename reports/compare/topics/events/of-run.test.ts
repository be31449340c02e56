import { describe, expect, it } from 'vitest';
import { type Delivery, summariseSteps } from '../../../../sim/record/moves/steps.ts';
import { binOf, type FaultRecord, type MoveCause, type RunRecord } from '../../../../sim/record/schema.ts';
import { eventTables } from '../../../page/first-screen/events.ts';
import { selectReportContent } from '../../../page/parts.ts';
import { HOUR, MEASURED_DAY } from '../../../testdata/modelled-day.ts';
import { syntheticComparison, syntheticRecord } from '../../../testdata/synthetic.ts';
import { rowsOfRun } from './of-run.ts';
import { describeEventStep, listEventSteps } from './steps.ts';

const OPTIONS = { variants: ['p2c'], seeds: 1, buckets: 20, durationMs: 20_000, calm: true };
const CALM = syntheticRecord('p2c', 1, OPTIONS);
const MB = 1e6;

function fault(kind: string, target: string, from: number, to?: number): FaultRecord {
  return { kind, line: kind, targets: [target], startMs: from * 1000, endMs: to ? to * 1000 : null, effects: 1 };
}

/** A transfer of one second, for the event of another second. */
function move(cause: MoveCause, event: number | null, second: number): Delivery {
  const times = { eventMs: event && event * 1000, startMs: second * 1000, endMs: second * 1000 + 1000 };
  return { cause, to: 'data-9', bytes: MB, transfers: 1, bytesBySource: new Map(), ...times };
}

interface Trial {
  readonly faults: FaultRecord[];
  readonly moves?: Delivery[];
  /** By the second; 10 ms otherwise. */
  readonly latencyMs?: Record<number, number>;
  readonly lost?: Record<number, number>;
  /** By node and second; 0.1 otherwise. */
  readonly busy?: Record<string, Record<number, number>>;
  readonly perS?: number;
}

/** Twenty seconds, each a bucket. */
function trialOf({ faults, moves = [], latencyMs = {}, lost = {}, busy = {}, perS = 100 }: Trial): RunRecord {
  const seconds = <T>(valueAt: (second: number) => T) => Array.from({ length: 20 }, (_, second) => valueAt(second));
  const tally = { lost: 0, slow: 0, latencies: [] };
  const series = {
    lost: seconds((second) => lost[second] ?? 0),
    slow: seconds(() => 0),
    latencies: seconds((second) => [binOf(latencyMs[second] ?? 10), perS - (lost[second] ?? 0)]),
  };
  const groups = [{ load: '', op: 'get', before: tally, after: tally, series }];
  return {
    ...CALM,
    faults,
    operations: CALM.operations.map((each) => ({ ...each, latency: { ...each.latency, maxMs: 1000 } })),
    sent: { disturbedAtMs: 0, isClosedLoop: false, groups, unanswered: seconds(() => 0) },
    nodes: CALM.nodes.map((node) => ({
      ...node,
      name: node.id.replace('data-', 'osd.'),
      series: { ...node.series, utilisation: seconds((second) => busy[node.id]?.[second] ?? 0.1) },
    })),
    moveSteps: summariseSteps(moves),
  };
}

const rowsOf = (record: RunRecord) => rowsOfRun(record, ['getP99Ms'], false);

const CRASH_AND_SLOW_DISK = trialOf({
  faults: [fault('crash', 'data-3', 2), fault('slow-disk', 'data-5', 4, 6)],
  moves: [move('repair', 2, 5), move('repair', 2, 8)],
  latencyMs: { 4: 200, 5: 200, 8: 40, 15: 900 },
  busy: { 'data-5': { 4: 0.94 }, 'data-6': { 7: 0.9, 8: 0.9 }, 'data-7': { 7: 0.8, 8: 0.8 }, 'data-8': { 8: 1 } },
});

describe('the events of an ordinary trial', () => {
  it('keeps a slow disk apart from the repair around it', () => {
    expect(rowsOf(CRASH_AND_SLOW_DISK)).toMatchObject([
      {
        atMs: 2000,
        untilMs: 9000,
        events: [{ what: 'crash of osd.3', forMs: null }],
        busiest: [{ node: 'osd.6', utilisation: 0.9 }, { node: 'osd.7' }],
        movedBytes: 2 * MB,
        tookMs: 7000,
        latencies: { getP99Ms: 40 },
      },
      { atMs: 4000, untilMs: 6000, busiest: [{ node: 'osd.5' }], movedBytes: 0, latencies: { getP99Ms: 200 } },
    ]);
  });

  it('gives each event its step, and the levelling of the first layout to none', () => {
    const record = trialOf({
      faults: [fault('crash', 'data-1', 2), fault('drain', 'data-2', 4), fault('add-nodes', 'data-9', 6)],
      moves: [
        move('load', null, 0),
        move('drain', 4, 7),
        ...[8, 9].map((second) => move('join', 6, second)),
        ...[10, 11, 12].map((second) => move('repair', 2, second)),
      ],
    });
    expect(rowsOf(record).map(({ movedBytes }) => movedBytes)).toEqual([3 * MB, MB, 2 * MB]);
    expect(rowsOf(record).map(({ tookMs }) => tookMs)).toEqual([11_000, 4_000, 4_000]);
  });

  it('sums the steps of an event that is undone, without the calm between them', () => {
    const record = trialOf({
      faults: [fault('drain', 'data-2', 2, 15)],
      moves: [move('drain', 2, 3), move('load', 15, 15)],
    });
    expect(rowsOf(record)).toMatchObject([{ movedBytes: 2 * MB, tookMs: 3_000 }]);
    const kinds = listEventSteps(record)
      .get(2_000)
      ?.map(({ kind }) => kind);
    expect(kinds).toEqual(['moves', 'last-byte', 'moves', 'end', 'last-byte']);
  });

  it('gives the stored figures of an older record to its only event, and none to one of several', () => {
    const { figures, ledger } = syntheticRecord('p2c', 1, { ...OPTIONS, calm: false });
    const stored = (value: number) => ({ label: '', unit: 'ms', better: 'lower', value }) as const;
    const older = (...faults: FaultRecord[]) => ({
      ...trialOf({ faults }),
      moveSteps: undefined,
      ledger,
      figures: { ...figures, bytesMoved: stored(MB), timeToBalanceMs: stored(1_500) },
    });
    const crash = fault('crash', 'data-1', 2);
    expect(rowsOf(older(crash))).toMatchObject([{ movedBytes: MB, tookMs: 1_500, hasUnlistedMoves: false }]);
    expect(rowsOf(older(crash, fault('drain', 'data-2', 9)))[1]).toMatchObject({
      tookMs: null,
      hasUnlistedMoves: true,
    });
  });

  it('ends an endless event without moves at the next, and follows a phase until no request fails', () => {
    const record = trialOf({ faults: [fault('crash', 'gateway-1', 2)], lost: { 11: 10, 12: 25 } });
    const trafficPhases = [{ kind: 'flash-crowd', startMs: 10_000, endMs: 12_000 }];
    expect(rowsOf({ ...record, scenario: { ...record.scenario, trafficPhases } })).toMatchObject([
      { untilMs: 10_000, worstAvailability: 1 },
      { untilMs: 13_000, worstAvailability: 0.75, events: [{ what: 'flash crowd', forMs: 2000 }] },
    ]);
  });

  it.each([
    ['an outage', fault('crash', 'data-1', 3, 6), 9_000],
    ['a disk that stays slow', fault('slow-disk', 'data-1', 3), 20_000],
  ])('does not blame a harmless event for %s around it', (_, first, untilMs) => {
    const record = trialOf({ faults: [first, fault('slow-disk', 'data-5', 4, 9)], lost: { 3: 100, 4: 100, 5: 100 } });
    expect(rowsOf(record)).toMatchObject([{ atMs: 3_000, untilMs, events: [{}, {}], worstAvailability: 0 }]);
  });

  it('gives no latency from too few requests, or from an older record', () => {
    const faults = [fault('slow-disk', 'data-1', 2, 4)];
    const records = [trialOf({ faults, perS: 49 }), { ...trialOf({ faults }), sent: undefined }];
    expect(records.map((record) => rowsOf(record)[0]?.latencies)).toEqual([{}, {}]);
  });

  it('gives no time to moves that the end of the traffic cut short', () => {
    const moves = [18, 25].map((second) => move('drain', 17, second));
    const record = { ...trialOf({ faults: [fault('drain', 'data-2', 17)], moves }), figures: {} };
    expect(rowsOf(record)).toMatchObject([{ untilMs: 20_000, movedBytes: 2 * MB, tookMs: null, isUnfinished: true }]);
  });

  it('lists the steps of each', () => {
    const record: RunRecord = {
      ...CRASH_AND_SLOW_DISK,
      epochs: [
        { atMs: 2500, epoch: 2, why: 'data-30 is suspect' },
        { atMs: 3000, epoch: 3, why: 'data-3 is suspect' },
        { atMs: 3500, epoch: 4, why: 'data-3 is down' },
      ],
      durability: {
        ...CALM.durability,
        spans: [{ level: 'under-replicated', startMs: 2000, endMs: 9100, peakPartitions: 2 }],
      },
    };
    const steps = [...listEventSteps(record).values()];
    expect(steps.map((own) => own.map((step) => `${step.atMs} ${describeEventStep(step)}`))).toEqual([
      [
        '3000 osd.3 suspected',
        '3500 osd.3 declared down',
        '5000 repair starts (2 moves)',
        '9000 last byte',
        '9100 redundancy back',
      ],
      ['6000 event ends'],
    ]);
  });

  it('has redundancy back only after the last node of a rolling restart', () => {
    const spans = [2000, 4000, 9000].map((startMs) => ({
      level: 'under-replicated' as const,
      startMs,
      endMs: startMs + 300,
      peakPartitions: 1,
    }));
    const record = trialOf({ faults: [fault('rolling-restart', 'data-1', 2, 6)] });
    const steps = listEventSteps({ ...record, durability: { ...CALM.durability, spans } });
    expect(steps.get(2000)?.[0]).toEqual({ kind: 'redundancy', atMs: 4300 });
  });

  it('links each to its span on the page', () => {
    const { comparison } = syntheticComparison(OPTIONS);
    const table = eventTables(selectReportContent({ comparison, records: [CRASH_AND_SLOW_DISK] }));
    expect(table?.text.replace(/\s+/g, ' ')).toContain(
      '<a href="#from-ms=2000&amp;to-ms=9000" data-event>' + 'crash of osd.3</a>',
    );
  });
});

it.each([HOUR, HOUR / 20])('names the busiest disk of the step of a long run’s event of %i ms', (forMs) => {
  const incidents = MEASURED_DAY.incidents.map((incident) => ({ ...incident, endMs: incident.atMs + forMs }));
  expect(rowsOf({ ...CALM, longRun: { ...MEASURED_DAY, incidents } })[0]?.busiest).toEqual([
    { node: 'data-3', utilisation: 0.4, isHot: false },
  ]);
});
