import { sampleCorrelation } from 'simple-statistics';
import { byName } from '../../base/names.ts';
import type { SampledKey, SampledRequest, SortedSample } from './key-sample.ts';
import { groupTails } from './tails.ts';

/**
 * Keys whose load falls on few nodes. A hot key does so in any store; the other kinds only in a store that keeps keys
 * in order.
 */
export interface KeyPattern {
  readonly kind: 'key' | 'prefix' | 'range' | 'tail';
  /** The common prefix of the pattern's keys. Only a pattern of kind `prefix` covers every key that starts with it. */
  readonly prefix: string;
  readonly firstKey: string;
  readonly lastKey: string;
  /** The pattern's share of all requests. For a tail, only writes count. */
  readonly share: number;
  /** The pattern's share of all keys. */
  readonly keyShare: number;
}

/** A pattern needs this many requests, and a tail this many keys. Fewer may be chance. */
const MIN_COUNT = 30;
/** Hot keys get at least this many times the requests of the average key. */
const MIN_DENSITY = 3;
/** The minimum share of the requests for a hot key or range, and of the written keys for a tail. */
const MIN_SHARE = { key: 0.05, range: 0.15, tail: 0.1 };
const MAX_PER_KIND = 5;
/** The minimum correlation between a key's position in a tail and the time of its first write. */
const MIN_CORRELATION = 0.8;
/** Chance blurs the ends of a range, so this share of its requests is ignored at each end when it is named. */
const TRIMMED_SHARE = 0.03;

/** The patterns of the whole sample, the busiest first. */
export function findPatterns(sample: SortedSample): KeyPattern[] {
  const keys = hotKeys(sample);
  // A single hot key must neither make a range hot nor widen it, but several neighbouring hot keys may.
  const apart = hotRanges(sample, capHotKeys(sample, keys, 0));
  const ranges = apart.length > 0 ? apart : hotRanges(sample, capHotKeys(sample, keys, MIN_SHARE.range / 4));
  const padded = findTails(sample, (key) => key);
  return [keys, ranges, padded.length > 0 ? padded : findTails(sample, numericSortKey)]
    .flatMap((found) => found.sort(busiestFirst).slice(0, MAX_PER_KIND))
    .sort(busiestFirst);
}

function busiestFirst(a: KeyPattern, b: KeyPattern): number {
  return b.share - a.share;
}

function hotKeys({ requests, keys }: SortedSample): KeyPattern[] {
  return [...Map.groupBy(requests, ({ key }) => key)].flatMap(([key, { length }]) => {
    const others = (requests.length - length) / Math.max(1, keys.length - 1);
    if (length < Math.max(MIN_COUNT, MIN_SHARE.key * requests.length, MIN_DENSITY * others)) return [];
    return { kind: 'key', prefix: key, firstKey: key, lastKey: key, share: length / requests.length, keyShare: 0 };
  });
}

/** Returns the requests, with each of the given hot keys cut down to at most this share of them. */
function capHotKeys({ requests }: SortedSample, keys: readonly KeyPattern[], share: number): SampledRequest[] {
  const hot = new Set(keys.map(({ prefix }) => prefix));
  const most = Math.floor(share * requests.length);
  return requests.filter(({ key }, i) => !hot.has(key) || requests[i - most]?.key !== key);
}

/** @param rest - The requests that no pattern explains yet. */
function hotRanges(sample: SortedSample, rest: readonly SampledRequest[]): KeyPattern[] {
  const hot = densestRun(sample, rest);
  if (hot.length < Math.max(MIN_COUNT, MIN_SHARE.range * sample.requests.length)) return [];
  const found = nameRange(sample, hot);
  return [
    found,
    ...hotRanges(
      sample,
      rest.filter(({ key }) => key < found.firstKey || key > found.lastKey),
    ),
  ];
}

/** Finds the run of neighbouring keys whose requests exceed `MIN_DENSITY` by the most (a maximum subarray). */
function densestRun({ requests, keys }: SortedSample, rest: readonly SampledRequest[]): SampledRequest[] {
  const costOfKey = (MIN_DENSITY * requests.length) / keys.length;
  let best = { excess: 0, from: 0, to: 0 };
  let excess = 0;
  let from = 0;
  let passed = 0;
  for (const [i, { key }] of rest.entries()) {
    if (key !== rest[i - 1]?.key) {
      for (; (keys[passed]?.key ?? key) < key; passed++) excess -= costOfKey;
      if (excess <= 0) [excess, from] = [0, i];
      if (keys[passed]?.key === key) [excess, passed] = [excess - costOfKey, passed + 1];
    }
    excess += 1;
    if (excess > best.excess) best = { excess, from, to: i + 1 };
  }
  return rest.slice(best.from, best.to);
}

/**
 * Names a hot range by its folder or common prefix if that covers few other keys, and otherwise by its first and last
 * key.
 */
function nameRange(sample: SortedSample, hot: readonly SampledRequest[]): KeyPattern {
  const keyAt = (share: number) => hot[Math.round(share * (hot.length - 1))]?.key ?? '';
  const first = keyAt(0);
  const last = keyAt(1);
  const range = measurePattern(sample, 'range', commonPrefix(first, last), ({ key }) => key >= first && key <= last);
  const common = commonPrefix(keyAt(TRIMMED_SHARE), keyAt(1 - TRIMMED_SHARE));
  const fitting = [common.slice(0, common.lastIndexOf('/') + 1), common]
    .map((prefix) => measurePattern(sample, 'prefix', prefix, ({ key }) => key.startsWith(prefix)))
    .find(({ share, keyShare }) => keyShare <= 2 * range.keyShare && share >= MIN_DENSITY * keyShare);
  return fitting ?? range;
}

function measurePattern(
  { requests, keys }: SortedSample,
  kind: KeyPattern['kind'],
  prefix: string,
  isWithin: (each: SampledKey | SampledRequest) => boolean,
): KeyPattern {
  const own = requests.filter(isWithin);
  const firstKey = own[0]?.key ?? prefix;
  const lastKey = own.at(-1)?.key ?? prefix;
  const keyShare = keys.filter(isWithin).length / keys.length;
  return { kind, prefix, firstKey, lastKey, share: own.length / requests.length, keyShare };
}

/** @param displayPath - Gives the text by which a key is sorted. */
function findTails(sample: SortedSample, placeOf: (key: string) => string): KeyPattern[] {
  const written = sample.keys
    .filter(({ birth }) => birth >= 0)
    .map((each) => ({ ...each, place: placeOf(each.key) }))
    .sort((a, b) => byName(a.place, b.place));
  return [...groupTails(written)].flatMap((group) => {
    if (group.length < Math.max(MIN_COUNT, MIN_SHARE.tail * written.length)) return [];
    const births = group.map(({ birth }) => birth);
    if (Math.abs(sampleCorrelation([...births.keys()], births)) < MIN_CORRELATION) return [];
    const keyAt = (share: number) => group[Math.round(share * (group.length - 1))] ?? group[0];
    const before = written[written.indexOf(keyAt(0)) - 1];
    const after = written[written.indexOf(keyAt(1)) + 1];
    const prefix = commonPrefix(keyAt(TRIMMED_SHARE).key, keyAt(1 - TRIMMED_SHARE).key).replace(/\d+$/, '');
    return measurePattern(sample, 'tail', prefix, (each) => {
      if (!each.key.startsWith(prefix) || ('isWrite' in each && !each.isWrite)) return false;
      const place = placeOf(each.key);
      return place > (before?.place ?? '') && (after === undefined || place < after.place);
    });
  });
}

/** Sorts numbers without leading zeros by their value: 9 before 10. */
function numericSortKey(key: string): string {
  return key.replace(/\d+/g, (digits) => digits.padStart(20, '0'));
}

export function commonPrefix(one: string, other: string): string {
  let prefix = '';
  for (const character of one) {
    if (!other.startsWith(character, prefix.length)) break;
    prefix += character;
  }
  return prefix;
}
