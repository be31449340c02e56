import { operations } from '../request.ts';
import { Column } from '../trace/column.ts';
import { withoutRanges } from '../trace/ranges.ts';
import { byOperation, objectRequests, tallyKeys, tallyOperations, tallyTimes } from '../trace/tally.ts';
import type { Trace } from '../trace/trace.ts';
import { TrafficError } from '../traffic-error.ts';
import { lruHitRatio } from './lru.ts';
import { fitCurve } from './popularity-curve.ts';
import { summarise } from './quantiles.ts';
import type { Profile, ProfileClass } from './schema.ts';

const putIndex = operations.indexOf('put');
const MAX_BINS = 200;
const MAX_WINDOWS = 20_000;
const HOTTEST_SIZES_KEPT = 16;
/** The cache sizes at which a profile stores the trace's LRU hit ratio, as shares of the number of keys. */
const LRU_SHARES = [0.003, 0.01, 0.03, 0.1, 0.3];

/** Origin of a profile, beyond what the trace file says. */
export interface ProfileLabel {
  readonly name: string;
  /** Who recorded the trace, and where to get it. */
  readonly source: string;
  readonly licence: string;
  /** Day of the first request, `1995-08-01`; by default the trace's own, if its clock has an origin. */
  readonly date?: string | undefined;
}

/** @throws TrafficError if the trace has only listings */
export function fitProfile(recorded: Trace, label: ProfileLabel): Profile {
  const trace = withoutRanges(recorded);
  const { counts, byRank } = tallyKeys(trace);
  const sortedCounts = byRank.map((key) => counts[key] ?? 0);
  const { path, format, sha256, bytes, lines } = trace.origin;
  const { name, source, licence, date = trace.origin.date } = label;
  const keys = byRank.length;
  if (keys === 0)
    throw new TrafficError(`${path}: found only listings; accepted for a profile: a log with requests for objects`);
  const objects = objectRequests(trace);
  const listings = trace.count - objects.key.length;
  return {
    kind: 'evenkeel-traffic-profile',
    version: 1,
    name,
    provenance: {
      source,
      licence,
      file: path.slice(path.lastIndexOf('/') + 1),
      format,
      sha256,
      bytes,
      lines,
      ...(date === undefined ? {} : { date }),
      tool: 'evenkeel trace profile, version 1',
    },
    requests: trace.count,
    ...(listings > 0 ? { listings } : {}),
    keys,
    clients: trace.clientCount,
    durationMs: trace.durationMs,
    rate: fitRate(trace),
    popularity: fitCurve(sortedCounts),
    hottestBytes: Array.from(byRank.slice(0, HOTTEST_SIZES_KEPT), (key) => trace.keySizeBytes[key] ?? 0),
    classes: fitClasses({ ...trace, ...objects }, counts),
    check: {
      onceShare: toFourDigits(sortedCounts.filter((count) => count === 1).length / keys),
      top10Share: toFourDigits(sortedCounts.slice(0, 10).reduce((sum, count) => sum + count, 0) / objects.key.length),
      meanBytes: toFourDigits(byRank.reduce((sum, key) => sum + (trace.keySizeBytes[key] ?? 0), 0) / keys),
      mix: tallyOperations(trace.op),
      lru: lruSizes(keys).map((size) => ({
        objects: size,
        hitRatio: toFourDigits(lruHitRatio(objects.key, size)),
      })),
    },
  };
}

function toFourDigits(value: number): number {
  return Number(value.toPrecision(4));
}

function lruSizes(keys: number): readonly number[] {
  const sizes = LRU_SHARES.map((share) => Math.max(10, Number((keys * share).toPrecision(1))));
  return [...new Set(sizes)];
}

function fitRate(trace: Trace): Profile['rate'] {
  const { durationMs, timeMs } = trace;
  // Windows are whole seconds, and are widened if there would be more than `MAX_WINDOWS`. A bin holds whole windows.
  const windowMs = Math.max(1000, Math.ceil(durationMs / MAX_WINDOWS / 1000) * 1000);
  const perBin = Math.max(1, Math.ceil(durationMs / MAX_BINS / windowMs));
  const requests = tallyTimes(timeMs, perBin * windowMs, durationMs);
  const windows = tallyTimes(timeMs, windowMs, durationMs);
  let excess = 0;
  let square = 0;
  windows.forEach((count, i) => {
    const bin = Math.floor(i / perBin);
    const windowsInBin = Math.min(perBin, windows.length - bin * perBin);
    const mean = (requests[bin] ?? 0) / windowsInBin;
    // The mean is estimated from the same counts, which costs one degree of freedom.
    excess += (count - mean) * (count - mean) - mean * (1 - 1 / windowsInBin);
    square += mean * mean;
  });
  const burstiness = toFourDigits(square > 0 ? Math.max(0, excess / square) : 0);
  return { binMs: perBin * windowMs, requests, windowMs, burstiness };
}

/**
 * The popularity class of a key with this many requests. Counts 1, 2 and 3 have a class each; above them each power of
 * two is a class.
 */
function classIndex(count: number): number {
  return count < 4 ? count - 1 : 32 - Math.clz32(count);
}

function firstCountOf(index: number): number {
  return index < 3 ? index + 1 : 1 << (index - 1);
}

class ClassFigures {
  readonly gaps = new Column(Int32Array);
  readonly sizes = new Column(Float64Array);
  /** Requests of each operation. */
  readonly ops = operations.map(() => 0);
  requests = 0;
  bornByPut = 0;
}

function fitClasses(trace: Pick<Trace, 'key' | 'op' | 'keySizeBytes'>, counts: Uint32Array): ProfileClass[] {
  const classes: ClassFigures[] = [];
  const last = new Int32Array(counts.length).fill(-1);
  trace.key.forEach((key, i) => {
    const index = classIndex(counts[key] ?? 1);
    while (classes.length <= index) classes.push(new ClassFigures());
    const figures = classes[index];
    if (!figures) return;
    const op = trace.op[i] ?? 0;
    const before = last[key] ?? -1;
    figures.requests++;
    if (before >= 0) figures.gaps.push(i - before);
    else figures.sizes.push(trace.keySizeBytes[key] ?? 0);
    if (before < 0 && op === putIndex) figures.bornByPut++;
    else figures.ops[op] = (figures.ops[op] ?? 0) + 1;
    last[key] = i;
  });
  return classes.flatMap((figures, index) => {
    const keys = figures.sizes.length;
    if (keys === 0) return [];
    const mix = byOperation(figures.ops);
    return {
      fromCount: firstCountOf(index),
      keys,
      requests: figures.requests,
      gaps: [...summarise(figures.gaps.take(figures.gaps.length))],
      sizes: [...summarise(figures.sizes.take(keys))],
      bornByPut: toFourDigits(figures.bornByPut / keys),
      ...(Object.keys(mix).length > 0 ? { mix } : {}),
    };
  });
}
