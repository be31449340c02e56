import { expect, it } from 'vitest';
import { DriftingClock } from '../../simulator/drifting-clock.ts';
import type { StoreEvent } from '../../store/events.ts';
import { withTrueLatency } from './true-time.ts';

it('the latency of an operation is in true time, whatever the drift of its client', () => {
  const clock = new DriftingClock();
  clock.setRate(2, 100);
  const startedMs = clock.localMs(150);
  clock.setRate(0.5, 200);
  const reported: StoreEvent = {
    kind: 'operation',
    op: 'get',
    key: 'k',
    status: 'ok',
    missing: false,
    sizeBytes: 1,
    generation: 1,
    checksum: 1,
    attempts: 1,
    metadataAttempts: 1,
    error: '',
    startedMs,
    latencyMs: clock.localMs(400) - startedMs,
  };
  expect(reported.latencyMs).toBe(200);
  expect(withTrueLatency(reported, clock, 400)).toEqual({ ...reported, latencyMs: 250 });
  expect(withTrueLatency(reported, undefined, 400)).toBe(reported);
});
