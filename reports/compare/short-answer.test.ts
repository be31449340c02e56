import { describe, expect, it } from 'vitest';
import { notice, textNotices } from '../../sim/notices/notice.ts';
import { wordWarnings } from '../answer/warnings.ts';
import { comparing, cutShort, type Values } from '../testdata/comparing.ts';
import { decide } from './decision/decide.ts';
import { summariseDecision } from './decision/headline.ts';
import { shortAnswer } from './short-answer.ts';
import { judgeComparison } from './statement.ts';
import type { Lead } from './topics/lead.ts';

const around = (ms: number) => [1, 1.02, 0.97, 1.03, 0.98].map((factor, i) => ms * factor + (i - 2) / 10);
const always = (value: number) => [value, value, value, value, value];
const clear = comparing({ getP99Ms: { random: around(800), least: around(20) } });

function answerTo(input: typeof clear, leads: readonly Lead[] = []) {
  const judged = judgeComparison(input);
  const own = judged.leads.filter(({ kind }) => kind === 'provisos');
  const answer = shortAnswer({ ...judged, leads: [...own, ...leads] });
  expect(answer.headline.length).toBeLessThanOrEqual(100);
  return answer;
}

describe('the headline', () => {
  it.each<[Values, string]>([
    [{ random: around(800), least: around(20) }, 'Use least: get p99 20 ms against 800 ms for random'],
    [{ a: [800], b: [20] }, 'On one seed, b leads: get p99 20 ms against 800 ms for a'],
    [{ a: [20], b: [20] }, 'On one seed, get p99 is 20 ms under every variant'],
    [{ a: [5, 6, 7], b: [6, 5, 10] }, 'No clear winner over 3 seeds: get p99 from 6 ms (a) to 7 ms (b)'],
    [{ a: [5, 6, 7] }, 'Get p99 is 6 ms'],
  ])('follows the decision on %j', (getP99Ms, text) => {
    expect(answerTo(comparing({ getP99Ms })).headline).toBe(text);
  });

  it.each([
    [5, 'Get p99 is 6 ms, above your 5 ms'],
    [6.5, 'Get p99 is 6 ms, but above your 6.5 ms on 1 of 3 seeds'],
    [9, 'Every objective is met: get p99 is 6 ms'],
  ])('holds one variant against its objective of %d ms', (max, text) => {
    const input = comparing({ getP99Ms: { a: [5, 6, 7] } }, { slo: [{ figure: 'getP99Ms', max }] });
    expect(answerTo(input).headline).toBe(text);
  });

  it('names a leader whose wide lead only lacks seeds, however long its name', () => {
    const of = (name: string, values: number[]) =>
      answerTo(comparing({ getP99Ms: { a: [100, 1500], [name]: values } }));
    expect(of('b', [8, 6])).toMatchObject({
      headline: 'No clear winner over 2 seeds; b leads: get p99 7 ms against 800 ms for a',
      why: ['The gap in get p99 is wide on every seed, so more seeds should settle it (--seeds 10)'],
    });
    const long = 'a-variant-with-a-very-long-name-of-its-own';
    expect(of(long, [8, 6]).headline).toMatch(/; a-variant-with.* leads.* 7 ms/);
    expect(of('b', [600, 6]).why).toEqual(['More seeds may decide (--seeds 10)']);
  });

  it('keeps the mark of a lower bound', () => {
    expect(answerTo({ ...clear, records: cutShort(clear.records, 'random') }).headline).toContain('≥\u202f800 ms');
  });

  it('recommends nothing if all miss the objective', () => {
    const missed = comparing(
      { getP99Ms: { a: around(800), b: around(20) } },
      { slo: [{ figure: 'getP99Ms', max: 5 }] },
    );
    expect(answerTo(missed).headline).toMatch(/^No variant meets the objective: /);
  });

  it('gives up names and figures before a doubt', () => {
    const reading = { variant: 'least', value: 1 };
    const doubts = (['fails-more', 'worst-seed'] as const).map((kind) => ({ kind, ours: reading, theirs: reading }));
    const headline = (input: typeof clear, caveats: typeof doubts) => {
      const { card } = judgeComparison(input);
      return summariseDecision({ ...decide(card), caveats }, card).headline;
    };
    const long = comparing({ getP99Ms: { random: around(800), ['l'.repeat(300)]: around(20) } });
    expect(headline(clear, doubts.slice(0, 1))).toBe('least leads with get p99 20 ms, but more requests fail');
    expect(headline(long, doubts)).toBe('1 variant leads, but more requests fail and its worst seed is far worse');
  });

  it('is the failed assumption, where there is one', () => {
    const workLeft = { kind: 'stuck', why: 'no room' } as const;
    const records = clear.records.map((record) => (record.variant.name === 'least' ? { ...record, workLeft } : record));
    expect(answerTo({ ...clear, records }).headline).toBe('Repair or rebalancing never finishes under least');
    const interrupted = { planned: 20, seeds: clear.comparison.seeds };
    const comparison = { ...clear.comparison, interrupted };
    expect(answerTo({ ...clear, comparison }).headline).toMatch(/^Interrupted after 10 of/);
  });

  it('never cuts the sentence of a topic', () => {
    const sentences = [`It fits${', really'.repeat(20)}, unless it does not`];
    expect(answerTo(clear, [{ kind: 'new', sentences }])).toMatchObject({ why: sentences });
  });
});

it('gives the place of a custom algorithm, and each rival in one group', () => {
  const getP99Ms = { mine: around(100), a: around(900), b: around(10), c: around(101).toReversed() };
  expect(answerTo(comparing({ getP99Ms }, { own: ['mine'] }))).toMatchObject({
    headline: 'mine is 2nd of 4 in get p99, with 100 ms',
    why: ['Only b (10 ms) is significantly better', 'It beats a; the difference to c may be chance'],
  });
});

it('does not count a rival that stopped early as undecided', () => {
  const getP99Ms = { mine: around(100), a: around(10), b: [90, 400, 0, 0, 0] };
  const { comparison, records } = comparing({ getP99Ms }, { own: ['mine'] });
  const ran = records.filter(({ variant, seed }) => variant.name !== 'b' || seed <= 2);
  const { why } = answerTo({ comparison: { ...comparison, sequential: true }, records: ran });
  expect(why[1]).toBe('b fell behind and stopped early');
});

describe('the price of a recommendation', () => {
  const priced = (retrying: readonly number[], name = 'retrying') =>
    answerTo(
      comparing(
        {
          availability: { today: [0.969, 0.971, 0.97, 0.972, 0.968], [name]: always(1) },
          getP99Ms: { today: around(100), [name]: retrying },
        },
        { answeredBy: ['availability', 'getP99Ms'] },
      ),
    );

  it('stands in the headline if another main figure gets clearly worse', () => {
    expect(priced(around(143))).toMatchObject({
      headline: 'Use retrying: availability 100 % against 97 % for today, but get p99 rises by 43 %',
      why: ['The price: get p99 rises from 100 ms to 143 ms'],
    });
  });

  it('outlasts the margin if the headline is too long', () => {
    expect(priced(around(143), 'r'.repeat(300)).headline).toMatch(/but get p99 rises by 43 %$/);
  });

  it.each([[around(105)], [[90, 300, 95, 120, 99]]])('is not a tie or a matter of chance: %j', (retrying) => {
    expect(priced(retrying).headline).toBe('Use retrying: availability 100 % against 97 % for today');
  });
});

describe('the notes', () => {
  it('put what a reader assumed first, and leave the headline alone', () => {
    const found = [notice('one-seed', 'decisive', {}), ...textNotices(['sizes are guessed'], 'decisive')];
    const warnings = wordWarnings(found.map((each) => ({ path: 'traffic', notice: each })));
    const { headline, notes } = answerTo({ ...clear, comparison: { ...clear.comparison, warnings } });
    expect([headline.split(':')[0], ...notes.map(({ kind }) => kind)]).toEqual(['Use least', 'text', 'one-seed']);
  });

  it('show the texts of an older comparison and its records', () => {
    const comparison = { ...clear.comparison, warnings: [{ path: 'seeds', message: 'too few' }] };
    const records = clear.records.map((record) => ({ ...record, notes: ['Closed loop'] }));
    expect(answerTo({ comparison, records }).notices.map(({ text }) => text)).toEqual([
      'seeds: too few',
      'Closed loop',
    ]);
  });

  it.each([
    ['least', 'decisive'],
    ['slow', 'detail'],
  ])('take a doubt about %s as %s', (name, severity) => {
    const input = comparing({ getP99Ms: { random: around(800), least: around(20), slow: around(900) } });
    const switchedOff = [{ policy: 'zone-aware', why: 'one zone', nodes: [] }];
    const records = input.records.map((record) => (record.variant.name === name ? { ...record, switchedOff } : record));
    expect(answerTo({ ...input, records }).notices).toContainEqual(
      expect.objectContaining({ kind: 'switched-off', severity }),
    );
  });
});
