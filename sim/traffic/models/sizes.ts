import { z } from 'zod';
import { cos, exp, ln } from '../../base/math.ts';
import { formatBytes, formatExactBytes, percent } from '../../base/units.ts';
import { fraction, notNegative, numberField, positive, strict } from '../../input/fields.ts';
import { byteSize } from '../../input/units.ts';
import { mix32, mixPair, toUnit } from '../hash.ts';
import { kindsFor } from './kinds.ts';

export interface SizeModel {
  /**
   * Size in whole bytes, a pure function of its arguments: the object's 32-bit hash (uniform over all
   * objects) and its rank of popularity from 0.
   */
  sizeBytes(hash: number, rank: number): number;
  /** A short label: `64 KB`. */
  describe(): string;
}

/** Every object has the same size. */
const fixedSchema = strict({ kind: z.literal('fixed'), bytes: byteSize.describe('size of every object') });

const minWithinMax = { path: ['minBytes'], message: 'is above maxBytes; accepted: at most maxBytes' };

/**
 * Sizes whose logarithm is normal, as those of files and web objects are (Downey, "The structural cause of file size
 * distributions", 2001).
 */
const lognormalSchema = strict({
  kind: z.literal('lognormal'),
  medianBytes: byteSize.describe('median size'),
  sigma: notNegative.describe(
    'standard deviation of the natural logarithm: 0 is fixed, 1 spans about ×7 either way in 95 %',
  ),
  minBytes: byteSize.optional().describe('smallest size'),
  maxBytes: byteSize.optional().describe('larger sizes are cut to it'),
}).refine((spec) => (spec.minBytes ?? 0) <= (spec.maxBytes ?? Infinity), minWithinMax);

/**
 * A heavy tail: few objects hold most bytes (Crovella & Bestavros, "Self-similarity in World Wide Web traffic", 1997,
 * found a shape of 1.1).
 */
const paretoSchema = strict({
  kind: z.literal('pareto'),
  minBytes: byteSize.describe('smallest size'),
  shape: positive.describe('tail exponent: at twice the size there are 2^shape times fewer objects'),
  maxBytes: byteSize.describe('larger sizes are cut to it'),
}).refine((spec) => spec.minBytes <= spec.maxBytes, minWithinMax);

/** Two classes of objects: thumbnails and videos, records and backups. */
const bimodalSchema = strict({
  kind: z.literal('bimodal'),
  smallBytes: byteSize.describe('median size of the small objects'),
  largeBytes: byteSize.describe('median size of the large objects'),
  largeShare: fraction.describe('share of the objects that are large'),
  sigma: notNegative.default(0).describe('spread of each class around its median, as in `lognormal`'),
});

function lognormal(spec: z.output<typeof lognormalSchema>): SizeModel {
  const { medianBytes, sigma, minBytes = 1, maxBytes = Number.MAX_SAFE_INTEGER } = spec;
  return {
    sizeBytes(hash) {
      // Box–Muller; the second draw is a hash of the first.
      const radius = Math.sqrt(-2 * ln(toUnit(hash)));
      const normal = radius * cos(2 * Math.PI * toUnit(mix32(hash ^ 0x5bd1e995)));
      return Math.round(Math.min(maxBytes, Math.max(minBytes, medianBytes * exp(sigma * normal))));
    },
    describe: () => `median ${formatSize(medianBytes)}, sigma ${sigma}`,
  };
}

function pareto({ minBytes, maxBytes, shape }: z.output<typeof paretoSchema>): SizeModel {
  return {
    sizeBytes: (hash) => Math.round(Math.min(maxBytes, minBytes * exp(-ln(toUnit(hash)) / shape))),
    describe: () => `from ${formatSize(minBytes)}, Pareto ${shape}`,
  };
}

function bimodal({ smallBytes, largeBytes, largeShare, sigma }: z.output<typeof bimodalSchema>): SizeModel {
  const small = lognormal({ kind: 'lognormal', medianBytes: smallBytes, sigma });
  const large = lognormal({ kind: 'lognormal', medianBytes: largeBytes, sigma });
  return {
    sizeBytes: (hash, rank) => (toUnit(mix32(hash ^ 0x2545f491)) < largeShare ? large : small).sizeBytes(hash, rank),
    describe: () => `${formatSize(smallBytes)}, or ${formatSize(largeBytes)} of ${percent(largeShare, { digits: 3 })}`,
  };
}

const variable = [
  { schema: lognormalSchema, build: lognormal },
  { schema: paretoSchema, build: pareto },
  { schema: bimodalSchema, build: bimodal },
] as const;

const variableKinds = kindsFor<number, SizeModel>()(...variable);

/** Number of classes of equally many keys into which popularity is divided. */
const CLASSES = 16;
const MAX_CORRELATION = (CLASSES - 1) / CLASSES;

/** Hot objects are smaller, or larger, than average; the distribution over all objects stays the same. */
const correlatedSchema = strict({
  kind: z.literal('correlated'),
  correlation: numberField(
    `a number from -${MAX_CORRELATION} to ${MAX_CORRELATION}`,
    (value) => Math.abs(value) <= MAX_CORRELATION,
  ).describe("Spearman's rank correlation of size and popularity: below 0 hot objects are small, as on the web"),
  sizes: variableKinds.schema.describe('the distribution of sizes'),
});

/**
 * For a key of the k-th class of popularity, 16 sizes are drawn and the k-th smallest is taken: over all classes the
 * distribution stays the same, and the correlation is 15/16. A weaker correlation applies this to only a part of the
 * keys.
 */
function correlated({ correlation, sizes: spec }: z.output<typeof correlatedSchema>, count: number): SizeModel {
  const sizes = variableKinds.build(spec, count);
  return {
    sizeBytes(hash, rank) {
      const isTied = toUnit(mixPair(hash, CLASSES)) < Math.abs(correlation) / MAX_CORRELATION;
      // Keys that are added during the run have no rank.
      if (!isTied || rank >= count) return sizes.sizeBytes(hash, rank);
      const drawn = Float64Array.from({ length: CLASSES }, (_, i) => sizes.sizeBytes(mixPair(hash, i), rank)).sort();
      const coldness = Math.floor((rank * CLASSES) / count);
      return drawn[correlation < 0 ? coldness : CLASSES - 1 - coldness] ?? 0;
    },
    describe: () => `${sizes.describe()}, correlated ${correlation} with popularity`,
  };
}

/** The kinds of size distribution. Each is built with the number of keys. */
export const sizeKinds = kindsFor<number, SizeModel>()(
  {
    schema: fixedSchema,
    build: ({ bytes: size }) => ({
      sizeBytes: () => Math.round(size),
      describe: () => `${formatSize(size)} each`,
    }),
  },
  ...variable,
  { schema: correlatedSchema, build: correlated },
);

/** A size that is round in decimal units was written in those. */
function formatSize(bytes: number): string {
  return formatBytes(bytes, /[kMGTP]B$/.test(formatExactBytes(bytes)) ? 1000 : 1024);
}
