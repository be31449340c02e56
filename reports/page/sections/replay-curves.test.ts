import { expect, it } from 'vitest';
import type { CauseFinding, CauseReplays } from '../../../sim/record/schema.ts';
import { causeCurveOf } from './replay-curves.ts';

const FINDING: CauseFinding = {
  figure: 'getP99Ms',
  limitMs: 100,
  real: { value: 250, harmed: 40 },
  verdict: 'load',
  effects: [],
  curve: [10, 20, 10],
};
const REPLAYS = { variant: 'a', seed: 1 } as CauseReplays;

it('draws the replay of an ordinary run', () => {
  expect(causeCurveOf(FINDING, REPLAYS)?.curve).toEqual({ name: 'without any entry', values: [10, 20, 10] });
});

it('draws no replay of a long run', () => {
  expect(causeCurveOf({ ...FINDING, real: { value: 250, harmed: 0, excess: 150 } }, REPLAYS)).toBeUndefined();
});
