import { z } from 'zod';
import { withoutControlCharacters } from '../../base/control-characters.ts';
import { fraction, notNegative, positive, strict, wholeFromOne, wholeFromZero } from '../../input/fields.ts';
import { mixSchema } from '../models/mix.ts';
import { probabilities } from './quantiles.ts';

const quantiles = z
  .array(notNegative)
  .refine((values) => values.length <= 1 || values.length === probabilities.length, {
    message: `accepted: none, one number, or the quantiles at ${probabilities.join(', ')}`,
  })
  .refine((values) => values.every((value, i) => i === 0 || value >= (values[i - 1] ?? 0)), {
    message: 'accepted: ascending numbers',
  });

const ascending = (values: readonly number[]) => values.every((value, i) => i === 0 || value > (values[i - 1] ?? 0));

/**
 * How many requests each key got, hottest first, in a few numbers: at some ranks, the count of the key of
 * that rank and the requests of all keys up to it.
 */
const popularitySchema = strict({
  /** The kept ranks, ascending from 1 to the number of keys. */
  ranks: z.array(wholeFromOne).min(1).refine(ascending, { message: 'accepted: ascending ranks' }),
  counts: z.array(wholeFromOne).min(1),
  /** Cumulative requests up to each kept rank. The last value is the number of all requests for objects. */
  upTo: z.array(wholeFromOne).min(1).refine(ascending, { message: 'accepted: ascending sums' }),
})
  .refine(({ ranks, counts, upTo }) => ranks.length === counts.length && ranks.length === upTo.length, {
    path: ['counts'],
    message: 'accepted: as many counts and sums as ranks',
  })
  .refine(({ counts }) => counts.every((count, i) => count <= (counts[i - 1] ?? count)), {
    path: ['counts'],
    message: 'accepted: counts that never rise',
  });

/** Keys of similar popularity. */
const classSchema = strict({
  /** Fewest requests of a key in this class; the next class begins where this one ends. */
  fromCount: wholeFromOne,
  keys: wholeFromOne,
  requests: wholeFromOne,
  /** Quantiles of the reuse distance: the number of requests, for any key, between two requests for the same key. */
  gaps: quantiles,
  /** Object sizes in bytes: quantiles over the keys. */
  sizes: quantiles,
  /** Share of the keys whose first request is a put: the others were stored before. */
  bornByPut: fraction,
  /** The mix of operations, not counting the puts that create keys. */
  mix: mixSchema.optional(),
});

/** A text that reports print. */
const printed = z.string().overwrite((text) => withoutControlCharacters(text));

/**
 * A model of traffic that was fitted to a recorded trace. It takes a few kilobytes, holds statistics but no records,
 * and can be played without the trace.
 */
export const profileSchema = strict({
  kind: z.literal('evenkeel-traffic-profile'),
  version: z.literal(1),
  name: printed.min(1),
  /** Where the figures come from. */
  provenance: strict({
    source: printed,
    licence: printed,
    file: printed,
    format: printed,
    /** SHA-256 of the input file. */
    sha256: printed,
    bytes: wholeFromOne,
    lines: wholeFromOne,
    /** Day of the first request, if the trace's clock has an origin. */
    date: printed.optional(),
    /** The program that wrote the profile. */
    tool: printed,
  }),
  requests: wholeFromOne,
  /** How many of the requests are listings. Popularity and classes leave them out. */
  listings: wholeFromOne.optional(),
  keys: wholeFromOne,
  /** Number of distinct clients; 0 if the trace names none. */
  clients: wholeFromZero,
  durationMs: positive,
  rate: strict({
    binMs: positive,
    /** Requests in each bin of time. */
    requests: z.array(wholeFromZero).min(1),
    windowMs: positive,
    /**
     * Variance of the rate of a window inside its bin, over the square of its mean, beyond that of Poisson arrivals.
     */
    burstiness: notNegative,
  }),
  popularity: popularitySchema,
  /** Sizes of the hottest objects, in bytes, by rank. */
  hottestBytes: z.array(wholeFromZero),
  /** The popularity classes, from the coldest to the hottest. */
  classes: z.array(classSchema).min(1),
  /** Statistics of the trace, against which a replay of the profile can be checked. */
  check: strict({
    onceShare: fraction,
    top10Share: fraction,
    meanBytes: notNegative,
    mix: mixSchema,
    lru: z.array(strict({ objects: wholeFromOne, hitRatio: fraction })),
  }),
})
  .refine(({ keys, popularity }) => popularity.ranks.at(-1) === keys, {
    path: ['popularity', 'ranks'],
    message: 'the last is not the number of keys; accepted: ranks up to `keys`',
  })
  .refine(({ requests, listings = 0, popularity }) => popularity.upTo.at(-1) === requests - listings, {
    path: ['popularity', 'upTo'],
    message: 'the last is not the number of requests; accepted: sums up to `requests`, less `listings`',
  });

export type Profile = z.output<typeof profileSchema>;

export type PopularityCurve = Profile['popularity'];

export type ProfileClass = Profile['classes'][number];
