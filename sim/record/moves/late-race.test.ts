import { expect, it } from 'vitest';
import { PostTrafficRaceDetector } from './late-race.ts';

const repair = { cause: 'repair', faultMs: 10 };
const drain = { cause: 'drain', faultMs: undefined };
const fault = (kind: string, endMs: number | null) => ({ kind, line: kind, endMs });

/** The traffic ends at 100 ms. */
function raceOf(transfers: object[], faults: object[], atMs = 110) {
  const race = new PostTrafficRaceDetector(100);
  for (const transfer of transfers) race.onTransfer(transfer as never, false, atMs);
  return race.finish(faults as never);
}

it('leaves one late repair or rebalancing exact, and all that ends within the traffic', () => {
  expect(raceOf([repair, repair], [fault('crash', null), fault('slow-disk', 90)])).toBeUndefined();
  expect(raceOf([drain, { ...drain, cause: 'join' }], [fault('drain', null)])).toBeUndefined();
  expect(raceOf([repair, drain], [fault('slow-disk', null)], 99)).toBeUndefined();
});

it.each([
  ['each other', [repair, drain], [], undefined],
  ['"slow-disk"', [repair], [fault('slow-disk', null)], undefined],
  ['"drain"', [drain], [fault('drain', 120)], []],
  ['the wait before a repair', [{ ...drain, faultMs: 10 }], [], undefined],
])('finds transfers that race with %s', (rival, transfers, faults, sureSteps) => {
  expect(raceOf(transfers, faults)).toMatchObject({ why: expect.stringContaining(rival), stepsInTraffic: sureSteps });
});
