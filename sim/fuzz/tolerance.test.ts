import { describe, expect, it } from 'vitest';
import type { ParsedScenarioFault } from '../experiment/schema/scenario-schema.ts';
import { CHANGE_OF_COPIES_MS, withinTolerance } from './tolerance.ts';

const order = (at: number, copies: number, writeQuorum?: number) => ({
  kind: 'set-replication',
  at,
  copies,
  writeQuorum,
});
const wipe = (at: number) => ({ kind: 'wipe-disk', target: 'data-1', at, duration: 100 });
const drain = (at: number) => ({ kind: 'drain', target: 'data-1', at });
const pause = { kind: 'pause-moves', at: 1, duration: 100 };

describe('the tolerance', () => {
  it.each<[string, number, ParsedScenarioFault[], boolean]>([
    ['a lost disk after two copies', 3, [order(0, 2), wipe(1)], true],
    ['a lost disk after one copy', 3, [order(0, 1), wipe(1)], false],
    ['one copy after a lost disk', 3, [wipe(0), order(1, 1)], false],
    ['a lost disk after a lower quorum', 3, [order(0, 4, 1), wipe(1)], false],
    ['a lost disk while copies are made', 1, [order(0, 3, 2), wipe(1)], false],
    ['a lost disk when they are made', 1, [order(0, 3, 2), wipe(CHANGE_OF_COPIES_MS)], true],
    ['the same after a fault that may delay them', 1, [order(0, 3, 2), pause, wipe(CHANGE_OF_COPIES_MS)], false],
    ['a drain that leaves enough nodes', 1, [order(0, 3), drain(1)], true],
    ['a drain of a node that the copies need', 1, [order(0, 4), drain(1)], false],
    ['more copies than nodes are left', 1, [drain(0), order(1, 4)], false],
  ])('judges %s', (_, replication, faults, expected) => {
    const cluster = { zones: ['a', 'b', 'c'], data: { count: 4 }, replication, writeQuorum: Math.min(2, replication) };
    const about = { name: 'x', question: 'x?', hypothesis: 'x', variants: { only: {} } };
    const input = { ...about, duration: 20_000, cluster, traffic: { rate: 1 }, faults };
    expect(withinTolerance(input)).toBe(expected);
  });
});
