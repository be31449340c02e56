import { describe, expect, it } from 'vitest';
import { checkerFixture } from '../testdata/checker-fixture.ts';

describe('I6 one content', () => {
  it('catches one generation for two writes', () => {
    const { put, verdict } = checkerFixture();
    put(100, 7, 11, { key: 'a' });
    put(200, 7, 12, { key: 'b' });
    expect(verdict('I6')).toContain(
      'generation 7 went to a put of b with checksum 12 and to a put of a with checksum 11',
    );
  });

  it('does not count a failed condition as a write', () => {
    const { put, finish } = checkerFixture();
    put(100, 7, 11);
    put(200, 0, 0);
    put(300, 0, 0, { key: 'other' });
    expect(finish().get('I6')?.verdict).toBe('held');
    expect(finish().get('I1')?.verdict).toBe('not-judged');
  });
});
