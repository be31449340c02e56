import { expect, it } from 'vitest';
import type { Family } from '../../../experiment/schema/scenario-schema.ts';
import { raceCosts, type Side } from './cost-race.ts';

const PLAN = 'time of a plan at rest, 12 nodes';
const MEMORY = 'memory, 12 nodes';

/** A version whose one cost is given by how often it was sampled and stopped. All others cost 1. */
function side(name: string, cost: (samples: number, stops: number) => number | string, family: Family): Side {
  let samples = 0;
  let stops = 0;
  const sample = async (_source: unknown, asked: string) => {
    const answer = asked === name ? cost(samples++, stops) : 1;
    return typeof answer === 'string' ? { failure: answer } : { answer };
  };
  const stop = async () => void stops++;
  return { examiner: { sample, stop }, source: { root: '', family, name: 'mine' } };
}

type Samples = Parameters<typeof side>[1];

async function judge(name: string, base: Samples, head: Samples, family: Family = 'rebalancer') {
  const { rows, skipped } = await raceCosts(side(name, base, family), side(name, head, family));
  expect(rows.filter(({ trait, judgement }) => trait !== name && judgement !== 'same')).toEqual([]);
  return skipped.includes(name) ? 'skipped' : rows.find(({ trait }) => trait === name)?.judgement;
}

const always = (value: number | string) => () => value;

it.each([
  ['twice the time', always(1), always(2), 'regressed'],
  ['a third more time', always(1), always(1.33), 'same'],
  ['half the time', always(2), always(1), 'improved'],
  ['twice a time that is too short to matter', always(2e-5), always(4e-5), 'same'],
  ['a slowness that new threads do not repeat', always(1), (_: number, stops: number) => (stops > 0 ? 1 : 3), 'same'],
  ['a new version that fails', always(1), always('it threw'), 'regressed'],
  ['an old version that fails', always('it threw'), always(1), 'skipped'],
  ['an old version that is too slow to race', always(300), always(900), 'skipped'],
])('judges %s', async (_what, base, head, judgement) => {
  expect(await judge(PLAN, base, head)).toBe(judgement);
});

it.each([
  ['a leak', always(4_000), always(120_000), 'regressed'],
  ['a few kB more', always(1_000), always(20_000), 'same'],
  ['one odd weighing', always(4_000), (samples: number) => (samples === 0 ? 300_000 : 4_000), 'same'],
])('judges %s in memory', async (_what, base, head, judgement) => {
  expect(await judge(MEMORY, base, head)).toBe(judgement);
});

it.each([
  ['time of building, 300 nodes', 0.9, 'same'],
  ['time of an update, 300 nodes', 0.9, 'same'],
  ['time of an update, 300 nodes', 1.2, 'regressed'],
  ['time of a look-up, 300 nodes', 0.9, 'regressed'],
])('judges a %s that goes from 0.1 ms to %j', async (cost, ms, judgement) => {
  expect(await judge(cost, always(0.1), always(ms), 'placement')).toBe(judgement);
});
