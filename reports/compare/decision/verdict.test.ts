import { describe, expect, it } from 'vitest';
import type { Comparison, RunRecord } from '../../../sim/record/schema.ts';
import { cutShort } from '../../testdata/comparing.ts';
import { syntheticComparison } from '../../testdata/synthetic.ts';
import { isBest, scorecard } from '../statistics/scorecard.ts';
import { answerComparison } from './answer.ts';
import { formatDifference } from './cell-text.ts';
import { describeFailures, describeVerdict } from './verdict.ts';

/** A comparison in which get p99 is all there is, with the given values by variant and seed. */
function comparing(
  p99: Record<string, (number | null)[]>,
  slo: { max: number } | null = null,
): { comparison: Comparison; records: RunRecord[] } {
  const variants = Object.keys(p99);
  const seeds = p99[variants[0] ?? '']?.length ?? 0;
  const { comparison, records } = syntheticComparison({ variants, seeds, dataNodes: 3, buckets: 4, calm: true });
  return {
    comparison,
    records: records.map((record) => ({
      ...record,
      scenario: { ...record.scenario, slo: slo ? [{ figure: 'getP99Ms', ...slo }] : [] },
      figures: {
        getP99Ms: {
          label: 'Get, p99',
          unit: 'ms',
          better: 'lower',
          value: p99[record.variant.name]?.[record.seed - 1] ?? null,
        },
      },
    })),
  };
}

const sentences = (p99: Record<string, (number | null)[]>): string[] => {
  const { comparison, records } = comparing(p99);
  return describeVerdict(scorecard(comparison, records));
};

describe('verdict', () => {
  it('does not round a large fall to 100 %', () => {
    const { comparison, records } = comparing({ slow: [9_000, 11_000, 9_500, 10_500], fast: [30, 31, 29, 30] });
    const card = scorecard(comparison, records);
    expect(describeVerdict(card)[0]).toContain('by 99.7 % [99.7, 99.7]');
    const [row] = card.rows;
    expect(row?.cells[1] && formatDifference(row.cells[1], row)).toBe('−99.7 % [−99.7, −99.7]');
  });

  it('names a winner with size, interval, seeds and values where the interval excludes zero', () => {
    expect(sentences({ ring: [20, 22, 18, 21], p2c: [12, 13, 11, 12.3] })[0]).toMatch(
      /^p2c beats ring on get p99 by 40 % \[39, 4\d(\.\d)?\], 4 of 4 seeds \(12\.1 ms against 20\.3 ms\)$/,
    );
  });

  it('gives no star to a variant that moved less than is needed', () => {
    const { comparison, records } = comparing({ ring: [0.98, 0.97, 0.99, 0.98], rendezvous: [1.05, 1.06, 1.04, 1.05] });
    const moved = records.map(({ figures: { getP99Ms }, ...record }) => {
      const bytesMovedOverLeast = { ...getP99Ms, label: 'Bytes moved, over the least needed', unit: 'ratio' } as const;
      const scenario = { ...record.scenario, answeredBy: ['bytesMovedOverLeast'] };
      return { ...record, scenario, figures: { bytesMovedOverLeast } } as RunRecord;
    });
    const card = scorecard(comparison, moved);
    expect(card.rows[0]).toMatchObject({ best: null, apart: [], tooLittle: ['ring'] });
    expect(describeVerdict(card)).toEqual([
      'Bytes moved, over the least needed: rendezvous 1.05; ring did less than is needed',
    ]);
  });

  it('names an expected violation first, and lets that variant win nothing', () => {
    const { comparison, records } = comparing({ ring: [20, 22, 18, 21], p2c: [12, 13, 11, 12.3] });
    const changed = records.map((record) => {
      const [check] = record.checks;
      if (check === undefined || record.variant.name !== 'p2c') return record;
      const violated = { ...check, id: 'I6', verdict: 'violated', detail: 'two contents', expected: true } as const;
      const expected = { violates: ['I6', 'I4'], figures: [] };
      return { ...record, checks: [violated], variant: { ...record.variant, expected } };
    });
    const card = scorecard(comparison, changed);
    expect(describeVerdict(card)).toEqual(['p2c violates I6 on seeds 1, 2, 3 and 4, as expected: two contents']);
    expect(card.rows[0]?.best).toBeNull();
  });

  it('calls variants with equal fingerprints the same, and lets one of them stand for all', () => {
    const { comparison, records } = comparing({
      ring: [20, 22, 18, 21],
      p2c: [12, 13, 11, 12.3],
      least: [12, 13, 11, 12.3],
    });
    const group = (record: RunRecord) => (record.variant.name === 'ring' ? 'ring' : 'other');
    const card = scorecard(
      comparison,
      records.map((record) => ({ ...record, fingerprint: `${group(record)} ${record.seed}` })),
    );
    const said = describeVerdict(card);
    expect(said[0]).toMatch(/^p2c beats ring on get p99 by 40 % /);
    expect(said[1]).toBe('p2c and least are the same, event by event: what differs between them changed no decision');
    expect(said.join()).not.toMatch(/\btie/);
    expect(['p2c', 'least', 'ring'].filter((variant) => card.rows[0] && isBest(card.rows[0], variant, card))).toEqual([
      'p2c',
      'least',
    ]);
  });

  it('calls a tie a tie', () => {
    const [first] = sentences({ ring: [20, 22, 18, 21], p2c: [20.4, 21.7, 18.1, 20.8] });
    expect(first).toContain('is a tie');
    expect(first).not.toContain('beats');
  });

  it('calls it no tie where seeds are too few', () => {
    expect(sentences({ ring: [20, 22, 18, 21], p2c: [21, 40, 19, 20.5] })[0]).toMatch(
      /^No clear winner on get p99: from 20\.3 ms \(ring\) to 25\.1 ms \(p2c\), but no difference/,
    );
    const [first] = sentences({ ring: [20, 22, 18, 21], p2c: [12, 13, 11, 12.3], least: [12, 48, 11.2, 12.4] });
    expect(first).toMatch(/beats ring .*; over 4 seeds there is no significant difference to least \(apart by/);
  });

  it('says why a lead whose interval excludes 0 is not significant', () => {
    const [first] = sentences({
      ring: [20, 22, 18, 21],
      p2c: [12, 13, 11, 12.3],
      least: [14, 26, 19, 18],
      other: [20, 22.1, 18, 20.9],
    });
    expect(first).toMatch(
      /beats ring .*; its lead over least, \d+ % \[\d.*\], may be chance among so many comparisons$/,
    );
    const [level] = sentences({
      p2c: [12, 13, 11, 12.3],
      least: [14, 26, 19, 18],
      far: [120, 131, 110, 123],
      alike: [125, 122, 116, 120],
    });
    expect(level).toMatch(/p2c and least lead, and their difference may be chance among so many comparisons/);
  });

  it('says who shares the lead', () => {
    const [first] = sentences({ ring: [20, 22, 18, 21], p2c: [12, 13, 11, 12.3], least: [12.1, 12.8, 11.2, 12.4] });
    expect(first).toMatch(/beats ring .*; it ties with/);
  });

  it('says so where the baseline is best', () => {
    expect(sentences({ ring: [10, 11, 12], p2c: [20, 22, 24.5] })[0]).toMatch(
      /^ring, the baseline, is best on get p99: ahead of p2c by/,
    );
  });

  it('names no winner on one seed, whatever the values', () => {
    const text = sentences({ ring: [20], p2c: [1] }).join();
    expect(text).toContain('no winner is named');
    expect(text).not.toContain('beats');
  });

  it('speaks of one variant without comparing', () => {
    expect(sentences({ p2c: [12, 14] })).toEqual(['Get, p99 is 13 ms, from 12 ms to 14 ms over 2 seeds']);
  });

  it('says that a lone variant is within its objective only where every seed has a sample', () => {
    const lone = (values: (number | null)[]): string => {
      const { comparison, records } = comparing({ p2c: values }, { max: 15 });
      return describeVerdict(scorecard(comparison, records)).join();
    };
    expect(lone([12, 14])).toMatch(/, within its objective$/);
    expect(lone([12, 14, null])).toBe('Get, p99 is 13 ms, from 12 ms to 14 ms over 2 of 3 seeds');
    expect(lone([12, null, null])).toBe('Get, p99 is 12 ms on one of 3 seeds');
  });

  it('claims nothing without samples', () => {
    const text = sentences({ ring: [null, null], p2c: [null, null] }).join();
    expect(text).not.toMatch(/NaN|beats|null/);
  });
});

describe('verdict on equal integers', () => {
  it('names no winner from a few', () => {
    const [first] = sentences({ ring: [3, 3], p2c: [0, 0] });
    expect(first).toContain('No clear winner on get p99: from 0 ms (p2c) to 3 ms (ring), but no difference');
  });
});

describe('verdict where samples are missing', () => {
  it('ranks on the seeds that both have, and says who has no sample', () => {
    expect(sentences({ ring: [10, 10.5, 11, 100, 101], p2c: [12, 12.4, 13, null, null] })).toEqual([
      expect.stringMatching(
        /^ring, the baseline, is best on get p99: ahead of p2c by .*, 3 of 3 seeds \(10\.5 ms against 12\.5 ms\); p2c has no sample on 2 of 5 seeds$/,
      ),
    ]);
  });

  it('lets a variant with fewer samples neither lead nor be best', () => {
    const values = { ring: [20, 21, 22, 23, 24], p2c: [5, 5.4, 6, null, null] };
    const { comparison, records } = comparing(values);
    const card = scorecard(comparison, records);
    expect(card.rows[0]).toMatchObject({ best: null, leaders: ['ring'], partial: ['p2c'] });
    expect(describeVerdict(card)).toEqual([
      'No clear winner on get p99: over the 3 seeds with a sample of both, ring 21 ms, p2c 5.47 ms; p2c has no sample on 2 of 5 seeds',
    ]);
  });

  it('names a winner where the baseline has no sample, and does not count that one as beaten', () => {
    const all = sentences({ ring: [null, null, null], p2c: [10, 11, 12], least: [20, 22, 24.5] });
    expect(all[0]).toMatch(
      /^p2c is ahead of least on get p99 by .*, 3 of 3 seeds \(11 ms against 22\.2 ms\); ring has no sample on 3 of 3 seeds$/,
    );
    expect(all.join()).not.toMatch(/is a tie|Nobody|every other/);
  });

  it('sets the leader against the partly sampled variant that it does not beat', () => {
    const [first] = sentences({ ring: [10, 10.5, 11], p2c: [20, 21.5, 22], least: [5, 5.5, null] });
    expect(first).toMatch(/^No clear winner .* over the 2 seeds .* ring 10\.3 ms, least 5\.25 ms; least has no sample/);
  });

  it('has no leader where each lacks a seed', () => {
    expect(sentences({ ring: [1, 1.1, 1.2, null], p2c: [null, 5, 5.1, 5.2] })[0]).toBe(
      'No winner is named on get p99; ring has no sample on 1 of 4 seeds and p2c has no sample on 1 of 4 seeds',
    );
  });

  it('ignores a seed on which no variant has a sample', () => {
    expect(sentences({ ring: [20, 22, 18, 21, null], p2c: [12, 13, 11, 12.3, null] })[0]).toMatch(
      /^p2c beats ring on get p99 by .*, 4 of 4 seeds \(12\.1 ms against 20\.3 ms\)$/,
    );
  });
});

describe('failures', () => {
  it('lists missed objectives with the worst value, and who met them', () => {
    const { comparison, records } = comparing({ ring: [20, 9], p2c: [5, 6] }, { max: 10 });
    expect(describeFailures(scorecard(comparison, records))).toEqual([
      'The objective get p99 at most 10 ms is missed by ring (20 ms at worst, on 1 of 2 seeds); met by p2c',
    ]);
  });

  it('says who met an objective only where every seed has a sample', () => {
    const { comparison, records } = comparing(
      { ring: [20, 9, null], p2c: [5, null, null], least: [5, 6, 7] },
      { max: 10 },
    );
    expect(describeFailures(scorecard(comparison, records))).toEqual([
      'The objective get p99 at most 10 ms is missed by ring (20 ms at worst, on 1 of 2 seeds, no sample on 1 of 3 seeds); met by least; not judged throughout for p2c (no sample on 2 of 3 seeds)',
    ]);
  });

  it('names violated checks with variant and seeds', () => {
    const { comparison, records } = syntheticComparison({
      variants: ['ring-hash', 'p2c'],
      seeds: 2,
      dataNodes: 3,
      buckets: 4,
      broken: true,
    });
    expect(describeFailures(scorecard(comparison, records))[0]).toMatch(
      /^I1 is violated under p2c on seeds 1 and 2.*\. The rule: no acknowledged write is missing/,
    );
  });
});

describe('scorecard', () => {
  it('marks a best only where it differs from every other', () => {
    const clear = comparing({ ring: [20, 22, 18, 21], p2c: [12, 13, 11, 12.3], least: [15, 16, 14, 15.5] });
    const close = comparing({ ring: [20, 22, 18, 21], p2c: [12, 13, 11, 12.3], least: [12.1, 12.8, 11.2, 12.4] });
    expect(scorecard(clear.comparison, clear.records).rows[0]?.best).toBe('p2c');
    expect(scorecard(close.comparison, close.records).rows[0]?.best).toBeNull();
  });

  it('counts wins and losses against the baseline', () => {
    const { comparison, records } = comparing({ ring: [10, 10, 10], p2c: [9, 11, 8] });
    expect(scorecard(comparison, records).rows[0]?.cells[1]).toMatchObject({ wins: 2, losses: 1, samples: 3 });
  });

  it('refuses records of another comparison', () => {
    const { comparison, records } = comparing({ ring: [1] });
    expect(() => scorecard({ ...comparison, scenario: 'other' }, records)).toThrow('found scenario "web-day"');
    expect(() => scorecard(comparison, [])).toThrow('at least one');
  });
});

it('gives the value of a variant that is no part of a tie', () => {
  const { comparison, records } = comparing({
    a: [20, 20.2, 20, 20.2, 20.1],
    b: [20.2, 20, 20.3, 20, 20.1],
    c: [30, 30.1, 29.9, 30, 30],
  });
  expect(describeVerdict(scorecard(comparison, records))[0]).toMatch(/is a tie: a and b lead.*; c has 30.ms$/);
});

describe('moves for a change of members', () => {
  /**
   * Each variant's get p99 and the bytes that it moved, of 100 that a join needs; a lower bound if it is in
   * `unfinished`.
   */
  function joining(
    variants: Record<string, [p99: number, moved: number]>,
    unfinished: string[] = [],
    bytesInTraffic = 200,
  ) {
    const p99s = Object.entries(variants).map(([name, [ms]], i) => [
      name,
      [1, 2, 3, 4, 5, 6].map((s) => ms + s / (9 + i)),
    ]);
    const { comparison, records } = comparing(Object.fromEntries(p99s));
    const changed = records.map((record): RunRecord => {
      const { name } = record.variant;
      const moved = (variants[name]?.[1] ?? 0) * (1 + record.seed / 1_000);
      const bound = { better: 'lower', ...(unfinished.includes(name) ? ({ atLeast: true } as const) : {}) } as const;
      return {
        ...record,
        ledger: { ...record.ledger, leastBytes: 100, movedBytes: { join: [bytesInTraffic] } },
        figures: {
          ...record.figures,
          bytesMoved: { label: 'Bytes copied', unit: 'bytes', value: moved, ...bound },
          bytesMovedOverLeast: { label: 'Over the least', unit: 'ratio', value: moved / 100 || null, ...bound },
        },
      };
    });
    return scorecard(comparison, changed);
  }

  it('let no variant win that moved nothing', () => {
    const card = joining({ slow: [30, 100], gentle: [20, 100], idle: [10, 0] });
    expect(card.fitness.unfit).toMatchObject([{ variant: 'idle', why: 'moved nothing' }]);
    expect(answerComparison(card).best).toEqual(['gentle']);
  });

  it('let no lower bound beat another value, and name the variant that did not finish', () => {
    const variants = { done: [20, 120], cut: [20, 105] } satisfies Parameters<typeof joining>[0];
    const bytes = (unfinished: string[]) =>
      joining(variants, unfinished).rows.find(({ figure }) => figure === 'bytesMoved');
    expect(bytes([])?.best).toBe('cut');
    expect(bytes(['done'])?.best).toBe('cut');
    expect(bytes(['cut'])).toMatchObject({ best: null, cells: [{}, { difference: null, judgement: 'unsure' }] });
    expect(describeVerdict(joining(variants, ['cut']))).toContainEqual(
      expect.stringContaining('outlasted the traffic under cut,'),
    );
  });

  it('are said to be missing from the latencies if none arrived during the traffic', () => {
    const said = (bytes: number) => describeVerdict(joining({ a: [20, 100], b: [30, 100] }, ['a', 'b'], bytes)).join();
    expect(said(0)).toContain('The traffic ended before any repair or move');
    expect(said(1)).toContain('outlasted the traffic under a and b');
    expect(describeVerdict(joining({ a: [20, 100] }, ['a'], 0)).join()).toContain('The traffic ended before');
  });

  it('warn of a winner that moved clearly less than is needed, and than a rival', () => {
    const said = (ours: number, theirs: number) =>
      answerComparison(joining({ other: [30, theirs], quick: [20, ours] })).sentence;
    expect(said(68, 102)).toMatch(/^Use quick.*; but quick moved only 68 % of the bytes/);
    expect(said(98, 150) + said(68, 68)).not.toContain('moved only');
  });

  it('warn of such a winner in a ranking too', () => {
    const card = joining({ own: [30, 102], other: [40, 102], quick: [20, 68] });
    expect(answerComparison({ ...card, asksForOwn: true }).sentence).toMatch(
      /quick leads.*; but quick moved only 68 %/,
    );
  });

  it('count a variant as idle only if another one made a real start', () => {
    expect(joining({ token: [20, 1], idle: [10, 0] }).fitness.unfit).toEqual([]);
  });

  it('let a lower bound lose, but not win or tie', () => {
    const said = (cut: number) => describeVerdict(joining({ done: [20, 120], cut: [20, cut] }, ['cut'])).join('\n');
    expect(said(200)).toContain('done, the baseline, is best on bytes copied');
    expect(said(120)).toContain('No winner is named on bytes copied: the end of the run cut it short under cut');
  });

  it('say that a variant did not finish if a lower bound leaves its objective open', () => {
    const { comparison, records } = comparing({ a: [20, 21, 22, 23], b: [30, 32, 31, 34] }, { max: 50 });
    for (const { figures, variant } of records)
      if (variant.name === 'a') Object.assign(figures['getP99Ms'] ?? {}, { atLeast: true });
    expect(scorecard(comparison, records).fitness.unfit).toMatchObject([{ variant: 'a', why: 'did not finish' }]);
    expect(describeVerdict(scorecard(comparison, records)).at(-1)).toMatch(
      /was decided under a; try a longer duration$/,
    );
  });

  it('give a missed objective as a lower bound where it is one', () => {
    const { comparison, records } = comparing({ a: [60, 61, 62, 63], b: [90, 92, 91, 94] }, { max: 50 });
    for (const { figures } of records) Object.assign(figures['getP99Ms'] ?? {}, { atLeast: true });
    const card = scorecard(comparison, records);
    expect(describeFailures(card)[0]).toMatch(/a \(≥\s63\sms at worst/);
  });
});

describe('a difference to a lower bound', () => {
  const fast = [10, 11, 9, 10];
  const slow = [20, 21, 19, 20];
  const cardOf = (base: number[], head: number[], ...bounds: string[]) => {
    const { comparison, records } = comparing({ base, head });
    return scorecard(comparison, cutShort(records, ...bounds));
  };

  it.each([
    ['did not finish', fast, slow, ['head']],
    ['≤\u202f−50 %', slow, fast, ['base']],
    ['did not finish', slow, fast, ['head']],
    ['did not finish', slow, slow, ['head']],
    ['', slow, slow, ['base']],
    ['did not finish', slow, slow, ['base', 'head']],
  ])('is %j between %j and %j, with %j cut short', (text, base, head, bounds) => {
    const { rows } = cardOf(base, head, ...bounds);
    expect(rows.flatMap((row) => row.cells.map((cell) => formatDifference(cell, row)))).toEqual([
      bounds.includes('base') ? 'did not finish' : '',
      text,
    ]);
  });

  it('is no reason to warn of the worst seed of the variant that finished', () => {
    const { comparison, records } = comparing({ base: Array(10).fill(1), head: Array(10).fill(9) });
    const asked = records.map((record) => ({ ...record, scenario: { ...record.scenario, answeredBy: ['getP99Ms'] } }));
    const answerWith = (...bounds: string[]) =>
      answerComparison(scorecard(comparison, cutShort(asked, ...bounds))).sentence;
    expect(answerWith('base')).toMatch(/^Use head.* for base$/);
    expect(answerWith('base', 'head')).toMatch(/^No clear winner.*; no variant did what was asked; none finished/);
  });

  it('has no interval in the verdict', () => {
    expect(describeVerdict(cardOf(slow, fast, 'base'))[0]).toContain('by at least 50 %, 4 of 4 seeds');
    expect(describeVerdict(cardOf(fast, slow, 'head'))[0]).toContain('by at least 50 %, 4 of 4 seeds');
  });
});

it('does not say that a variant leads which is unbeaten only because its seeds scatter', () => {
  const { comparison, records } = comparing({
    ring: [20, 1_000, 15, 1_100],
    peak: [13, 14, 15, 14],
    p2c: [50, 53, 56, 53],
  });
  expect(describeVerdict(scorecard(comparison, records))[0]).toBe(
    'No clear winner on get p99: peak leads with 14 ms; the difference to ring (534 ms) varies too much to be significant over 4 seeds; p2c has 53 ms',
  );
});

it('names the value below the minimum as the worst, if no seed exceeds the maximum', () => {
  const limits = { min: 10, max: 50 };
  const { comparison, records } = comparing({ a: [5, 50], b: [20, 30] }, limits);
  expect(describeFailures(scorecard(comparison, records))[0]).toContain('a (5 ms at worst');
});

it('does not round the worst value of a missed objective to its limit', () => {
  const { comparison, records } = comparing({ a: [40, 50.04], b: [40, 60] }, { max: 50 });
  expect(describeFailures(scorecard(comparison, records))[0]).toMatch(
    /a \(just over 50 ms at worst.* b \(60 ms at worst/,
  );
});
