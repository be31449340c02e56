import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findLimit, levelsBetween } from './load-limit.ts';

it('brackets any limit by neighbouring levels, from any guess and aim, in few probes', async () => {
  const levels = levelsBetween(20, 5_000);
  const rate = fc.integer({ min: 1, max: 6_000 });
  await fc.assert(
    fc.property(rate, rate, fc.option(rate, { nil: undefined }), async (limit, guess, wrongAim) => {
      let probes = 0;
      const probe = async (level: number) => ({ level, isMet: level <= limit, number: ++probes });
      const known = await findLimit(levels, guess, probe, { width: 2, predict: () => wrongAim });
      const { met, missed } = await findLimit(levels, guess, probe, { known });
      expect(met?.level).toBe(levels.findLast((level) => level <= limit));
      expect(missed?.level).toBe(levels.find((level) => level > limit));
      expect(probes).toBeLessThanOrEqual(2 * Math.log2(levels.length) + (wrongAim === undefined ? 0 : 4));
    }),
    { seed: 1 },
  );
});
