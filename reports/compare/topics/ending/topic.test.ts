import { describe, expect, it } from 'vitest';
import { mapValues } from '../../../../sim/base/collections.ts';
import { partial } from '../../../../sim/experiment/long-run/testdata/made-up.ts';
import { formatNotice } from '../../../answer/notices.ts';
import { comparing } from '../../../testdata/comparing.ts';
import { longRecord } from '../../../testdata/long-record.ts';
import { HOUR } from '../../../testdata/modelled-day.ts';
import { answerComparison } from '../../answer.ts';
import { decide } from '../../decision/decide.ts';
import { pickWorstRun } from '../../statistics/ending.ts';
import { buildScorecard } from '../../statistics/scorecard.ts';
import { findRefusedMoves, refusalNotice } from '../refusals.ts';
import { describeBlocker } from './findings.ts';

const onSubstitute = await longRecord('heal-a-terabyte.yaml', 'a', 1);
/** The same run as if the listing were of evenkeel's own store, so that its disks are the user's. */
const healed = withListing({ ...onSubstitute.longRun.assumed.listing, system: 'evenkeel', cautions: [] });
const stuck = await longRecord('drain-does-not-fit.yaml', 'a', 2);
const idle = await longRecord('full-beside-empty.yaml', 'b', 1);

function withListing(listing: typeof onSubstitute.longRun.assumed.listing): typeof onSubstitute {
  const { longRun } = onSubstitute;
  return { ...onSubstitute, longRun: { ...longRun, assumed: { ...longRun.assumed, listing } } };
}

/** The answer for these runs, as the seeds of one variant. */
function answerTo(...seeds: (typeof healed)[]): string {
  const { comparison } = comparing({ getP99Ms: { a: seeds.map(() => 1) } });
  return answerComparison({ comparison, records: seeds.map((record, i) => ({ ...record, seed: i + 1 })) }).sentence;
}

/** What a topic says about this run, in its line or on the page. */
function saidBy(topic: string, record: typeof healed): string {
  const { comparison } = comparing({ getP99Ms: { a: [1] } });
  const { leads } = answerComparison({ comparison, records: [record] });
  return `${leads.find(({ kind }) => kind === topic)?.sentences.join('\n')}`.replace(/[^\S\n]/g, ' ');
}

it.each([
  [[], 2e12, /^The data on the disks grows by 2.TB/],
  [[], 0, /^Nothing needs repair/],
  [[{ atMs: 0, what: 'data-1 slow' }], 2e12, /^Nothing needs repair/],
])('heads a run that moves nothing with its growth, unless it has events: %j', (events, addedBytes, said) => {
  const longRun = { ...healed.longRun, events, incidents: [], addedBytes };
  expect(answerTo({ ...healed, figures: {}, longRun })).toMatch(said);
});

it('says nothing of growth or moves if a hot key is all that happens', () => {
  const assumed = { ...healed.longRun.assumed, listing: undefined };
  const disks = healed.longRun.disks.map((disk) => ({ ...disk, after: 0.3 }));
  const longRun = { ...healed.longRun, assumed, disks, events: [], incidents: [], bounds: [], addedBytes: 2e12 };
  const calm = { ...healed, figures: {}, moveTime: undefined, longRun };
  const trafficPhases = [{ kind: 'hot-key', startMs: 0, endMs: 1_000 }];
  const scenario = { ...healed.scenario, trafficPhases, slo: [], answeredBy: [] };
  expect(answerTo(calm)).not.toContain('no data moves');
  expect(answerTo({ ...calm, scenario })).not.toMatch(/grows|no data moves/);
});

const INCIDENT = { endMs: 0, movedBytes: 0, latencies: {}, worstAvailability: 1 };

const figuresOf = (values: Record<string, number>) =>
  mapValues(values, (value) => ({ label: '', unit: 'ms', better: 'lower', value }) as const);

describe('the latency of a long run', () => {
  const crashAt = (atMs: number) => ({ atMs, what: 'data-1 lost', fault: { kind: 'crash', targets: ['data-1'] } });
  /** A run with a crash each hour, whose first seconds have these latencies. */
  const latencyWith = (firstMs: number[]) => {
    const record = partial<typeof healed>({
      ...healed,
      figures: figuresOf({ getP99Ms: 257, getP99BeforeMs: 36, getP99AfterMs: 60 }),
      longRun: {
        ...healed.longRun,
        hasChanged: true,
        events: firstMs.map((_, i) => crashAt(i * HOUR)),
        incidents: firstMs.map((getP99Ms, i) => ({
          ...INCIDENT,
          atMs: i * HOUR,
          events: [i],
          onset: { latencies: { getP99Ms }, availabilityAfter: 1 },
        })),
        windows: [{ atMs: 60_000, requestsPerS: healed.longRun.assumed.requestsPerS, worstIn: ['getP99Ms'] }],
      },
    });
    return saidBy('harm', record);
  };

  it.each([
    [[1_050], '1.05 s just after the crash, then up to 257 ms'],
    [[300], 'up to 257 ms'],
    [[600, 1_050], '1.05 s just after the crash on day 1, 01:00, and otherwise up to 257 ms'],
  ])('begins with the worst, which includes first seconds of %j ms', (firstMs, worst) => {
    expect(latencyWith(firstMs)).toBe(`Get p99 is ${worst} (on day 1, 00:01), against 36 ms before and 60 ms after`);
  });

  it('is set against nothing if the run has no other p99', () => {
    const record = partial<typeof healed>({ ...healed, figures: figuresOf({ getP99Ms: 257 }) });
    expect(saidBy('harm', record)).toBe('Get p99 is up to 257 ms');
  });

  it('has no "after" without events', () => {
    expect(latencyWith([])).toBe('Get p99 is up to 257 ms (on day 1, 00:01), against 36 ms before');
  });

  it.each([
    [500, /On seed 1, get p99 is up to 80.ms/],
    [100, /seed 2, get p99 is up to 120.ms/],
  ])('is of the shown seed, unless only another misses a limit of %d ms', (max, said) => {
    const scenario = { ...healed.scenario, slo: [{ figure: 'getP99Ms', max }] };
    const seeds = [80, 120].map((getP99Ms) => ({ ...healed, scenario, figures: figuresOf({ getP99Ms }) }));
    expect(answerTo(...seeds)).toMatch(said);
  });
});

it.each([
  ['rolling-restart', true],
  ['wipe-disk', false],
])('speaks of missed writes if hosts return with their data: %s', (kind, isCatchUp) => {
  const events = [{ atMs: 0, what: 'data-1 down', fault: { kind, targets: ['data-1'], endMs: HOUR } }];
  const moveTime = { waiting: [{ by: 'outage' as const, ms: HOUR }], copying: [], boundMs: 0 };
  const said = answerTo({ ...healed, moveTime, longRun: { ...healed.longRun, events } });
  expect(/Returning hosts copy 1.2.TB of missed writes/.test(said)).toBe(isCatchUp);
});

it.each([
  [1, 'With data-1 lost'],
  [2, 'Over both events'],
  [3, 'Over all 3 events'],
])('names %d events only if no table does: %s', (length, clause) => {
  const events = Array.from({ length }, (_, atMs) => ({
    atMs,
    what: 'data-1 lost',
    fault: { kind: 'crash', targets: ['data-1'] },
  }));
  const incidents = events.map(({ atMs }) => ({ ...INCIDENT, atMs, events: [atMs] }));
  expect(saidBy('moves', { ...healed, longRun: { ...healed.longRun, events, incidents } }).split(', ')[0]).toBe(clause);
});

describe('a long run that stands in for another store', () => {
  const disks = [{ id: 'a', name: 'osd.7', host: 'a', before: 0.8, after: 0.934 }];
  const headline = (change: Partial<typeof healed.longRun>) => {
    const record = { ...onSubstitute, longRun: { ...onSubstitute.longRun, ...change } };
    return answerTo(record);
  };

  it('names no disk, and says whose time it gives', () => {
    expect(headline({})).toMatch(/2.49 h on evenkeel’s own placement;/);
    expect(headline({ disks })).toContain(
      'may not fit; your objectives could not be judged. The fullest disk would reach about 93 %',
    );
    expect(headline({ disks })).not.toContain('osd.7');
    expect(headline({ disks })).toContain('. 1 disk gets hot on evenkeel’s own placement.');
  });

  it('does not present a rebalancer that gave up as finished', () => {
    expect(headline({ restsShort: 'it is content', leftBytes: 6e11 })).toMatch(/rests with 600.GB left: it is content/);
  });

  it('does not deny that the data fits in the store when only the run is stuck', () => {
    const endState = { fits: true, isUnplaced: false, disk: 'osd.7', fill: 0.8, limit: 0.9 };
    const record = { ...stuck, longRun: { ...stuck.longRun, endState } };
    expect(answerTo(record)).toMatch(/data fits in Ceph, and not on evenkeel’s own placement/);
  });

  it('takes its verdict and its disk from the store’s own end state', () => {
    const endState = { fits: false, isUnplaced: false, disk: 'osd.7', fill: 0.934, limit: 0.9 };
    expect(headline({ disks, endState, events: [] })).toContain(
      'not fit; your objectives could not be judged. The fullest disk, osd.7, would reach 93.4 %, above Ceph’s backfill-full ratio of 90 %',
    );
    expect(headline({ disks, endState: { ...endState, fits: true, limit: 0.95 } })).toContain('Redundancy is back');
  });
});

describe('the answer of a long run', () => {
  it('gives bytes, time, heat and assumptions by the names of the user', () => {
    expect(answerTo(healed)).toMatch(/back after 2.49.h.* The disk of osd.0 is hot from copying.* 1.2.TB move/);
    expect(saidBy('long-run', healed)).toContain('9.6 TB on the disks, as 3 replicas of 50 GB');
  });

  it('names the size of the blocks in which missed writes move', () => {
    const moving = (least: number, most: number) => {
      const assumed = { ...healed.longRun.assumed, movedBlockBytes: { least, most } };
      return { ...healed, longRun: { ...healed.longRun, assumed } };
    };
    expect(saidBy('long-run', healed)).toContain('blocks of 8.39 MB on average');
    expect(saidBy('long-run', moving(64_000, 64_001))).toMatch(/in their own size, so 64 kB(?! to)/);
    expect(saidBy('long-run', moving(64_000, 8e6))).toContain('in their own size, so 64 kB to 8 MB');
  });

  it.each([
    [{}, 'so those that need it fail'],
    [{ isBypassed: false, failsFromMs: 0 }, 'so those that need it fail'],
    [{ isBypassed: true }, 'so those that it misses succeed with one copy too few'],
    [
      { isBypassed: true, failsFromMs: 7_200_000 },
      'so those that it misses succeed with one copy too few; ' +
        'from day 1, 02:00, some find too few disks with room, and fail',
    ],
  ])('says what comes of the writes to a full disk: %j', (facts, outcome) => {
    const longRun = { ...healed.longRun, firstFull: { atMs: 0, disk: 'a', ...facts } };
    expect(saidBy('long-run', { ...healed, longRun }).split('\n')).toContain(
      `The disk a takes no writes from the start, ${outcome}`,
    );
  });

  it.each([
    [0.5, 0.96, {}, true],
    [1, 0.96, {}, false],
    [0.5, 0.6, {}, false],
    [1, 0.96, { isLasting: true }, true],
    [0.5, 0.92, { isLasting: false }, false],
  ])('without growth, leads with a disk that stays full: %f served, fill %f, %j', (availability, after, end, leads) => {
    const { listing, ...assumed } = healed.longRun.assumed;
    const longRun = {
      ...healed.longRun,
      assumed,
      disks: [{ id: 'a', name: 'a', host: 'a', before: 0.5, after }],
      firstFull: { atMs: 0, disk: 'a', ...end },
      availabilityAfter: { availability },
    };
    expect(answerTo({ ...healed, longRun }).startsWith('A disk is full from the start')).toBe(leads);
  });

  it('has a headline of the worst seed', () => {
    const changed = (change: Partial<typeof healed.longRun>) => ({
      ...healed,
      longRun: { ...healed.longRun, ...change },
    });
    const full = changed({ disks: [{ id: 'a', name: 'a', host: 'a', before: 0.8, after: 0.93 }] });
    expect(answerTo(healed)).toMatch(/^Redundancy is back after 2.49 h; your objectives could not be judged/);
    expect(answerTo(full, healed)).toMatch(
      /^The data may not fit;.*. On seed 1, the fullest disk, a, would reach 93 %/,
    );
    expect(answerTo(stuck)).toMatch(/^The data does not fit.* 4 TB are left/);
  });

  it('gives the means of the table, the fullest disk of the picture, and a caution as a note', () => {
    const { comparison } = comparing({ getP99Ms: { a: [1, 1] } });
    const seedOf = (seed: number, hours: number, after: number) => ({
      ...healed,
      seed,
      figures: {
        ...healed.figures,
        timeToFullRedundancyMs: { label: '', unit: 'ms', better: 'lower', value: hours * 3_600_000 } as const,
      },
      longRun: {
        ...healed.longRun,
        endMs: hours,
        disks: [{ id: 'a', name: `osd.${seed}`, host: 'a', before: 0.2, after }],
        assumed: { ...healed.longRun.assumed, listing: { system: 'evenkeel', cautions: ['two pools differ'] } },
      },
    });
    const records = [seedOf(1, 4, 0.3), seedOf(2, 2, 0.4)].map((record) => ({
      ...record,
      variant: { ...record.variant, name: 'a' },
    }));
    const { leads, notes, seed } = answerComparison({ comparison, records });
    expect(leads[0]).toMatchObject({
      headline: expect.stringMatching(/back after 3 h$/),
      notices: expect.arrayContaining([expect.objectContaining({ facts: { text: 'two pools differ' } })]),
    });
    expect(notes.map(({ text }) => text)).toContain('The fullest disk, osd.2, gets 40 % full (the worst of 2 seeds)');
    expect(seed).toBe(2);
  });

  it('names another seed if a disk gets nearly full only there', () => {
    const seedOf = (after: number, fill: number) => {
      const disks = [{ id: 'a', name: 'a', host: 'a', before: 0.5, after }];
      return {
        ...healed,
        longRun: { ...healed.longRun, load: undefined, disks, peak: { atMs: HOUR, disk: 'b', fill } },
      };
    };
    expect(answerTo(seedOf(0.7, 0.7), seedOf(0.6, 0.88))).toMatch(
      /On seed 2, the fullest disk, a, ends 60.% full; b peaks at 88.% on day 1, 01:00\./,
    );
  });

  it('names the seed on which only a rival lacks room', () => {
    const { comparison, records } = comparing({ getP99Ms: { a: [20, 20], b: [90, 90] } });
    const disks = [{ id: 'd', name: 'd', host: 'h', before: 0.8, after: 0.95 }];
    const long = records.map((record) => {
      const isFull = record.variant.name === 'b' && record.seed === 2;
      return { ...record, longRun: { ...healed.longRun, ...(isFull && { disks }) } };
    });
    const { seed, notices } = answerComparison({ comparison, records: long });
    expect([seed, notices.find(({ kind }) => kind === 'misfit')?.text]).toEqual([
      1,
      'Disks lack room under b (seed 2)',
    ]);
  });

  it('recommends no variant that does not fit, nor one that is as full without a move', () => {
    const { comparison, records } = comparing({ getP99Ms: { a: [20, 21, 22, 20], b: [90, 92, 91, 93] } });
    const ending = (after: number, bounds = healed.longRun.bounds) => ({
      ...healed.longRun,
      bounds,
      disks: [{ id: 'd', name: 'd', host: 'h', before: 0.8, after }],
    });
    const answer = (a: typeof healed.longRun, b = a) => {
      const long = records.map((record) => ({ ...record, longRun: record.variant.name === 'a' ? a : b }));
      return decide(buildScorecard(comparison, long));
    };
    expect(answer(ending(0.85)).best).toEqual(['a']);
    expect(answer(ending(0.95))).toMatchObject({ kind: 'nearest', best: [], leaders: ['a'] });
    expect(answer(ending(0.95), ending(0.85)).best).not.toContain('a');
    expect(answer(ending(0.95, []), ending(0.93)).best).toEqual([]);
  });

  it('does not blame the rebalancer for a plan that was kept', () => {
    const refused = { ...healed, refusals: [{ rule: 'a rule', count: 1, firstAtMs: 0 }] };
    expect(findRefusedMoves([refused]).map((found) => formatNotice(refusalNotice(found, 'detail')))).toEqual([
      expect.stringContaining('out of date'),
    ]);
  });

  it('tells repair from the moves beside it', () => {
    expect(healed.longRun.repairedBytes).toBe(healed.figures['bytesMoved']?.value);
    expect(stuck.longRun.repairedBytes).toBe(0);
  });

  it.each([
    [[0.7, 0.9], /seed 1, availability .* 70.% at its worst; it stays at 70.% for good/],
    [[1, 0.9], /seed 2, availability .* 90.% at its worst; it stays at 90.% for good/],
  ])('gives the availability of the shown seed, or else of one on which requests fail: %j', (values, said) => {
    const { comparison } = comparing({ getP99Ms: { a: [1, 1] } });
    const records = values.map((value, i) => ({
      ...healed,
      seed: i + 1,
      figures: {
        ...healed.figures,
        availability: { label: 'Whole', value: 0.95, unit: 'fraction', better: 'higher' } as const,
        worstAvailability: { label: 'Worst', value, unit: 'fraction', better: 'higher' } as const,
      },
      longRun: { ...healed.longRun, servedMs: 1_000, availabilityAfter: { availability: value } },
    }));
    expect(answerComparison({ comparison, records }).sentence).toMatch(said);
  });

  it('says "for good" only if the data keeps its size', () => {
    const figure = { label: 'Availability', value: 0.9, unit: 'fraction', better: 'higher' } as const;
    const figures = { availability: figure, worstAvailability: figure };
    const longRun = { ...healed.longRun, servedMs: 1_000, availabilityAfter: { availability: 0.9 }, addedBytes: 1e9 };
    expect(saidBy('harm', { ...healed, figures, longRun })).toMatch(/; it is 90.% when the run ends$/);
  });

  it('says when a disk first passed a missed limit, on the earliest seed', () => {
    const overAt = (atMs: number) => ({
      ...healed,
      scenario: { ...healed.scenario, slo: [{ figure: 'fullestDisk', max: 0.7 }] },
      figures: { fullestDisk: { label: 'Fullest disk', value: 0.9, unit: 'fraction', better: 'lower' } as const },
      longRun: { ...healed.longRun, firstOver: { atMs, disk: 'd7', limit: 0.7 } },
    });
    const said = answerTo(overAt(400 * 3_600_000), overAt(333 * 3_600_000));
    expect(said).toMatch(/d7 passes 70.% on day 14, 21:00 \(the earliest of 2 seeds\)/);
    expect(answerTo(overAt(0))).toMatch(/d7 starts above 70.%/);
  });

  it('names the limit where it does not fit', () => {
    const { obstacle } = stuck.longRun;
    expect(answerTo(stuck)).toMatch(/never ends; with host store4 \(2 disks\) drained, 2.4.TB move, and 4.TB are left/);
    expect(obstacle && describeBlocker(obstacle, stuck.longRun.assumed)).toContain(
      '107 % full, above Ceph’s backfill-full',
    );
  });

  it('judges an imported cluster by its own limit, on the fullest seed and not the slowest', () => {
    const disks = [{ id: 'a', name: 'a', host: 'a', before: 0.8, after: 0.93 }];
    const full = { ...healed, seed: 2, longRun: { ...healed.longRun, endMs: 1, disks } };
    expect(pickWorstRun([healed, full], ['a'])?.seed).toBe(2);
    expect(answerTo(full)).toMatch(/^The data does not fit.* 1.2.TB move if there is room/);
  });

  it('takes the seed whose disk fills first for the worst', () => {
    const seeds = [7, 3, 5].map((atMs) => ({
      ...healed,
      seed: atMs,
      longRun: { ...healed.longRun, addedBytes: 1, firstFull: { atMs } as never },
    }));
    expect(pickWorstRun(seeds, ['a'])?.seed).toBe(3);
  });

  it('does not give the bytes of three faults the time of one', async () => {
    const faults = ['1d', '2d', '3d'].map((at) => ({ kind: 'wipe-disk', target: 'osd.0', at, duration: '1s' }));
    expect(answerTo(await longRecord('heal-a-terabyte.yaml', 'a', 1, { faults }))).toMatch(
      /^Redundancy is back after 2.4\d.h.*, 3.6.TB move\./,
    );
  });

  it('describes the worst seed of the first variant that does anything', () => {
    expect(pickWorstRun([idle, healed, stuck], ['b', 'a']) === stuck).toBe(true);
  });
});

describe('a value that a long run lacks', () => {
  const outages = { count: 1, replaceAfterMs: 1, cautions: [], peakFill: 0.1 };

  it('does not make the seed that never lacked a shard the worst', () => {
    const closestCall = { atMs: 0, forMs: 1, shardsLeft: 1, partitions: 1, down: '' };
    const calm = { ...healed, seed: 1, longRun: { ...healed.longRun, outages } };
    const close = { ...healed, seed: 2, longRun: { ...healed.longRun, outages: { ...outages, closestCall } } };
    expect(pickWorstRun([calm, close], ['a'])?.seed).toBe(2);
  });
});
