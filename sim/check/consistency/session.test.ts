import { describe, expect, it } from 'vitest';
import { checkerFixture } from '../testdata/checker-fixture.ts';

describe('I2 session guarantees', () => {
  it('catches a read that misses a write acknowledged before it was called', () => {
    const { put, get, verdict } = checkerFixture();
    put(100, 1, 11);
    put(200, 2, 12);
    get(250, 1, 11);
    expect(verdict('I2')).toBe(
      'violated: 0.25 s: a read of k gave generation 1 after generation 2 was certain at 0.2 s',
    );
  });

  it('lets a read that overlaps the write return the older version', () => {
    const { put, get, finish } = checkerFixture();
    put(100, 1, 11);
    put(200, 2, 12);
    get(205, 1, 11, { latencyMs: 10 });
    expect(finish().get('I2')?.verdict).toBe('held');
  });

  it('catches reads that go back in time', () => {
    const { put, get, verdict } = checkerFixture();
    put(100, 1, 11);
    get(150, 2, 12);
    get(300, 1, 11);
    put(400, 2, 12, { latencyMs: 350 });
    expect(verdict('I2')).toContain('a read of k gave generation 1 after generation 2 was certain at 0.15 s');
  });

  it('catches a missing key that was not deleted, and waits for a delete that may explain it', () => {
    const missing = checkerFixture();
    missing.put(100, 1, 11);
    missing.get(200, 0, 0, { missing: true });
    expect(missing.verdict('I2')).toContain('violated: 0.2 s: k was missing, though generation 1 was there at 0.1 s');
    const explained = checkerFixture();
    explained.put(100, 1, 11);
    explained.get(200, 0, 0, { missing: true });
    explained.remove(400, 2, { latencyMs: 300 });
    expect(explained.finish().get('I2')?.verdict).toBe('held');
  });

  it('catches a deleted key that reads as alive (I16)', () => {
    const { put, get, remove, verdict } = checkerFixture();
    put(100, 1, 11);
    remove(200, 2);
    get(300, 1, 11);
    expect(verdict('I2')).toContain('after its deletion by generation 2 was certain');
  });

  it('does not judge by writes that have been forgotten', () => {
    const { put, get, finish } = checkerFixture();
    for (let i = 1; i <= 100; i++) put(100 * i, i, 10 + i);
    get(10_050, 60, 70, { latencyMs: 4_020 });
    expect(finish().get('I2')).toMatchObject({ verdict: 'not-judged', detail: 'no read was judged; 1 not judged' });
  });
});
