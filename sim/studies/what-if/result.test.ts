import { expect, it } from 'vitest';
import { type EachLoss, failsOrMayFail, type WhatIf } from './result.ts';

const HEALTHY = { degraded: 0, inactive: 0, lost: 0, unplaced: 0 };
const FITS = { fits: true, health: HEALTHY };
const LOST = { health: { ...HEALTHY, lost: 1 } };
const OPEN = { fits: null, listing: { hasCapacities: true } };
const NO_CAPACITIES = { fits: null, listing: { hasCapacities: false } };

it.each<[string, object, boolean]>([
  ['data that fits', {}, false],
  ['data that does not fit', { fits: false }, true],
  ['lost data', LOST, true],
  ['a loss that is open', { undecided: [{ about: 'loss' }] }, true],
  ['a fit that is open', { ...OPEN, undecided: [{ about: 'scatter' }] }, true],
  ['writes that may stop', { undecided: [{ about: 'writes' }] }, false],
  ['no capacities', NO_CAPACITIES, false],
  ['no capacities, and a loss', { ...NO_CAPACITIES, ...LOST }, true],
  ['no capacities, and a loss that is open', { ...NO_CAPACITIES, undecided: [{ about: 'loss' }] }, true],
  ['a full listing that is only read', { fits: false, reading: {} }, false],
  ['moves under way that do not fit', { fits: false, reading: { isPlayedOut: true } }, true],
  ['losses that all fit', { each: 'host', losses: [FITS, FITS] }, false],
  ['one loss that does not fit', { each: 'host', losses: [FITS, { ...FITS, fits: false }] }, true],
  ['one loss that loses data', { each: 'host', losses: [FITS, { ...FITS, ...LOST }] }, true],
])('judges %s', (_, result, fails) => {
  expect(failsOrMayFail({ ...FITS, ...result } as WhatIf | EachLoss)).toBe(fails);
});
