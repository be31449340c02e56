import { z } from 'zod';
import { expm1, pow } from '../../base/math.ts';
import type { RandomStream } from '../../host.ts';
import { fraction, notNegative, numberField, strict } from '../../input/fields.ts';
import { mix32 } from '../hash.ts';
import { kindsFor } from './kinds.ts';
import { ZipfPopularity } from './zipf.ts';

/** Requests whose keys are drawn. A random share of them writes, and meanwhile `inserts` new keys are added. */
interface Draws {
  readonly requests: number;
  readonly writeShare: number;
  readonly inserts: number;
}

/** Draws the object that a request is for. It may be stateful, so each source needs its own instance. */
export interface Popularity {
  /**
   * A rank of popularity in [0, count), 0 the hottest. The key space maps ranks to keys.
   *
   * @param newest - The key that was added last, or `count - 1` before the first is added; only `latest` uses it.
   */
  rank(stream: RandomStream, newest: number): number;
  /** How many of the keys that existed before these requests are written, on average. */
  writtenKeys(draws: Draws): number;
  /** A short label: `Zipf 0.99`. */
  describe(): string;
}

/**
 * The key of rank r (from 1) gets requests in proportion to r^-exponent; 0 is uniform, web and cache traffic is near 1.
 */
const zipfSchema = strict({
  kind: z.literal('zipf'),
  exponent: notNegative.describe('skew: the key of rank r is read in proportion to 1 / r^exponent'),
});

const uniformSchema = strict({ kind: z.literal('uniform').describe('all keys are equally popular') });

/**
 * A few keys get most requests, evenly; the others get the rest, evenly. The defaults are those of YCSB's `hotspot`.
 */
const hotSetSchema = strict({
  kind: z.literal('hot-set'),
  keys: numberField('a number above 0, at most 1', (value) => value > 0 && value <= 1)
    .default(0.2)
    .describe('share of the keys that are hot; at least one is'),
  share: fraction.default(0.8).describe('share of the requests that are for hot keys'),
});

/**
 * The newest key is the hottest, then the one before it, and so on by Zipf, as in YCSB's `latest`: news, time lines.
 * Needs inserts in the mix.
 */
const latestSchema = strict({
  kind: z.literal('latest'),
  exponent: notNegative.default(0.99).describe('skew: the key of rank r is read in proportion to 1 / r^exponent'),
});

/** The worst case for a cache. */
const scanSchema = strict({
  kind: z.literal('scan').describe('every key in turn, as a backup reads them, so that no key is hot'),
});

/**
 * YCSB's `zipfian`: Zipf over ten thousand million items, which are hashed onto the keys. So the hottest key gets
 * 3.8 % of the requests at 0.99, whatever the number of keys; plain `zipf` gives the hottest of 1,000 keys 13 %.
 */
const scrambledZipfSchema = strict({
  kind: z.literal('scrambled-zipf'),
  exponent: notNegative.default(0.99).describe('skew: the key of rank r is read in proportion to 1 / r^exponent'),
});

/** YCSB's number of items, however many records there are (`ScrambledZipfianGenerator.ITEM_COUNT`). */
const YCSB_ITEMS = 10_000_000_000;

/** The kinds of popularity distribution. Each is built with the number of keys. */
export const popularityKinds = kindsFor<number, Popularity>()(
  {
    schema: zipfSchema,
    build({ exponent }, count) {
      const zipf = new ZipfPopularity(count, exponent);
      return {
        rank: (stream) => zipf.rank(stream),
        writtenKeys: (draws) => writtenOfSkewed(count, draws, (ranks) => zipf.shareOfHottest(ranks)),
        describe: () => zipf.describe(),
      };
    },
  },
  {
    schema: uniformSchema,
    build: (_, count) => ({
      rank: (stream) => stream.below(count),
      writtenKeys: (draws) => writtenOfEven(count, draws, 1),
      describe: () => 'uniform',
    }),
  },
  {
    schema: hotSetSchema,
    build(spec, count) {
      const hot = Math.max(1, Math.round(count * spec.keys));
      const share = hot === count ? 1 : spec.share;
      return {
        rank: (stream) => (stream.next() < share ? stream.below(hot) : hot + stream.below(count - hot)),
        writtenKeys: (draws) => writtenOfEven(hot, draws, share) + writtenOfEven(count - hot, draws, 1 - share),
        describe: () => `${Math.round(share * 100)} % for ${hot} of them`,
      };
    },
  },
  {
    schema: latestSchema,
    // Only as many of the newest keys are read as there are keys at the start.
    build({ exponent }, count) {
      const age = new ZipfPopularity(count, exponent);
      return {
        rank: (stream, newest) => newest - age.rank(stream),
        writtenKeys: (draws) => writtenOfSkewed(count, draws, (ranks) => age.shareOfHottest(ranks), draws.inserts),
        describe: () => `the latest first, ${age.describe()}`,
      };
    },
  },
  {
    schema: scanSchema,
    build(_, count) {
      let next = 0;
      return {
        rank() {
          const rank = next;
          next = (rank + 1) % count;
          return rank;
        },
        writtenKeys({ requests, writeShare }) {
          const rounds = requests / count;
          return count * (1 - pow(1 - writeShare, Math.floor(rounds)) * (1 - writeShare * (rounds % 1)));
        },
        describe: () => 'one after the other',
      };
    },
  },
  {
    schema: scrambledZipfSchema,
    build({ exponent }, count) {
      const items = new ZipfPopularity(YCSB_ITEMS, exponent);
      const shareOfHottest = (ranks: number) =>
        items.shareOfHottest(ranks) + ((1 - items.shareOfHottest(count)) * ranks) / count;
      return {
        // The first items need no hash: the key space already scatters ranks over keys.
        rank(stream) {
          const item = items.rank(stream);
          return item < count ? item : mix32(item) % count;
        },
        writtenKeys: (draws) => writtenOfSkewed(count, draws, shareOfHottest),
        describe: () => `${items.describe()}, scrambled`,
      };
    },
  },
);

/** How many of some equally popular keys are written, if each request is for one of them with this chance. */
function writtenOfEven(keys: number, { requests, writeShare }: Draws, chance: number): number {
  return keys === 0 ? 0 : -keys * expm1((-requests * writeShare * chance) / keys);
}

/** Keys are taken as equally popular if their ranks differ by less than this factor. */
const RANK_STEP = 1.02;

/** The same for keys by rank. During the draws, every key slides down by `slide` ranks. */
function writtenOfSkewed(keys: number, draws: Draws, shareOfHottest: (ranks: number) => number, slide = 0): number {
  let written = 0;
  for (let from = 0; from < keys;) {
    const to = Math.min(keys, Math.floor(from * RANK_STEP) + 1);
    const chanceOfEach = (shareOfHottest(to + slide) - shareOfHottest(from)) / (to + slide - from);
    written += writtenOfEven(to - from, draws, (to - from) * chanceOfEach);
    from = to;
  }
  return written;
}
