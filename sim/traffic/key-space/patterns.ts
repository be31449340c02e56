import { sampleCorrelation } from 'simple-statistics';
import { groupBy } from '../../collections.ts';
import { byName } from '../../names.ts';
import type { SampledKey, SampledRequest, SortedSample } from './key-sample.ts';
import { groupTails } from './tails.ts';

/** Keys whose load falls on few nodes: in any store for a key, in a store of ranges for the other kinds. */
export interface KeyPattern {
  readonly kind: 'key' | 'prefix' | 'range' | 'tail';
  /** What its keys have in common. Only a `prefix` is all keys that begin so. */
  readonly prefix: string;
  readonly firstKey: string;
  readonly lastKey: string;
  /** Of all requests. Of a tail only the writes count. */
  readonly share: number;
  /** Of all keys. */
  readonly keyShare: number;
}

/** Fewer requests, or keys of a tail, may be chance. */
const MIN_COUNT = 30;
/** Hot keys get at least so many times the requests of the mean key. */
const MIN_DENSITY = 3;
/** Of the requests; for a tail, of the written keys. */
const MIN_SHARE = { key: 0.05, range: 0.15, tail: 0.1 };
const MAX_OF_A_KIND = 5;
/** Between a key's place in a tail and the time of its first write. */
const MIN_CORRELATION = 0.8;
/** The ends of a range are blurred by chance, so its name ignores this share of its requests at each. */
const BLUR = 0.03;

/** The patterns of the whole sample, the busiest first. */
export function findPatterns(sample: SortedSample): KeyPattern[] {
  const keys = hotKeys(sample);
  // A hot key makes no range hot, nor widens one; several side by side do.
  const apart = hotRanges(sample, capped(sample, keys, 0));
  const ranges = apart.length > 0 ? apart : hotRanges(sample, capped(sample, keys, MIN_SHARE.range / 4));
  const padded = tails(sample, (key) => key);
  return [keys, ranges, padded.length > 0 ? padded : tails(sample, byValue)]
    .flatMap((found) => found.sort(busiestFirst).slice(0, MAX_OF_A_KIND))
    .sort(busiestFirst);
}

function busiestFirst(a: KeyPattern, b: KeyPattern): number {
  return b.share - a.share;
}

function hotKeys({ requests, keys }: SortedSample): KeyPattern[] {
  return [...groupBy(requests, ({ key }) => key)].flatMap(([key, { length }]) => {
    const others = (requests.length - length) / Math.max(1, keys.length - 1);
    if (length < Math.max(MIN_COUNT, MIN_SHARE.key * requests.length, MIN_DENSITY * others)) return [];
    return { kind: 'key', prefix: key, firstKey: key, lastKey: key, share: length / requests.length, keyShare: 0 };
  });
}

/** The requests, of which each of these keys keeps only this share. */
function capped({ requests }: SortedSample, keys: readonly KeyPattern[], share: number): SampledRequest[] {
  const hot = new Set(keys.map(({ prefix }) => prefix));
  const most = Math.floor(share * requests.length);
  return requests.filter(({ key }, i) => !hot.has(key) || requests[i - most]?.key !== key);
}

/** @param rest - The requests that no pattern explains yet. */
function hotRanges(sample: SortedSample, rest: readonly SampledRequest[]): KeyPattern[] {
  const hot = densest(sample, rest);
  if (hot.length < Math.max(MIN_COUNT, MIN_SHARE.range * sample.requests.length)) return [];
  const found = named(sample, hot);
  return [
    found,
    ...hotRanges(
      sample,
      rest.filter(({ key }) => key < found.firstKey || key > found.lastKey),
    ),
  ];
}

/** The run of requests that most exceeds what its keys would get at `MIN_DENSITY`: a maximum subarray. */
function densest({ requests, keys }: SortedSample, rest: readonly SampledRequest[]): SampledRequest[] {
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

/** By a folder or else a prefix, if that covers few other keys. */
function named(sample: SortedSample, hot: readonly SampledRequest[]): KeyPattern {
  const keyAt = (share: number) => hot[Math.round(share * (hot.length - 1))]?.key ?? '';
  const first = keyAt(0);
  const last = keyAt(1);
  const range = measured(sample, 'range', commonPrefix(first, last), ({ key }) => key >= first && key <= last);
  const common = commonPrefix(keyAt(BLUR), keyAt(1 - BLUR));
  const fitting = [common.slice(0, common.lastIndexOf('/') + 1), common]
    .map((prefix) => measured(sample, 'prefix', prefix, ({ key }) => key.startsWith(prefix)))
    .find(({ share, keyShare }) => keyShare <= 2 * range.keyShare && share >= MIN_DENSITY * keyShare);
  return fitting ?? range;
}

function measured(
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

/** @param placeOf - Gives the text by which a key is sorted. */
function tails(sample: SortedSample, placeOf: (key: string) => string): KeyPattern[] {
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
    const prefix = commonPrefix(keyAt(BLUR).key, keyAt(1 - BLUR).key).replace(/\d+$/, '');
    return measured(sample, 'tail', prefix, (each) => {
      if (!each.key.startsWith(prefix) || ('isWrite' in each && !each.isWrite)) return false;
      const place = placeOf(each.key);
      return place > (before?.place ?? '') && (after === undefined || place < after.place);
    });
  });
}

/** Sorts numbers without leading zeros by their value: 9 before 10. */
function byValue(key: string): string {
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
