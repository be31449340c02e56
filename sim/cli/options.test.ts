import { Command, InvalidArgumentError } from 'commander';
import { describe, expect, it } from 'vitest';
import { namedVariants } from '../studies/compare/options.ts';
import { parseBandwidthRange, parseCount, parseSeeds, type RunOptions, withRunOptions } from './options.ts';

describe('parseSeeds', () => {
  it.each([
    ['1', [1]],
    ['3', [1, 2, 3]],
    ['7,', [7]],
    ['1,2,7', [1, 2, 7]],
    ['9,2,', [9, 2]],
    ['0,5', [0, 5]],
  ])('%s → %j', (text, seeds) => {
    expect(parseSeeds(text)).toEqual(seeds);
  });

  it.each(['', '0', '1001', 'x', '-3', '1.5', '1;2', ',', '1,,2', '1,1', '01,1', '1, 2', '99999999999999999999,'])(
    'refuses %j',
    (text) => {
      expect(() => parseSeeds(text)).toThrow(InvalidArgumentError);
      expect(() => parseSeeds(text)).toThrow(/found .*; accepted: /);
    },
  );
});

describe('parseCount', () => {
  it('takes whole numbers from 1', () => {
    expect(parseCount('12')).toBe(12);
  });

  it.each(['0', '-1', '1.5', 'x', '', ' ', 'Infinity', 'NaN', '0x10'])('refuses %j', (text) => {
    expect(() => parseCount(text)).toThrow(`found '${text}'; accepted: a whole number from 1`);
  });
});

describe('the options of a run', () => {
  const parse = (...words: string[]) =>
    withRunOptions(new Command().exitOverride().configureOutput({ writeErr: () => {} }), 'reports/out')
      .parse(words, { from: 'user' })
      .opts<RunOptions>();

  it('default to the unchanged scenario, with the cache on', () => {
    expect(parse()).toEqual({ set: [], cache: '.evenkeel', out: 'reports/out' });
  });

  it('take one list of algorithms', () => {
    expect(parse('--placements', 'all,./mine.ts').placements).toBe('all,./mine.ts');
    expect(() => parse('--placements', 'all', '--balancers', 'all')).toThrow(/cannot be used with option/);
  });

  it('collect settings in order, and names by commas, each once', () => {
    expect(parse('--set', 'a=1', '--set', 'b=2').set).toEqual([
      { path: 'a', value: 1, origin: '--set' },
      { path: 'b', value: 2, origin: '--set' },
    ]);
    expect(namedVariants(parse('--variants', 'x, y,x,'))).toEqual(['x', 'y']);
    expect(() => parse('--variants', ' , ')).toThrow(/found ' , '; accepted: names, by commas/);
  });
});

it('takes --seed for one seed, but not beside --seeds', () => {
  const command = () =>
    withRunOptions(new Command().exitOverride().configureOutput({ writeErr() {} }), '').action(() => {});
  expect(command().parse(['--seed', '7'], { from: 'user' }).opts()).toMatchObject({ seeds: [7] });
  expect(() => command().parse(['--seed', '7', '--seeds', '2'], { from: 'user' })).toThrow('cannot be used with');
});

it.each([
  ['40', [40e6, 40e6]],
  ['80-20 MB/s', [20e6, 80e6]],
  ['40MiB/s', [40 * 2 ** 20, 40 * 2 ** 20]],
  ['400Mb/s', [50e6, 50e6]],
  ['1Gb/s', [125e6, 125e6]],
  ['40mb', [40e6, 40e6]],
  ['200-400Mbps', [25e6, 50e6]],
  ['500MB/s-1GB/s', [5e8, 1e9]],
])('reads the backfill rate %s', (text, rates) => {
  expect(parseBandwidthRange(text)).toEqual(rates);
});

it.each(['1Tb/s', 'fast', '', '20-', '4,5'])('refuses the backfill rate %j', (text) => {
  expect(() => parseBandwidthRange(text)).toThrow('400Mbps');
});
