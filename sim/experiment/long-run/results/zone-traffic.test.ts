import { expect, it } from 'vitest';
import { toStoredFigure } from '../../../record/figure-value.ts';
import { FIGURES } from '../../../record/schema.ts';
import type { Moment } from '../moment.ts';
import { momentOf } from '../observers/moments.ts';
import { Stretch } from '../observers/stretches.ts';
import { conditionWith } from '../testdata/made-up.ts';
import { bytesBetweenZonesPerOp } from './zone-traffic.ts';

function moment(atMs: number, { underReplicated = 0, objectBytes = 1_000, drained = [] as string[] } = {}): Moment {
  const intensity = { byLoad: [1], perS: 1, hotKeyPerS: 0, bytesPerS: objectBytes, mixPerS: [] };
  const snapshot = () => ({ owners: [], down: drained, drained, transfers: [] });
  return momentOf(conditionWith({ sinceMs: atMs, underReplicated, snapshot }), { atMs, intensity }, atMs);
}

const figuresWith = (value: number) => ({
  bytesBetweenZonesPerOp: toStoredFigure(FIGURES.bytesBetweenZonesPerOp, { value }),
});

/** Each stretch has its moment, its requests and its true value. The first `measured` have a window already. */
function averaged(stretches: readonly (readonly [Moment, number, number])[], measured: number) {
  const played: number[] = [];
  const { value } = bytesBetweenZonesPerOp(
    stretches.map(([middle, requests]) => ({ middle, requests })),
    {
      measured: stretches.slice(0, measured).map(([moment, , value]) => ({ moment, figures: figuresWith(value) })),
      ends: [],
      play: (middle) => {
        played.push(middle.atMs);
        return { figures: figuresWith(stretches.find(([each]) => each === middle)?.[2] ?? Number.NaN) };
      },
    },
  );
  return { value, played };
}

it('weighs the window of an outage by its requests, and plays the calm time that had none', () => {
  const outage = [moment(1, { underReplicated: 5 }), 10, 300] as const;
  expect(averaged([outage, [moment(2), 90, 0]], 1)).toEqual({ value: 30, played: [2] });
});

it('plays no more where the windows agree', () => {
  expect(
    averaged(
      [
        [moment(1), 10, 100],
        [moment(2), 10, 100],
        [moment(3), 80, 100],
      ],
      2,
    ),
  ).toEqual({ value: 100, played: [] });
});

it('plays other requests, and a cluster that a node has left, although the windows agree', () => {
  const small = [moment(3, { objectBytes: 100 }), 25, 20] as const;
  const drained = [moment(2, { drained: ['data-1'] }), 50, 190] as const;
  expect(averaged([[moment(1), 25, 100], drained, small], 2)).toEqual({ value: 125, played: [2, 3] });
});

it('gives no value if the requests are of more kinds than it may play', () => {
  const kinds = Array.from({ length: 10 }, (_, i) => [moment(i, { objectBytes: 1_000 * 2 ** i }), 1, 1] as const);
  expect(averaged(kinds, 1).value).toBeNull();
});

it('finds the middle of a stretch by its requests', () => {
  const stretch = new Stretch(moment(0));
  for (let atMs = 0; atMs < 1_000; atMs++) stretch.add(moment(atMs), atMs < 500 ? 3 : 1);
  expect(stretch.requests).toBe(2_000);
  expect(stretch.middle.atMs / 333).toBeCloseTo(1, 1);
});
