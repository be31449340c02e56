import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { TrialLimit } from './trial-limit.ts';

/** Seconds until a trial with this share of a processor counts as hung; 0 if not within an hour. */
function hangsAfterS(share: number): number {
  const startMs = Date.now();
  const limit = new TrialLimit(60_000, () => share * (Date.now() - startMs));
  for (let second = 1; second <= 3_600; second++) {
    vi.advanceTimersByTime(1_000);
    if (limit.signal.aborted) return second;
  }
  limit.cancel();
  return 0;
}

describe('the limit of a trial', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  it('counts only time in which the process was scheduled', () => {
    expect(hangsAfterS(1)).toBe(60);
    expect(hangsAfterS(0.1)).toBe(300);
  });

  it('ends in any case', () => {
    expect(hangsAfterS(0)).toBe(1_200);
  });

  it('does not fire after it is lifted', () => {
    const limit = new TrialLimit(60_000, () => Date.now());
    limit.cancel();
    vi.advanceTimersByTime(600_000);
    expect(limit.signal.aborted).toBe(false);
  });
});
