import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { timeLimit } from './time-budget.ts';
import { watchThread } from './watchdog.ts';

/** When and why threads that never finish count as hung, if their process gets this many cores. */
function firstHang(cores: number, threads = 1, hasProgressed = () => false) {
  const startMs = Date.now();
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: cores * (Date.now() - startMs) * 1_000, system: 0 }));
  const hangs: string[] = [];
  const stops = Array.from({ length: threads }, () =>
    watchThread({
      limit: timeLimit(10_000),
      hasProgressed,
      onHang: ({ clock }) => hangs.push(`${clock} at ${(Date.now() - startMs) / 1_000} s`),
    }),
  );
  vi.advanceTimersByTime(600_000);
  for (const stop of stops) stop();
  return hangs[0];
}

describe('the watchdog of a thread', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
  });

  it("counts the thread's share of the processor time, from the first tick on", () => {
    expect(firstHang(1)).toBe('processor at 11 s');
    expect(firstHang(0.1)).toBe('processor at 101 s');
    expect(firstHang(2, 8)).toBe('processor at 41 s');
    expect(firstHang(4)).toBe('processor at 11 s');
  });

  it('ends code that waits, much later', () => {
    expect(firstHang(0)).toBe('wall at 120 s');
  });

  it('leaves code alone that makes progress', () => {
    let ticks = 0;
    expect(firstHang(1, 1, () => ++ticks % 9 === 0)).toBeUndefined();
  });
});
