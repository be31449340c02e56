import { describe, expect, it } from 'vitest';
import { BANDWIDTH_PATTERN, bytesNotBitsHint, decimalSizeAdvice, parseBandwidth } from '../base/units.ts';
import { byteSize, duration } from './units.ts';

describe('units', () => {
  it.each([
    ['250ms', 250],
    ['60s', 60_000],
    ['1.5m', 90_000],
    ['2h', 7_200_000],
    ['1d', 86_400_000],
    [42, 42],
    [0, 0],
  ])('reads the duration %s', (input, ms) => {
    expect(duration.parse(input)).toBe(ms);
  });

  it.each([
    ['512b', 512],
    ['64kb', 65_536],
    ['1.5MB', 1_572_864],
    ['2gb', 2_147_483_648],
    ['32 KiB', 32_768],
    ['1.5MiB', 1_572_864],
    ['4K', 4_096],
    ['512 bytes', 512],
    [100, 100],
  ])('reads the size %s', (input, bytes) => {
    expect(byteSize.parse(input)).toBe(bytes);
  });

  it.each(['', '5', 's', '5x', '-1s', '1e3s', '5 kbit', '5ib', -1, Number.NaN, Infinity, null, undefined, {}])(
    'refuses %o in both',
    (input) => {
      for (const field of [duration, byteSize]) {
        const result = field.safeParse(input);
        expect(result.success).toBe(false);
        expect(result.error?.issues[0]?.message).toMatch(/(found|missing).*accepted: (ms|bytes) from 0/);
      }
    },
  );
});

it.each([
  ['25Gbps', 3.125e9],
  ['10 Gbit/s', 1.25e9],
  ['2.5 gbps', 312.5e6],
  ['100Mbit', 12.5e6],
  ['800 bit/s', 100],
  ['16 MiB/s', 16 * 1024 * 1024],
  ['10Gb/s', 10 * 1024 * 1024 * 1024],
  ['25GBps', undefined],
  ['Gbps', undefined],
])('reads the bandwidth %s as %s bytes a second', (text, bytesPerS) => {
  expect(parseBandwidth(text)).toBe(bytesPerS);
  expect(BANDWIDTH_PATTERN.test(text)).toBe(bytesPerS !== undefined);
});

it('says that 10Gb/s is read as bytes', () => {
  expect(bytesNotBitsHint('10Gb/s', 1024)).toBe('10Gb/s is read as bytes, which is 85.9 Gbit/s; write 10Gbps for bits');
  expect(['10Gbps', '10gb', '10GB/s'].map((text) => bytesNotBitsHint(text, 1024))).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

it('says what to write for a size that fits only as a decimal one', () => {
  expect(decimalSizeAdvice(23 * 2 ** 40, 24e12)).toBe(
    '. 23 TB is read as 23 TiB, which is 25.3 TB; for the decimal size, write 20.91TiB',
  );
  expect(decimalSizeAdvice(23_000 * 2 ** 30, 24e12)).toMatch(/23000 GB is read as .* write 21420.41GiB$/);
  expect([20, 25].map((size) => decimalSizeAdvice(size * 2 ** 40, 24e12))).toEqual(['', '']);
});
