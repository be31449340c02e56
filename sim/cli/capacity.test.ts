import { expect, it } from 'vitest';
import { capacityOf, monthsUntil, type Probe } from '../../reports/studies/capacity-estimate.ts';
import { evenkeel } from '../testdata/command-line.ts';
import { monthlyGrowth } from './capacity.ts';
import { parseObjectives } from './capacity-objectives.ts';
import { planCapacity } from './capacity-plan.ts';

/** `capacity.theory.ts` holds whole searches to queueing theory. */

it('reads objectives and growth as people write them', () => {
  expect(parseObjectives('getP99Ms <= 0.5s, availability=99.9%')).toEqual([
    { figure: 'getP99Ms', limit: 500, bound: 'max' },
    { figure: 'availability', limit: 0.999 },
  ]);
  expect(monthlyGrowth('5 %/month')).toBeCloseTo(0.05, 12);
  expect(monthsUntil(400, { fromRate: 100, perMonth: monthlyGrowth('100% a year') })).toBeCloseTo(24, 9);
});

const probe = (level: number, value: number): Probe => {
  const isMet = value <= 50;
  return { level, isMet, readings: [{ label: 'p99', unit: 'ms', bound: 'max', limit: 50, value, isMet }] };
};

it('claims no more precision than the levels have, and no capacity that a seed never reached', () => {
  const limit = { met: probe(1_000, 40), missed: probe(1_050, 90) };
  expect(capacityOf({ variant: 'a', limits: [limit, limit] }, 'rate').estimate).toEqual({
    value: 1_010,
    low: 1_000,
    high: 1_050,
  });
  expect(capacityOf({ variant: 'a', limits: [limit, { ...limit, met: undefined }] }, 'rate').estimate).toBeNull();
});

it('keeps a limit between its two rates if a time never ended', () => {
  const { readings } = probe(1_050, 39);
  const missed = { level: 1_050, isMet: false, readings: readings.map((each) => ({ ...each, isMet: false })) };
  expect(capacityOf({ variant: 'a', limits: [{ met: probe(1_000, 40), missed }] }, 'rate').bySeed).toEqual([1_000]);
});

it('names the data nodes of each variant', async () => {
  const variants = ['random', 'round-robin'];
  const set = ['variants.random.set={"cluster.data.count":18}'];
  const { given } = await planCapacity(process.cwd(), 'web-day', { variants, set, cache: false, out: '' });
  expect(variants.map(given)).toEqual([18, 12]);
});

it.each([
  [['--slo', 'getP99Ms=5%'], /accepted: figure=limit/],
  [['--growth', '5'], /--growth: found '5'/],
  [['--seeds', '1'], /gives no interval/],
  [['--lose', 'zone:z'], /zone:z/],
  [['--rate', '1e9'], /accepted: a rate for up to 1000/],
  [['--set', 'variants.random.set={"traffic.rate":5}'], /random sets traffic.rate/],
])('refuses %j before any trial', async (words, message) => {
  const ended = await evenkeel('capacity', 'web-day', '--variants', 'random', ...words);
  expect(ended).toEqual({ code: 2, stdout: '', stderr: expect.stringMatching(message) });
});
