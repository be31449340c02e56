import { expect, it } from 'vitest';
import { clientConfigSchema } from './config.ts';
import { deadlineMsFor } from './deadline.ts';

it.each([
  [{ maxDeadlineMs: 100_000 }, 50e6, 5_000],
  [{ maxDeadlineMs: 100_000 }, 200e6, 20_000],
  [{ maxDeadlineMs: 100_000 }, 5e9, 100_000],
  [{}, 5e9, 5_000],
  [{ minBytesPerS: 1e9 }, 2e9, 7_000],
])('under %j, %d bytes may take %d ms', (settings, sizeBytes, ms) => {
  const config = clientConfigSchema.parse({ metadata: ['m'], gateways: ['g'], ...settings });
  expect(deadlineMsFor(config, sizeBytes)).toBe(ms);
});
