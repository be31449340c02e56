import { expect, it } from 'vitest';
import { compareSimAndLiveRankings, simVersusLiveHeadline } from './live-choices.ts';

/** By variant, the simulated and the live value of each round. */
function trialsOf(id: string, variants: Record<string, (number | null)[][]>, drifted?: number) {
  return Object.entries(variants).flatMap(([variant, rounds]) =>
    rounds.map(([withoutDrift = null, live = null], seed) => ({
      variant,
      seed,
      use: { cores: 2, own: 1, others: 0 },
      figures: [{ id, label: id, kind: 'tail' as const, simulated: drifted ?? withoutDrift, withoutDrift, live }],
    })),
  );
}

it.each([
  ['getP99Ms', 1.49, 1.5],
  ['putP50Ms', 1.49, 1.5],
  ['timeToFullRedundancyMs', 1.24, 1.25],
  ['bytesMoved', 1.09, 1.1],
  ['peakToMean', 1.09, 1.1],
  ['availability', 0.991, 0.99],
])('%s ties at %d against 1, and separates at %d', (id, close, clear) => {
  const choicesAt = (value: number) =>
    compareSimAndLiveRankings(trialsOf(id, { a: [[value, value]], b: [[1, 1]] })).choices;
  expect(choicesAt(close)).toEqual([]);
  expect(choicesAt(clear)).toMatchObject([{ agreement: 'same', live: { winners: ['b'], isTie: false } }]);
});

it('gives the lead in availability in percentage points', () => {
  const { choices } = compareSimAndLiveRankings(trialsOf('availability', { a: [[0.75, 0.5]], b: [[1, 1]] }));
  expect(choices).toMatchObject([{ unit: 'points', simulated: { lead: 25 }, live: { lead: 50 } }]);
});

it('lets close variants win together in either order, with their lead over the best loser', () => {
  const variants = { worst: [[90, 90]], slow: [[50, 80]], a: [[10, 11]], b: [[11, 10]] };
  expect(compareSimAndLiveRankings(trialsOf('getP99Ms', variants)).choices).toMatchObject([
    {
      agreement: 'same',
      simulated: { winners: ['a', 'b'], lead: 5 },
      live: { winners: ['b', 'a'], lead: 8 },
      agreeingRounds: 1,
    },
  ]);
});

it.each([
  ['live', [11, 20]],
  ['simulated', [20, 11]],
])('agrees only in part where a variant loses only %s', (_, b) => {
  const { choices } = compareSimAndLiveRankings(trialsOf('getP99Ms', { slow: [[50, 80]], a: [[10, 10]], b: [b] }));
  expect(choices).toMatchObject([{ agreement: 'partial' }]);
});

it('names different winners if the best of each world loses in the other, although a third is close in both', () => {
  const { choices } = compareSimAndLiveRankings(
    trialsOf('getP99Ms', { a: [[10, 100]], b: [[14, 14]], c: [[100, 10]] }),
  );
  expect(choices).toMatchObject([{ agreement: 'different' }]);
});

it('counts a round with an exact tie alike in any order of the variants', () => {
  const a = [[0.5, 1]];
  const b = [[1, 1]];
  for (const variants of [
    { a, b },
    { b, a },
  ])
    expect(compareSimAndLiveRankings(trialsOf('availability', variants)).choices).toMatchObject([
      { agreeingRounds: 0 },
    ]);
});

it('ranks the other variants where one has no value', () => {
  const { choices } = compareSimAndLiveRankings(
    trialsOf('bytesMoved', { none: [[null, null]], a: [[9, 9]], b: [[3, 3]] }),
  );
  expect(choices).toMatchObject([{ agreement: 'same', live: { winners: ['b'] } }]);
});

it('ignores a figure that no run has in both worlds', () => {
  const trials = trialsOf('timeToFullRedundancyMs', { a: [[null, 80]], b: [[null, null]] });
  expect(compareSimAndLiveRankings(trials)).toEqual({ choices: [], incomplete: [] });
});

it('counts the rounds in which the worlds agree', () => {
  const a = [9, 9, 2].map((live) => [9, live]);
  const b = [3, 3, 3].map((live) => [3, live]);
  expect(compareSimAndLiveRankings(trialsOf('getP99Ms', { a, b })).choices).toMatchObject([
    { rounds: 3, agreeingRounds: 2 },
  ]);
});

it('gives the simulation no credit for an order that it took from the drift of the machine', () => {
  const trials = [...trialsOf('getP99Ms', { a: [[3, 9]] }, 9), ...trialsOf('getP99Ms', { b: [[3.3, 3]] }, 3)];
  expect(compareSimAndLiveRankings(trials).choices).toMatchObject([
    { agreement: 'partial', simulated: { isTie: true } },
  ]);
});

it('names no winner where a variant did not finish', () => {
  expect(compareSimAndLiveRankings(trialsOf('bytesMoved', { a: [[9, 9]], b: [[null, 3]] }))).toEqual({
    choices: [],
    incomplete: [{ label: 'bytesMoved', variants: ['b'] }],
  });
});

it.each([
  [['same', 'same'], 'choose the same winner on f0 and f1'],
  [['same', 'partial'], 'agree on f0, and in part on f1'],
  [['same', 'partial', 'different'], 'choose different winners on f2'],
])('the headline for %j', (agreements, verdict) => {
  const choices = agreements.map((agreement, i) => ({ agreement, label: `f${i}` }));
  expect(simVersusLiveHeadline(choices as never, [])).toBe(`Simulation and real processes ${verdict}`);
});
