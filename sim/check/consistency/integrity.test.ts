import { describe, expect, it } from 'vitest';
import { checkerFixture } from '../testdata/checker-fixture.ts';

describe('I11 integrity', () => {
  it('catches bytes that were never written', () => {
    const known = checkerFixture();
    known.put(100, 1, 11);
    known.get(200, 1, 12);
    expect(known.verdict('I11')).toBe(
      'violated: 0.2 s: a read of k, generation 1, gave bytes with checksum 12; written was 11',
    );
    const other = checkerFixture();
    other.put(100, 1, 11);
    other.get(200, 2, 12);
    expect(other.verdict('I11')).toBe(
      'violated: 0.2 s: a read of k, generation 2, gave bytes with checksum 12, which nobody wrote',
    );
  });

  it('lets only a write that was under way explain a version that was not acknowledged', () => {
    const explained = checkerFixture();
    explained.get(200, 2, 12);
    explained.put(300, 2, 12, { latencyMs: 150 });
    expect(explained.finish().get('I11')?.verdict).toBe('held');
    const later = checkerFixture();
    later.get(200, 2, 12);
    later.put(300, 2, 12, { latencyMs: 50 });
    expect(later.finish().get('I11')?.verdict).toBe('violated');
  });

  it('leaves open what an operation that never ended may have written', () => {
    const { get, verdict } = checkerFixture();
    get(200, 2, 12);
    expect(verdict('I11', { sent: 10, answered: 9 })).toBe('not-judged: no body was judged; 1 not judged');
  });
});
