import { expect, it } from 'vitest';
import { incident, type Suffering } from '../../../testdata/incidents.ts';
import { findTimeLostWindow, measureTimeLost } from './time-lost.ts';

// A wait of 1 s counts as the middle of its bin, 950 ms. The limit is four medians, 40 ms.
it.each<[Suffering, number | undefined, number]>([
  [{ slow: 100, lost: 2 }, undefined, 100 * 910 + 20_000],
  [{ slow: 100 }, 500, 100 * 450],
  [{ slow: 100, slowMs: 60_000 }, undefined, 100 * 10_000],
  [{ slow: 100, alwaysSlow: 5 }, undefined, 105 * 910],
])('counts %j with slowAbove %s, however long the calm after it', (only, slowAboveMs, ms) => {
  for (const seconds of [6, 60]) {
    const { records } = incident({ only }, { seeds: 1, seconds, slowAboveMs });
    expect(records.map((record) => measureTimeLost(record, findTimeLostWindow(records)))).toEqual([
      { ms, sent: 10_000 },
    ]);
  }
});

it.each([
  [3_000, null, 4_000],
  [3_000, 9_000, 9_000],
  [7_000, null, 20_000],
])('counts harm until 4 s, and a fault from %i to %s ms, until %i ms', (startMs, endMs, toMs) => {
  const faults = [{ kind: 'crash', line: '', targets: [], startMs, endMs, effects: 1 }];
  const { records } = incident({ only: { slow: 100 } }, { seconds: 20 });
  expect(findTimeLostWindow(records.map((record) => ({ ...record, faults })))).toMatchObject({ fromMs: 3_000, toMs });
});

it('gives each load and operation a limit of its own', () => {
  const { records } = incident({ quick: {}, heavy: { alwaysSlow: 10_000 } }, { seeds: 1 });
  const [quick, heavy] = records.flatMap(({ sent }) => sent?.groups ?? []);
  const groups =
    quick && heavy
      ? [
          { ...quick, load: 'a' },
          { ...heavy, load: 'a', op: 'put' },
          { ...heavy, load: 'b' },
        ]
      : [];
  const mixed = records.map((record) => ({ ...record, sent: record.sent && { ...record.sent, groups } }));
  expect(findTimeLostWindow(mixed).limits.map(({ ms }) => ms)).toEqual([40, 4_000, 4_000]);
});
