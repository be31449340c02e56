import { expect, it } from 'vitest';
import { HotKeys } from './hot-keys.ts';

it('counts the last minute, and overstates no key among many', () => {
  const keys = new HotKeys();
  for (let ms = 0; ms < 90_000; ms += 5) keys.add(ms % 100 === 0 ? 'hot' : `once-${ms}`, ms);
  expect(keys.top(89_999).slice(0, 2)).toMatchObject([{ key: 'hot', requests: 600 }, { requests: 1 }]);
  expect(keys.top(150_000)).toEqual([]);
});
