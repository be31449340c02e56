import { expect, it } from 'vitest';
import { comparing, cutShort } from '../../testdata/comparing.ts';
import { scorecard } from '../statistics/scorecard.ts';
import { summariseSweep } from './sweep.ts';

const NOISE = [0, 2, 1, 3, 0, 1];
const around = (name: string, ...means: number[]) =>
  Object.fromEntries(means.map((mean, i) => [name + i, NOISE.map((_, seed) => mean + (NOISE[(seed + i) % 6] ?? 0))]));

/** A higher throttle repairs faster and costs clients more. */
function lead(maxP99: number, { times = [800, 400, 200], unfinished = '', own = '', name = 'v' } = {}) {
  const made = comparing(
    { timeToBalanceMs: around(name, ...times), getP99Ms: around(name, 20, 30, 90) },
    { answeredBy: ['timeToBalanceMs', 'getP99Ms'], slo: [{ figure: 'getP99Ms', max: maxP99 }], own: [own] },
  );
  const comparison = { ...made.comparison, sweep: { path: 'v', setting: 'v', values: [], lines: [] } };
  const records = cutShort(made.records, unfinished);
  return summariseSweep({ comparison, records, card: scorecard(comparison, records) });
}

it.each([
  [100, 'best', ['v2']],
  [50, 'best', ['v1']],
  [25, 'best', ['v0']],
  [10, 'none-fits', []],
])('takes the fastest value that keeps p99 within %i ms', (max, kind, best) => {
  expect(lead(max)).toMatchObject({ best, facts: { kind, figure: 'timeToBalanceMs' } });
});

it('tests all pairs for a custom algorithm too', () => {
  expect(lead(100, { own: 'v0' })?.best).toEqual(['v2']);
});

it('recommends no value that did not finish, and none by chance', () => {
  expect(lead(100, { unfinished: 'v2' })?.best).toEqual(['v1']);
  expect(lead(100, { times: [400, 400.1, 400.2] })).toMatchObject({ best: [], facts: { kind: 'unsure' } });
});

it.each([1, 6])('puts none of two equal values ahead, on %i seeds', (seeds) => {
  const times = (mean: number) => NOISE.slice(0, seeds).map((noise) => mean + noise);
  const figures = { timeToBalanceMs: { a: times(800), b: times(200), c: times(200) } };
  const { records, ...made } = comparing(figures, { answeredBy: ['timeToBalanceMs'] });
  const comparison = { ...made.comparison, sweep: { path: 'v', setting: 'v', values: [], lines: [] } };
  const found = summariseSweep({ comparison, records, card: scorecard(comparison, records) });
  expect(found?.headline).toMatch(/winner; 2 values tie: time to balance 20\d ms$/);
  expect(found?.sentences).toEqual([expect.stringContaining('b and c tie in')]);
});

it.each<[number, Parameters<typeof lead>[1], RegExp]>([
  [50, {}, /^v1 is best within the objectives: .* 401 ms$/],
  [100, { times: [400, 400.1, 400.2] }, /^No clear winner; v0 leads within the objectives: time to balance 401 ms$/],
  [100, { unfinished: 'v2' }, /^v1 is best of those that did their job/],
  [10, {}, /^No value meets the objectives$/],
  [25, { unfinished: 'v0' }, /^No value did its job$/],
  [50, { name: 'v'.repeat(300) }, /^v+…v+1 is best within the objectives/],
])('has a short headline that is no surer than the decision: %#', (max, options, wanted) => {
  const headline = lead(max, options)?.headline;
  expect(headline).toMatch(wanted);
  expect(headline?.length).toBeLessThanOrEqual(100);
});

it('says which objective rules out the next faster value', () => {
  expect(lead(50)?.why).toEqual(['With v2, get p99 is 91.2 ms, above your 50 ms']);
  expect(lead(100)?.why).toEqual(['The price against v0: get p99 rises from 21.2 ms to 91.2 ms']);
});
