import { expect, it } from 'vitest';
import { withLongFaults } from './draw-long.ts';

it('lets about half of the faults last for most of the remaining trial', () => {
  const short = Array.from({ length: 100 }, () => ({ kind: 'pause', target: 'data-1', at: 100_000, duration: 500 }));
  const long = withLongFaults(short, 1).flatMap(({ duration }) => (duration === 500 ? [] : Number(duration)));
  expect(Math.abs(long.length - 50)).toBeLessThan(15);
  expect(Math.min(...long)).toBeGreaterThanOrEqual(150_000);
  expect(Math.max(...long)).toBeLessThanOrEqual(300_000);
});
