import { expect, it } from 'vitest';
import { withWholeQuantities } from '../../answer/format.ts';
import { comparing } from '../../testdata/comparing.ts';
import { scorecard } from '../statistics/scorecard.ts';
import type { Caveat } from './caveats.ts';
import { decide } from './decide.ts';
import { describeDecision } from './phrase.ts';

const getP99Ms = { slow: [800, 900, 1000], edgy: [90, 99, 111], fast: [20, 22, 24] };
const { comparison, records } = comparing({ getP99Ms }, { slo: [{ figure: 'getP99Ms', max: 100 }] });
const card = scorecard(comparison, records);
const WINNER = 'Use fast: get p99 22 ms (worst seed 24 ms) against 900 ms for slow';

it.each([
  ['winner', WINNER],
  ['one-seed', 'One seed names no winner: get p99 from 22 ms (fast) to 900 ms (slow)'],
  ['undecided', 'No clear winner over 3 seeds: get p99 from 22 ms (fast) to 900 ms (slow)'],
] as const)('words the decision %s', (kind, sentence) => {
  expect(describeDecision({ ...decide(card), kind }, card)).toBe(sentence);
});

it.each([
  [['a', 'b'], 'get p99 21 ms (worst seeds 22 ms)'],
  [['a', 'c'], 'get p99 21 ms and 22 ms (worst seeds 22 ms and 25 ms)'],
  [['a', 'b', 'c', 'd'], 'get p99 21 ms to 23 ms (worst seeds 22 ms to 25 ms)'],
])('gives the figures of all leaders %j', (leaders, figures) => {
  const { comparison, records } = comparing({ getP99Ms: { a: [20, 22], b: [22, 20], c: [19, 25], d: [22, 24] } });
  const tied = scorecard(comparison, records);
  expect(describeDecision({ ...decide(tied), kind: 'winner', leaders }, tied)).toContain(figures);
});

const pair = (ours: number, theirs: number) => ({
  ours: { variant: 'fast', value: ours },
  theirs: { variant: 'slow', value: theirs },
});

it.each<[Caveat, string]>([
  [{ kind: 'worst-seed', ...pair(95, 22) }, 'but its worst seed is far worse, 95 ms against 22 ms'],
  [
    { kind: 'fails-more', ...pair(0.95, 1) },
    'but fast fails more requests, which latencies leave out: availability 95 % against 100 % for slow',
  ],
  [{ kind: 'also-fit', variants: ['edgy'] }, 'edgy also meets the objective'],
  [{ kind: 'fast-by-failing', variants: ['edgy'] }, 'more requests fail under edgy'],
  [{ kind: 'not-significant', variants: ['edgy'] }, 'no significant difference to edgy'],
  [
    { kind: 'unfit', variants: ['edgy', 'slow'] },
    'slow missed an objective (all seeds); edgy missed an objective, which may be chance',
  ],
])('words the caveat $kind', (caveat, clause) => {
  expect(describeDecision({ ...decide(card), caveats: [caveat] }, card)).toBe(`${WINNER}; ${clause}`);
});

it('lets no line end between a number and its unit', () => {
  expect(withWholeQuantities('6.4 s on 3 seeds').split(' ')).toEqual(['6.4\u00a0s', 'on', '3', 'seeds']);
});
