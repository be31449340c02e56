import { describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../sim/base/units.ts';
import {
  formatBytes,
  formatMs,
  formatNumber,
  formatRunClock,
  formatRunPeriod,
  formatShortList,
  formatValue,
  formatWhen,
  labelInSentence,
  shorten,
  withNoBreakUnits,
} from './format.ts';

describe('format', () => {
  it('keeps three digits and no trailing zeros', () => {
    expect([0, 1.2345, 60, 0.0512, 4201711, -0.004, 999.6].map((value) => formatNumber(value))).toEqual([
      '0',
      '1.23',
      '60',
      '0.0512',
      '4\u202f201\u202f711',
      '−0.004',
      '1\u202f000',
    ]);
  });

  it('says the unit a person would say', () => {
    expect([0.4, 999, 63_200, 840_000, 4 * 3_600_000].map(formatMs)).toEqual([
      '0.4 ms',
      '999 ms',
      '63.2 s',
      '14 min',
      '4 h',
    ]);
    expect([0, 999, 1500, 12.34e6].map((bytes) => formatBytes(bytes))).toEqual(['0 B', '999 B', '1.5 kB', '12.3 MB']);
  });

  it('never prints NaN', () => {
    expect(formatValue(null, 'ms')).toBe('no sample');
    expect(formatValue(Number.NaN, 'fraction')).toBe('no sample');
    expect(formatNumber(Number.POSITIVE_INFINITY)).toBe('no sample');
  });

  it('does not round nearly all to all', () => {
    expect(formatValue(0.999907, 'fraction')).toBe('99.9907 %');
    expect(formatValue(1, 'fraction')).toBe('100 %');
  });

  it('shortens from the middle without splitting a character', () => {
    expect(shorten('short')).toBe('short');
    expect([...shorten('😀'.repeat(100), 10)]).toHaveLength(10);
  });

  it('lets no line end between a number and its unit', () => {
    expect(withNoBreakUnits('6.4 s on 3 seeds').split(' ')).toEqual(['6.4\u00a0s', 'on', '3', 'seeds']);
  });

  it('puts labels into sentences', () => {
    expect(labelInSentence('Get, p99')).toBe('get p99');
    expect(labelInSentence('SLO')).toBe('SLO');
  });
});

it.each([2, 3, 4])('counts the rest of a list of at most %i', (most) => {
  expect(formatShortList([...'abcde'], most)).toBe('a and 4 more');
});

describe('the clock of a long run', () => {
  it.each([
    [0, 'day 1, 00:00'],
    [58 * HOUR_MS, 'day 3, 10:00'],
    [90_400, 'day 1, 00:01:30'],
    [HOUR_MS - 1, 'day 1, 01:00'],
    [HOUR_MS + 89_000, 'day 1, 01:01'],
    [DAY_MS - 1, 'day 2, 00:00'],
    [400 * DAY_MS + 5 * MINUTE_MS, 'day 401, 00:05'],
  ])('shows %i ms as %s', (atMs, text) => {
    expect(formatRunClock(atMs)).toBe(text);
  });

  it('names the day of a period once, unless it changes', () => {
    expect(formatRunPeriod(58 * HOUR_MS, 64 * HOUR_MS)).toBe('day 3, 10:00 to 16:00');
    expect(formatRunPeriod(HOUR_MS, 10 * DAY_MS)).toBe('day 1, 01:00 to day 11, 00:00');
  });

  it('cannot be taken for that of a window or a trial', () => {
    expect((['run', 'window', 'trial'] as const).map((clock) => formatWhen(clock, 12_000))).toEqual([
      'on day 1, 00:00:12',
      'at 12 s into the window',
      'at 12 s',
    ]);
  });
});
