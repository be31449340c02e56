import { expect, it } from 'vitest';
import { chancesToBeDrawn } from './weighted-draws.ts';

it('gives a light item more than its weight asks', () => {
  // It misses both draws with the chances 6/7 and 4/5.
  expect(chancesToBeDrawn([1, 2, 2, 2], 2)[0]).toBeCloseTo(1 - (6 / 7) * (4 / 5), 10);
});

it('draws equal items alike, and none without weight', () => {
  expect(chancesToBeDrawn([3, 3, 0, 3, 3], 3)).toEqual([0.75, 0.75, 0, 0.75, 0.75].map((each) => expect.closeTo(each)));
});

it('draws every item if there are no more than it needs', () => {
  expect(chancesToBeDrawn([1, 0, 9], 2)).toEqual([1, 0, 1]);
});
