import fc from 'fast-check';
import { expect, it } from 'vitest';
import { findLimit, levelsBetween } from './load-limit.ts';

it('brackets any limit by neighbouring levels, from any guess, in few probes', async () => {
  const levels = levelsBetween(20, 5_000);
  const rate = fc.integer({ min: 1, max: 6_000 });
  await fc.assert(
    fc.asyncProperty(rate, rate, async (limit, guess) => {
      let probes = 0;
      const { met, missed } = await findLimit(levels, guess, async (level) => ({
        level,
        isMet: level <= limit,
        number: ++probes,
      }));
      expect(met?.level).toBe(levels.findLast((level) => level <= limit));
      expect(missed?.level).toBe(levels.find((level) => level > limit));
      expect(probes).toBeLessThanOrEqual(2 * Math.log2(levels.length));
    }),
    { seed: 1 },
  );
});
