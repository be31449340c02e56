import { expect, it } from 'vitest';
import { CheckSet } from '../check-set.ts';
import { NOT_ASKED } from './durability.ts';

it.each([
  ['timeout', NOT_ASKED, 'not-judged'],
  ['timeout', 'timeout', 'violated'],
  [NOT_ASKED, NOT_ASKED, 'violated'],
])('a key out of reach (%s) and one within reach (%s) leave I8-answers %s', (first, second, verdict) => {
  const checks = new CheckSet({ writeQuorum: 2, convergeWithinMs: 0, partitionOf: Number });
  for (const [key, error] of [first, second].entries()) {
    checks.operations.preload(String(key), 1, 1, 1);
    checks.durability.verify(String(key), undefined, error);
  }
  checks.durability.close((where) => (where !== 'anywhere' && where.has(0) ? 'its nodes are down' : undefined));
  expect(checks.availability.result().verdict).toBe(verdict);
});
