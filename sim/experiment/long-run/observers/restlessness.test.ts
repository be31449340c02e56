import { expect, it } from 'vitest';
import { DAY_MS } from '../../../base/units.ts';
import { RestlessnessWatch } from './restlessness.ts';

/** Eight days with these moves of 1 GB. */
function watch(...moves: [day: number, partition: number, way: string, idleMs?: number][]) {
  const restlessness = new RestlessnessWatch(8 * DAY_MS);
  for (const [day, partition, [from = '', to = ''], idleMs = 0] of moves)
    restlessness.onMove({ partition, from, to, bytes: 1e9 }, day * DAY_MS, idleMs);
  return restlessness.finish(8 * DAY_MS);
}

it('finds a rebalancer that moves a partition to and fro', () => {
  expect(watch([1, 0, 'ab'], [3, 0, 'ba'], [5, 0, 'ab'], [7, 0, 'ba'])).toEqual({
    moves: 4,
    returns: 3,
    bytesPerDay: 5e8,
  });
});

it('finds one that follows a moving key, and never goes back', () => {
  expect(watch([3, 1, 'ab', DAY_MS], [5, 2, 'ab', DAY_MS], [7, 3, 'ab', DAY_MS])).toMatchObject({ returns: 0 });
});

it('lets one level the load for the whole run, or answer a hot key that comes and goes', () => {
  expect(watch([1, 0, 'ab'], [3, 1, 'ab'], [5, 2, 'ba'], [7, 3, 'ab'])).toBeUndefined();
  expect(watch([3, 0, 'ab', DAY_MS], [7, 0, 'ba', DAY_MS])).toBeUndefined();
});
