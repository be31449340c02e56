import { describe, expect, it } from 'vitest';
import {
  BANDWIDTH_PATTERN,
  formatSettingValue,
  parseBandwidth,
  parseByteSize,
  spellingsOfUnclearRate,
} from '../base/units.ts';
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
    ['64kb', 64_000],
    ['1.5MB', 1_500_000],
    ['8.2MB', 8_200_000],
    ['2Gb', 2e9],
    ['8TB', 8e12],
    ['8tib', 8 * 2 ** 40],
    ['8T', 8 * 2 ** 40],
    ['1.7KiB', 1_740],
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
  ['10Gb/s', 1.25e9],
  ['400Mb', 50e6],
  ['10GB/s', 10e9],
  ['60mb', 60e6],
  ['200M', 200 * 2 ** 20],
  ['25GBps', undefined],
  ['Gbps', undefined],
])('reads the bandwidth %s as %s bytes a second', (text, bytesPerS) => {
  expect(parseBandwidth(text)).toBe(bytesPerS);
  expect(BANDWIDTH_PATTERN.test(text)).toBe(bytesPerS !== undefined);
});

it('spells a link’s rate both ways if it could be bits or bytes', () => {
  for (const text of ['10G', '10g', '10gb', '10 gb/s', '10G/s'])
    expect(spellingsOfUnclearRate(text), text).toEqual({ bits: '10Gbit/s', bytes: '10GB/s' });
  for (const text of ['10Gb', '10Gb/s', '10GB', '10gbps', '10GiB/s', '10 Gbit/s'])
    expect(spellingsOfUnclearRate(text), text).toBeUndefined();
});

it.each([
  [16 * 2 ** 20, '16MiB'],
  [60e6, '60MB'],
  [8e12, '8TB'],
  [1_234, '1234'],
])('writes %s bytes as the setting %s, which reads the same', (bytes, text) => {
  expect(formatSettingValue(bytes, 'size')).toBe(text);
  expect(parseByteSize(text) ?? Number(text)).toBe(bytes);
});
