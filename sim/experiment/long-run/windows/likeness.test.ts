import { expect, it } from 'vitest';
import { momentWith, NO_COPYING } from '../testdata/made-up.ts';
import { areAlike, covers, distanceOf, haveSameRates } from './likeness.ts';

const copying = (peakShare: number) => ({ copying: { ...NO_COPYING, peakShare } });

it.each([
  [{}, { perS: 103 }, true],
  [{}, { perS: 104 }, false],
  [{}, { isDisturbed: true }, false],
  [{ isDisturbed: true }, {}, true],
  [{}, { isDegraded: true }, false],
  [{ isDegraded: true }, {}, true],
  [{}, { utilisation: 0.54 }, true],
  [{}, { utilisation: 0.55 }, false],
  [{ utilisation: 0.9 }, { utilisation: 0.92 }, true],
  [{ utilisation: 0.9 }, { utilisation: 0.93 }, false],
  [{ slowdown: 100 }, { slowdown: 103 }, true],
  [{ slowdown: 100 }, { slowdown: 104 }, false],
  [copying(0.4), copying(0.5), true],
  [copying(0.4), copying(0.51), false],
])('says whether a window on %j is hard enough for %j: %s', (played, other, isCovered) => {
  expect(covers(momentWith(played), momentWith(other))).toBe(isCovered);
});

it.each([
  [102, true, true],
  [125, true, false],
  [126, false, false],
])('compares 100 with %d requests a second in both directions', (perS, isAlike, isSame) => {
  const pair = [momentWith(), momentWith({ perS })] as const;
  expect([areAlike(...pair), areAlike(pair[1], pair[0])]).toEqual([isAlike, isAlike]);
  expect([haveSameRates(...pair), haveSameRates(pair[1], pair[0])]).toEqual([isSame, isSame]);
});

it.each([
  [{}, 0],
  [{ perS: 400 }, 0.75],
  [{ utilisation: 0.4 }, 0.2],
  [{ slowdown: 3 }, 1],
  [copying(0.5), 0.3],
  [{ copying: { ...NO_COPYING, peakShare: 0.2, queueS: 0.25 } }, 0.25],
  [{ copying: { ...NO_COPYING, peakShare: 0.2, queueS: 3 } }, 1],
  [{ perS: 200, utilisation: 0.4, isDisturbed: true }, 0.6],
])('puts %j at a distance of %d', (changes, distance) => {
  expect(distanceOf(momentWith(copying(0.2)), momentWith({ ...copying(0.2), ...changes }))).toBeCloseTo(distance, 9);
});
