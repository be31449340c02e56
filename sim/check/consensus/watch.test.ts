import { describe, expect, it } from 'vitest';
import type { FaultRecord } from '../../record/schema.ts';
import { FaultExcuses } from '../excuses.ts';
import { EndOfRunReachability } from '../reachability.ts';
import { verdictLine } from '../testdata/check-events.ts';
import { MapWatchCheck } from './watch.ts';

const cut: FaultRecord = { kind: 'isolate', line: '', targets: ['g'], startMs: 5_000, endMs: 30_000, effects: 1 };

/** CPUs are always busy, and disks for a twentieth of the time. */
function excusesOf(faults: readonly FaultRecord[]) {
  const services = { gateways: ['g'], metadata: ['m'] };
  return new FaultExcuses(
    { faults, services, busyMsOf: (_, device, { startMs, endMs }) => (endMs - startMs) / (device === 'cpu' ? 1 : 20) },
    new EndOfRunReachability(new Map(), faults, services),
  );
}

/** Epochs 1 to 4, a second apart; maps must be seen within 10 s. */
function stage() {
  const check = new MapWatchCheck(10_000);
  for (let epoch = 1; epoch <= 4; epoch++) check.onInstalled(epoch, 1_000 * epoch);
  const verdict = (faults: readonly FaultRecord[] = [], nowMs = 60_000) => {
    check.close(excusesOf(faults), nowMs, () => []);
    return verdictLine(check);
  };
  return { check, verdict };
}

describe('I14 watches', () => {
  it('holds in order, with epochs left out that a later one has overtaken, and on from there after a restart', () => {
    const { check, verdict } = stage();
    check.onSeen('g', 1, 1_100);
    check.onSeen('g', 3, 3_100);
    check.onProcess('g', 'down', 3_200);
    check.onProcess('g', 'up', 3_900);
    check.onSeen('g', 3, 3_950);
    check.onSeen('g', 4, 4_100);
    expect(verdict()).toBe('held: 4 maps at 1 processes');
  });

  it.each([
    ['data-1', 'held'],
    ['data-2', 'violated: 5 s: data-1 received epoch 5 never'],
  ])('sets no deadline for a node that has left, but for all others: %s has left', (departed, expected) => {
    const { check, verdict } = stage();
    check.onSeen('data-1', 4, 4_100);
    check.onInstalled(5, 5_000, [departed]);
    expect(verdict()).toContain(expected);
  });

  it('catches epochs that come twice or go back', () => {
    const twice = stage();
    twice.check.onSeen('g', 4, 4_100);
    twice.check.onSeen('g', 4, 4_200);
    expect(twice.verdict()).toBe('violated: 4.2 s: g was given the map of epoch 4 again');
    const back = stage();
    back.check.onSeen('g', 4, 4_100);
    back.check.onSeen('g', 3, 4_200);
    expect(back.verdict()).toBe('violated: 4.2 s: g was given the map of epoch 3 after epoch 4');
  });

  it('catches a process that goes on from an older epoch than before its restart', () => {
    const { check, verdict } = stage();
    check.onSeen('g', 4, 4_100);
    check.onProcess('g', 'down', 4_200);
    check.onProcess('g', 'up', 4_300);
    check.onSeen('g', 3, 4_400);
    expect(verdict()).toContain('g starts with epoch 3; before its restart it had seen 4');
  });

  it('catches maps that come late or never', () => {
    const late = stage();
    late.check.onSeen('g', 3, 3_100);
    late.check.onSeen('g', 4, 14_500);
    expect(late.verdict()).toBe('violated: 4 s: g received epoch 4 only 10.5 s later; 10 s are accepted');
    const never = stage();
    never.check.onSeen('g', 3, 3_100);
    expect(never.verdict()).toBe('violated: 4 s: g received epoch 4 never; 10 s are accepted');
  });

  it.each([
    ['throughout', { 0: 60 }, true],
    ['on two nodes in turn', { 20: 30, 14: 22 }, true],
    ['on two nodes at once', { 4: 30, 10: 15 }, true],
    ['too late', { 15: 60 }, false],
    ['not long enough', { 0: 29 }, false],
    ['with a long break', { 0: 10, 21: 60 }, false],
    ['only at other times', { 0: 3, 50: 60 }, false],
  ])('restarts the deadline after an overload: %s', (_, endsByStart, isExcused) => {
    const overloads = Object.entries(endsByStart).map(([start, end]) => ({ startMs: +start * 1e3, endMs: end * 1e3 }));
    for (const arrives of [true, false]) {
      const { check } = stage();
      check.onSeen('g', 3, 3_100);
      if (arrives) check.onSeen('g', 4, 40_000);
      check.close(excusesOf([]), arrives ? 90_000 : 40_000, () => overloads);
      expect(verdictLine(check)).toMatch(isExcused ? /^held.*an overloaded CPU delayed 1 past/ : /^violated/);
    }
  });

  it.each([
    ['held', { targets: ['g'] }],
    ['held', { targets: ['m'] }],
    ['held', { targets: ['m'], kind: 'slow-cpu' }],
    ['held', { targets: ['m'], kind: 'wipe-disk', endMs: 6_000 }],
    ['held', { endMs: 41_000 }],
    ['violated', { endMs: 39_000 }],
    ['violated', { startMs: 15_000 }],
    ['violated', { effects: 0 }],
    ['violated', { targets: ['m'], endMs: 6_000 }],
    ['violated', { targets: ['m'], kind: 'slow-disk' }],
    ['violated', { targets: ['data-1', 'another-gateway'] }],
  ])('is %s if a map never comes under the fault %j', (expected, fault) => {
    const { check, verdict } = stage();
    check.onSeen('g', 3, 3_100);
    expect(verdict([{ ...cut, endMs: null, ...fault }])).toContain(expected);
  });

  it('excuses processes under a fault, stopped ones, and those that had no time', () => {
    const cutOff = stage();
    cutOff.check.onSeen('g', 3, 3_100);
    cutOff.check.onSeen('g', 4, 31_000);
    expect(cutOff.verdict([cut])).toContain('held');
    const operated = stage();
    operated.check.onSeen('g', 3, 3_100);
    operated.check.onSeen('g', 4, 31_000);
    expect(operated.verdict([{ ...cut, kind: 'drain' }])).toContain('violated');
    const stopped = stage();
    stopped.check.onSeen('g', 3, 3_100);
    stopped.check.onProcess('g', 'paused', 3_200);
    stopped.check.onProcess('g', 'up', 31_000);
    stopped.check.onSeen('g', 4, 32_000);
    expect(stopped.verdict()).toContain('held');
    const early = stage();
    early.check.onSeen('g', 3, 3_100);
    expect(early.verdict([], 13_000)).toContain('held');
  });
});
