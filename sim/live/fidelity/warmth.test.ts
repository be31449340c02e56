import { expect, it } from 'vitest';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import { costFactorAfterSleep } from '../../simulator/warm-caches.ts';
import type { DurationSample } from './protocol.ts';
import { warmthOf } from './warmth.ts';

it.each([
  { batched: 0.4, coolingMs: 2 },
  { batched: 0.7, coolingMs: 0.5 },
])('noisy times give %j back, although the dear kind of message sleeps longer', (warmth) => {
  const random = new Kernel('warmth').stream('samples');
  const samples = Array.from({ length: 2_000 }, (_, i): DurationSample => {
    const [kind, coldMs, meanSleepMs] = i % 2 === 0 ? ['cheap', 1, 1] : ['dear', 5, 10];
    const sleptMs = i % 5 === 0 ? 0 : random.exponential(meanSleepMs);
    const ms = coldMs * costFactorAfterSleep(sleptMs, warmth) * (0.8 + 0.4 * random.next());
    return { of: 'request', kind, ms, sleptMs, sizeBytes: 0, endMs: 0 };
  });
  expect(warmthOf(samples)).toEqual(warmth);
});
