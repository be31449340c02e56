import { expect, it } from 'vitest';
import { falseClaimsOf } from './of-headlines.ts';

it.each([
  [3_000, false],
  [4_000, true],
])('holds a total outage of %i ms against the longest time between two successes', (ms, isFalse) => {
  const requests = [2_000, 5_000].map((calledMs) => ({ isOk: true, calledMs, latencyMs: 10 }));
  const run = { truth: { requests }, scenario: { duration: 6_000 } } as never;
  expect(falseClaimsOf({ kind: 'outage', isTotal: true, ms } as never, run).some(Boolean)).toBe(isFalse);
});
