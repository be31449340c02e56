import { expect, it } from 'vitest';
import { MoveWaitTracker } from './waits.ts';

it('charges a repair’s wait to its timers, but for the time without a leader', () => {
  const waits = new MoveWaitTracker();
  waits.setPlannerWait('holdMs', 0);
  waits.beginOutage('data-1', 10);
  waits.markDown('data-1', 15);
  expect([waits.current(() => true), waits.current(() => false)]).toEqual(['replaceAfterMs', 'holdMs']);
  waits.setHasLeader(false, 17);
  waits.setHasLeader(true, 20);
  waits.endOutage('data-1', 'repair', 28);
  waits.setPlannerWait(undefined, 32);
  const idle = [
    { startMs: 10, endMs: 28 },
    { startMs: 30, endMs: 33 },
  ];
  expect(Object.fromEntries(waits.divide(idle))).toEqual({
    downAfterMs: 5,
    replaceAfterMs: 10,
    leader: 3,
    holdMs: 2,
    plan: 1,
  });
});
