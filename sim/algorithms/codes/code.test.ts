import { describe, expect, it } from 'vitest';
import { codeOf, parseCode, shardBytes } from './code.ts';

describe('a code', () => {
  it.each(['8+3', ' 8 + 3 '])('is read from %j', (text) => {
    const expected = { name: '8+3', dataShards: 8, parityShards: 3, width: 11, overhead: 1.375, striped: true };
    expect(parseCode(text)).toEqual(expected);
  });

  it.each([3, '3', '1+2'])('is three copies for %j', (text) => {
    const expected = { name: '3', dataShards: 1, parityShards: 2, width: 3, overhead: 3, striped: false };
    expect(parseCode(text)).toEqual(expected);
  });

  it.each(['', '0', -3, 2.5, '8+', '+3', '8+0', '0+3', '8-3', '8+3+1', '28+3', 'lrc'])('is not %j', (text) => {
    expect(parseCode(text)).toBeUndefined();
  });

  it('pads shards to one size', () => {
    expect([0, 1, 8, 9].map((bytes) => shardBytes(codeOf(4, 2), bytes))).toEqual([0, 1, 2, 3]);
  });
});
