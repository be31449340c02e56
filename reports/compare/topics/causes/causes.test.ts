import { describe, expect, it } from 'vitest';
import { partial } from '../../../../sim/experiment/long-run/testdata/made-up.ts';
import type { CauseFinding, CauseReplays, OmissionEffect } from '../../../../sim/record/schema.ts';
import { findingAsLine } from '../../../answer/findings.ts';
import { comparing, type Values } from '../../../testdata/comparing.ts';
import { comparingLong, withOutlays } from '../../../testdata/comparing-long.ts';
import { answerComparison } from '../../answer.ts';
import { buildScorecard, type Scorecard } from '../../statistics/scorecard.ts';
import { findingsOfReplays } from './cause-findings.ts';
import { areHarmless, listCauses, tellingFindings } from './measured.ts';
import { chooseHarmedTrial } from './subject.ts';

/** A comparison with the objective p99 ≤ 100 ms, in which each trial that misses it has slow requests. */
function compared(getP99Ms: Values) {
  const made = comparing({ getP99Ms }, { slo: [{ figure: 'getP99Ms', max: 100 }] });
  const records = made.records.map((record) => ({
    ...record,
    operations: [],
    harmed: (record.figures['getP99Ms']?.value ?? 0) > 100 ? [{ figure: 'getP99Ms', requests: 50, causes: [] }] : [],
  }));
  return { comparison: made.comparison, records, scorecard: buildScorecard(made.comparison, records) };
}

describe('the trial to explain', () => {
  const chosen = (getP99Ms: Values) => {
    const record = chooseHarmedTrial(compared(getP99Ms))?.record;
    return record && [record.variant.name, record.seed];
  };

  it('is the baseline on the pictured seed, or else the best variant that was harmed', () => {
    expect(chosen({ base: [200, 400, 300], other: [110, 130, 120] })).toEqual(['base', 3]);
    expect(chosen({ base: [20, 40, 30], worst: [700, 900, 800], bad: [110, 130, 120] })).toEqual(['bad', 3]);
  });

  it('is of another seed only if none was harmed on the pictured one', () => {
    expect(chosen({ base: [20, 400, 30] })).toEqual(['base', 2]);
    expect(chosen({ base: [20, 40, 30] })).toBeUndefined();
  });
});

describe('the lines about one trial', () => {
  const { comparison, records: bare } = compared({ base: [200, 400, 300], other: [20, 40, 30] });
  const symptom = { role: 'data', how: 'slow', nodeCount: 0, fromMs: 1_000, toMs: 2_000 } as const;
  const records = bare.map((record) => ({
    ...record,
    harmed: record.harmed.map((each) => {
      const requests = [10, 20, 60][record.seed - 1] ?? 0;
      return { ...each, requests, causes: [{ ...symptom, requests, nodes: [] }] };
    }),
  }));

  it('count the requests of the shown seed, and name it once', () => {
    const { why } = answerComparison({ comparison, records });
    expect(why.slice(1).map((text) => text.replace(/\s/g, ' '))).toEqual([
      'with base on seed 3, 60 reads are slower than 100 ms, mostly from 1 s to 2 s',
      'the slow reads waited for data nodes',
    ]);
  });

  it('give the place of most of them, and leave a second place to the page', () => {
    const causes = [
      { ...symptom, requests: 36, nodes: [] },
      { ...symptom, role: 'metadata' as const, requests: 24, nodes: [] },
    ];
    const split = records.map((run) => ({ ...run, harmed: run.harmed.map((each) => ({ ...each, causes })) }));
    const { lines, more } = answerComparison({ comparison, records: split });
    expect(lines.find(({ label }) => label === 'where')?.text).toMatch(/^60.% of .* waited for data nodes[^;]*$/);
    expect(more).toContainEqual(expect.stringMatching(/40.% of the slow reads waited for metadata/));
  });

  it.each([
    [1, false],
    [2, true],
  ])('name a cause only if there is a choice of faults: %i', (faults, hasLine) => {
    const real = { value: 300, harmed: 60 };
    const without = { value: 20, harmed: 0 };
    const effects: OmissionEffect[] = [{ entries: ['faults[0]'], dependents: [], role: 'cause', with: real, without }];
    const causes: CauseReplays = {
      variant: 'base',
      seed: 3,
      entries: Array.from({ length: faults }, (_, i) => ({ path: `faults[${i}]`, kind: 'crash', of: [], atMs: i })),
      findings: [{ figure: 'getP99Ms', limitMs: 100, real, verdict: 'caused', effects }],
    };
    const answer = answerComparison({ comparison: { ...comparison, causes }, records });
    expect(answer.lines.some(({ label }) => label === 'cause')).toBe(hasLine);
    expect(answer.causes).toHaveLength(1);
  });
});

describe('a finding', () => {
  const real = { value: 900, harmed: 400 };
  const entries = [
    { path: 'faults[0]', kind: 'crash', of: ['data-1'], atMs: 4_000 },
    { path: 'faults[1]', kind: 'crash', of: ['data-1'], atMs: 9_000 },
    { path: 'traffic.loads.sale.phases[0]', kind: 'flash-crowd', of: ['sale'], atMs: 0 },
  ];
  const cause = (position: number, value: number, harmed: number): OmissionEffect => ({
    entries: [entries[position]?.path ?? ''],
    dependents: [],
    role: 'cause',
    with: real,
    without: { value, harmed },
  });
  const replaysOf = (verdict: CauseFinding['verdict'], effects: OmissionEffect[], more = {}): CauseReplays => ({
    variant: 'base',
    seed: 1,
    entries,
    findings: [{ figure: 'getP99Ms', limitMs: 100, real, verdict, effects, ...more }],
  });
  const rows = [
    { figure: 'getP99Ms', label: 'Get, p99', unit: 'ms' },
    { figure: 'fullestDisk', label: 'Fullest disk', unit: 'fraction' },
  ] as const;
  const scorecard = partial<Scorecard>({ variants: ['base'], seeds: [1], rows });
  const wordsOf = (replays: CauseReplays) =>
    replays.findings
      .flatMap((each) => findingsOfReplays(each, replays, scorecard))
      .map((finding) => findingAsLine(finding).text);
  const withoutAll = (value: number, harmed: number) => ({ withoutAll: { value, harmed, requestsPerS: 800 } });

  it.each([
    [
      replaysOf('caused', [cause(0, 300, 160), cause(1, 890, 280)]),
      'the crash of data-1 at 4 s: without it, 160 reads are slow, 60 % fewer; ' +
        'the crash of data-1 at 9 s: without it, 280 reads are slow, 30 % fewer',
    ],
    [
      replaysOf('together', [cause(2, 20, 0), cause(0, 30, 2)]),
      'the flash crowd in the sale traffic and the crash of data-1 at 4 s together: ' +
        'without the first, no read is slow; without the second, 2 reads are slow',
    ],
    [
      replaysOf('each-alone', [cause(0, 9, 0), { ...cause(1, 9, 0), with: { value: 300, harmed: 70 } }]),
      'the crash of data-1 at 4 s and the crash of data-1 at 9 s: with the first alone, 400 reads are slow, ' +
        'and 0 without it; with the second alone, 70 reads are slow, and 0 without it',
    ],
    [
      replaysOf('load', [], withoutAll(880, 390)),
      'no fault or phase of traffic: even without any, 390 reads are slow at 800 requests/s',
    ],
    [
      replaysOf('too-few', [], { real: { value: 900, harmed: 10 }, ...withoutAll(90, 4) }),
      'the slow reads are too few to show a cause: 10 as it ran, and 4 without any fault or phase of traffic',
    ],
    [
      replaysOf('caused', [cause(0, 300, 160), { ...cause(1, 9, 0), alsoMuted: ['faults[0]'] }]),
      'the crash of data-1 at 4 s: without it, 160 reads are slow, 60 % fewer; ' +
        'the crash of data-1 at 9 s, once the crash of data-1 at 4 s is left out: without it, no read is slow',
    ],
    [
      replaysOf('each-alone', [cause(0, 9, 0), cause(1, 9, 0)]),
      'the crash of data-1 at 4 s and the crash of data-1 at 9 s: ' +
        'with either alone, 400 reads are slow, and 0 without it',
    ],
    [
      replaysOf('caused', [{ ...cause(0, 9, 0), entries: ['faults[0]', 'faults[1]'] }]),
      'the group of faults[0] to faults[1]: without them, no read is slow',
    ],
    [replaysOf('unproven', []), 'the cause of the slow reads is not known, because a replay failed'],
  ])('is described with its proof: %#', (replays, sentence) => {
    expect(wordsOf(replays).join('; ')).toBe(sentence);
  });

  it.each([
    ['getP99Ms', [900, 30, 95], 'get p99 is 30 ms; without the second, get p99 is 95 ms', '900 ms'],
    ['fullestDisk', [0.9, 0.8, 0.6], 'is 80 %; without the second, fullest disk is 60 %', '90 %'],
  ] as const)('of a long run gives %s without each of two causes', (figure, [value, ...left], each, both) => {
    const harm = { value, harmed: 0, excess: 1 };
    const effects = left.map((own, i) => ({
      ...cause(i, own, 0),
      with: harm,
      without: { value: own, harmed: 0, excess: 0 },
    }));
    const said = wordsOf(replaysOf('together', effects, { figure, real: harm }));
    expect(said.map((text) => text.replace(/\s/g, ' '))).toEqual([
      expect.stringContaining(`${each}; with both, it is ${both}`),
    ]);
  });

  const worth = (value: number, excess = 0) => ({ value, harmed: 0, excess });
  const replayed = (i: number, without: number, more = {}) => ({
    ...cause(i, 0, 0),
    with: worth(900, 800),
    without: worth(without, Math.max(0, without - 100)),
    ...more,
  });
  it('of a long run says that the objective is still missed, also if two causes act together', () => {
    const effects = [replayed(0, 120), replayed(1, 40)];
    expect(wordsOf(replaysOf('together', effects, { real: worth(900, 800) }))[0]).toContain('but still misses');
  });

  it.each([
    ['caused', [replayed(0, 40)], {}, 'at 4 s: without it, get p99 is 40 ms instead of 900 ms on day 1, 01:00'],
    ['caused', [replayed(0, 300)], {}, 'instead of 900 ms on day 1, 01:00, but still misses your objective'],
    ['together', [replayed(0, 40)], { alsoAtMs: 7.2e6 }, '01:00; the event on day 1, 02:00 misses the objective too'],
    [
      'each-alone',
      [replayed(0, 40, { isAlone: true }), replayed(1, 40, { isAlone: true })],
      {},
      'at 9 s: with either alone, get p99 is 900 ms on day 1, 01:00, and 40 ms without it',
    ],
    [
      'spread',
      [],
      { withoutAll: worth(40) },
      'all together: without any, get p99 is 40 ms instead of 900 ms on day 1, 01:00',
    ],
    [
      'too-few',
      [],
      { withoutAll: worth(800, 700) },
      'to show a cause: 900 ms as it ran, and 800 ms without any fault or phase of traffic',
    ],
    // All events come after the moment, so nothing was replayed.
    ['load', [], {}, 'no fault or phase of traffic: even without any, get p99 is 900 ms on day 1, 01:00'],
    ['unproven', [], {}, 'the cause of get p99 is not known, because a replay failed'],
  ] as const)('of a long run gives the verdict %s by the figure’s values', (verdict, effects, more, end) => {
    const [said = '', ...others] = wordsOf(
      replaysOf(verdict, [...effects], { real: worth(900, 800), atMs: 3.6e6, ...more }),
    );
    expect([said.replace(/\s/g, ' ').slice(-end.length), ...others]).toEqual([end]);
  });

  describe('beside one with another cause', () => {
    const bystander = (position: number, ms: number): OmissionEffect => ({
      ...cause(position, ms, 400),
      role: 'harmless',
    });
    const effects = [bystander(0, 900), bystander(1, 400), bystander(2, 880)];
    const slow = replaysOf('load', effects, withoutAll(400, 400));
    const lost = replaysOf('caused', [cause(0, 1, 0)], {
      figure: 'availability',
      limitMs: null,
      real: { value: 0.55, harmed: 400 },
    });
    const replays = { ...slow, findings: [...slow.findings, ...lost.findings] };

    it('says which harm it explains', () => {
      expect(wordsOf(replays)).toEqual([
        'no fault or phase of traffic: even without any, 400 reads are slow at 800 requests/s',
        'the crash of data-1 at 4 s: without it, no request fails',
      ]);
    });

    it('calls no entry harmless that loses requests, or makes slow ones slower', () => {
      expect(effects.map((effect) => areHarmless(effect, replays))).toEqual([false, false, true]);
    });
  });

  it('gives no list of causes if it proved nothing, and an empty one if no entry is a cause', () => {
    expect(listCauses({ causes: replaysOf('unproven', []) })).toBeNull();
    expect(listCauses({ causes: replaysOf('load', []) })).toEqual([]);
  });
});

describe('a late repair', () => {
  const REPAIR = 'timeToFullRedundancyMs';

  it.each([
    ['a long run', true, false, true],
    ['a long run whose repair never ends', true, true, false],
    ['an ordinary run', false, false, false],
  ])('in %s', (_, isLong, atLeast, isReplayed) => {
    const late = comparingLong('data', 'repair', { [REPAIR]: { only: [20] } });
    const { comparison, records: all } = withOutlays(late, {}, [{ figure: REPAIR, max: 10 }]);
    const time = { label: '', unit: 'ms', better: 'lower', value: 20, ...(atLeast && { atLeast }) } as const;
    const records = all.map(({ longRun, ...record }) => ({
      ...record,
      ...(isLong && { longRun }),
      operations: [],
      figures: { [REPAIR]: time },
    }));
    const chosen = chooseHarmedTrial({ comparison, records, scorecard: buildScorecard(comparison, records) });
    expect(chosen !== undefined).toBe(isReplayed);
  });

  it.each([
    [REPAIR, ['crash'], []],
    [REPAIR, ['crash', 'wipe-disk'], []],
    [REPAIR, ['crash', 'slow-disk'], ['slow-disk']],
    [REPAIR, ['crash', 'step'], ['step']],
    ['getP99Ms', ['crash'], ['crash']],
  ])('of the stored causes of %s, %j, shows %j and lists all', (figure, kinds, shown) => {
    const real = { value: 20, harmed: 0, excess: 10 };
    const effects = kinds.map(
      (kind): OmissionEffect => ({ entries: [kind], dependents: [], role: 'cause', with: real, without: null }),
    );
    const causes: CauseReplays = {
      variant: 'only',
      seed: 1,
      entries: kinds.map((kind) => ({ path: kind, kind, of: [], atMs: 0 })),
      findings: [{ figure, limitMs: null, real, verdict: 'caused', effects }],
    };
    const told = tellingFindings(causes).map((finding) => finding.effects.flatMap(({ entries }) => entries));
    expect(told).toEqual(shown.length > 0 ? [shown] : []);
    expect(listCauses({ causes })?.map(({ entry }) => entry)).toEqual(kinds);
  });
});
