import { expect, it } from 'vitest';
import { bestMatchesByWords, findNearSpellings } from './words.ts';

it('offers all names that are equally near to a misspelt one', () => {
  expect(findNearSpellings('pet', ['get', 'list', 'put'], String)).toEqual(['get', 'put']);
  expect(findNearSpellings('maxAtempts', ['maxAttempts', 'maxAttempt'], String)).toEqual(['maxAttempts']);
});

it.each([
  [2, 3],
  [5, 6],
  [6, 1],
])('offers all or none of %i names that tie for second place', (tied, offered) => {
  const items = [['cache size'], ...Array.from({ length: tied }, () => ['cache']), ['other', 'cache']];
  expect(bestMatchesByWords('cacheSize', items, (texts) => texts)).toEqual(items.slice(0, offered));
});
