import { SECOND_MS } from '../../base/units.ts';
import { mix32 } from '../hash.ts';
import type { NetGrowth, Recording, RequestRates } from '../load-plan.ts';
import { operations } from '../request.ts';
import type { TraceSpec } from '../schema.ts';
import { keysWrittenIn, type WrittenKeys } from '../written-keys.ts';
import { neededUntilMs } from './measured-part.ts';
import { MAX_WARMING_REQUESTS, splitTrace } from './split-trace.ts';
import type { Trace } from './trace.ts';
import { countBefore, TracePlan } from './trace-plan.ts';

/** A bin with this many requests shows a change of the rate, and not chance. */
const REQUESTS_PER_BIN = 500;
/** A bin is well below a window's length, so that a window which begins with it meets its burst. */
const MAX_BIN_MS = 15_000;
/** A key that was not read for this long may have left the caches. */
const COLD_AFTER_MS = 60_000;

interface Pass extends Trace {
  /** For each key, the position of its first put. */
  readonly firstPuts: Float64Array;
}

/** Makes a replayed log ready to be played in parts. */
export function recordingOf({ trace, spec, replay }: TracePlan, warmsCaches: boolean): Recording {
  const { timeScale } = spec;
  const count = countBefore(trace.timeMs, replay.lengthMs);
  const pass = { ...trace, count, durationMs: replay.lengthMs, firstPuts: findFirstPuts(trace) };
  const passMs = pass.durationMs / timeScale;
  const bins = Math.ceil(passMs / Math.min(MAX_BIN_MS, Math.max(SECOND_MS, (passMs * REQUESTS_PER_BIN) / pass.count)));
  const cut = (fromMs: number, lengthMs: number, maxRequests?: number) => {
    const part = partOf(pass, fromMs * timeScale, lengthMs * timeScale, maxRequests);
    return new TracePlan(part, { ...spec, loops: 1 }, lengthMs, replay.fromMs + fromMs * timeScale);
  };
  const cutWithEarlierRequests = (playedFromMs: number, playedMs: number) => {
    const fromMs = playedFromMs * timeScale;
    const lengthMs = playedMs * timeScale;
    const firstMs = Math.max(0, fromMs - Math.max(lengthMs, (MAX_WARMING_REQUESTS * pass.durationMs) / count));
    const stretch = partOf(pass, firstMs, Math.min(pass.durationMs, neededUntilMs(fromMs, lengthMs)) - firstMs);
    const asked = { ...spec, from: replay.fromMs + fromMs, loops: Infinity };
    return splitTrace(stretch, replay.fromMs + firstMs, asked, playedMs) ?? cut(playedFromMs, playedMs);
  };
  return {
    passMs,
    binMs: passMs / bins,
    bins: ratesByBin(pass, bins, spec),
    growth: growthOf(pass),
    part: warmsCaches ? cutWithEarlierRequests : cut,
    sample: (fromMs, lengthMs, requests) => cut(fromMs, lengthMs, requests / spec.sample),
    knownWritesMs: passMs,
    writtenKeys(fromMs, requests) {
      // A sampled log skips requests at random, so it writes its keys like a fraction of a pass.
      const logged = requests / spec.sample;
      const length = Math.min(count, Math.ceil(logged));
      return keysWrittenIn(requests / length, writesOf(pass, countBefore(trace.timeMs, fromMs * timeScale), length));
    },
  };
}

/** How often some consecutive requests of a repeating trace write their keys. */
function writesOf({ count, op, key, keys }: Trace, first: number, length: number): WrittenKeys[] {
  const timesByKey = new Uint32Array(keys.length);
  const written: number[] = [];
  const keysByTimes = new Map<number, number>();
  for (let i = first; i < first + length; i++) {
    if (operations[op[i % count] ?? 0] !== 'put') continue;
    const index = key[i % count] ?? 0;
    if (timesByKey[index] === 0) written.push(index);
    timesByKey[index] = (timesByKey[index] ?? 0) + 1;
  }
  for (const index of written) {
    const times = timesByKey[index] ?? 0;
    keysByTimes.set(times, 1 + (keysByTimes.get(times) ?? 0));
  }
  return Array.from(keysByTimes, ([times, keys]) => ({ keys, times }));
}

function findFirstPuts({ storedBefore, count, op, key }: Trace): Float64Array {
  const positions = new Float64Array(storedBefore.length).fill(Infinity);
  for (let i = count - 1; i >= 0; i--) if (operations[op[i] ?? 0] === 'put') positions[key[i] ?? 0] = i;
  return positions;
}

function ratesByBin(trace: Trace, length: number, { timeScale, sample }: TraceSpec): RequestRates[] {
  const binMs = trace.durationMs / length;
  const perS = (sample * timeScale * SECOND_MS) / binMs;
  const counts = new Uint32Array(trace.keys.length);
  const readMs = new Float64Array(trace.keys.length).fill(-Infinity);
  return Array.from({ length }, (_, bin) => {
    const first = countBefore(trace.timeMs, bin * binMs);
    const end = countBefore(trace.timeMs, (bin + 1) * binMs);
    let hottest = 0;
    let bytes = 0;
    const mix = { gets: 0, puts: 0, coldGets: 0 };
    for (let i = first; i < end; i++) {
      const key = trace.key[i] ?? 0;
      const count = (counts[key] ?? 0) + 1;
      const rangeBytes = trace.rangeBytes?.[i] ?? -1;
      counts[key] = count;
      hottest = Math.max(hottest, count);
      bytes += rangeBytes >= 0 ? rangeBytes : objectBytesAt(trace, i);
      const op = operations[trace.op[i] ?? 0];
      if (op === 'put') mix.puts++;
      if (op !== 'get') continue;
      mix.gets++;
      if (bin * binMs - (readMs[key] ?? 0) > COLD_AFTER_MS * timeScale) mix.coldGets++;
      readMs[key] = bin * binMs;
    }
    for (const key of trace.key.subarray(first, end)) counts[key] = 0;
    const mixPerS = Object.values(mix).map((count) => count * perS);
    return { perS: (end - first) * perS, hotKeyPerS: hottest * perS, bytesPerS: bytes * perS, mixPerS };
  });
}

/** The first put of a key may have made a new object, or replaced one from before the log began. */
function growthOf(trace: Pass): NetGrowth {
  const storedBytes = trace.keySizeBytes.slice();
  for (let i = 0; i < trace.count; i++) {
    const op = operations[trace.op[i] ?? 0];
    if (op === 'put' || op === 'delete') storedBytes[trace.key[i] ?? 0] = op === 'put' ? objectBytesAt(trace, i) : 0;
  }
  let deletedBytes = 0;
  let newBytes = 0;
  for (const [key, bytes] of storedBytes.entries()) {
    if (trace.storedBefore[key]) deletedBytes += bytes === 0 ? (trace.keySizeBytes[key] ?? 0) : 0;
    else if (trace.firstPuts[key] !== Infinity) newBytes += bytes;
  }
  return { least: -deletedBytes / trace.count, most: (newBytes - deletedBytes) / trace.count };
}

function objectBytesAt({ op, key, sizeBytes, keySizeBytes }: Trace, i: number): number {
  const putBytes = operations[op[i] ?? 0] === 'put' ? (sizeBytes[i] ?? -1) : -1;
  return putBytes >= 0 ? putBytes : (keySizeBytes[key[i] ?? 0] ?? 0);
}

/** A part of a repeating trace as a trace of its own, with only the keys that it uses. */
function partOf(trace: Pass, fromMs: number, durationMs: number, maxRequests = Infinity): Trace {
  const { count, timeMs, tookMs, rangeBytes, firstByte } = trace;
  const positionAt = (ms: number) =>
    count * Math.floor(ms / trace.durationMs) + countBefore(timeMs, ms % trace.durationMs);
  const first = positionAt(fromMs);
  const all = positionAt(fromMs + durationMs) - first;
  const length = Math.floor(Math.min(all, maxRequests));
  const startOf = (stretch: number) => first + Math.floor((stretch * all) / length);
  // One request from anywhere in each stretch: every nth could miss all puts of a log with a regular rhythm.
  const positions = Array.from({ length }, (_, i) => startOf(i) + (mix32(i) % (startOf(i + 1) - startOf(i))));
  const pick = (column: ArrayLike<number>) => positions.map((position) => column[position % count] ?? 0);
  const timeOf = (at: number) => (timeMs[at % count] ?? 0) + trace.durationMs * Math.floor(at / count) - fromMs;
  const op = Uint8Array.from(pick(trace.op));
  const used = new Map<number, { readonly index: number; readonly exists: boolean; readonly isPut: boolean }>();
  const key = Uint32Array.from(pick(trace.key), (old, i) => {
    const exists = trace.storedBefore[old] === 1 || (trace.firstPuts[old] ?? Infinity) < first;
    const entry = used.getOrInsertComputed(old, () => ({
      index: used.size,
      exists,
      isPut: operations[op[i] ?? 0] === 'put',
    }));
    return entry.index;
  });
  return {
    ...trace,
    count: length,
    durationMs,
    timeMs: Float64Array.from(positions, timeOf),
    key,
    op,
    sizeBytes: Float64Array.from(pick(trace.sizeBytes)),
    client: Int32Array.from(pick(trace.client)),
    ...(tookMs && { tookMs: Float32Array.from(pick(tookMs)) }),
    ...(rangeBytes && { rangeBytes: Float64Array.from(pick(rangeBytes)) }),
    ...(firstByte && { firstByte: Float64Array.from(pick(firstByte)) }),
    keys: Array.from(used.keys(), (old) => trace.keys.at(old) ?? ''),
    keySizeBytes: Float64Array.from(used.keys(), (old) => trace.keySizeBytes[old] ?? 0),
    storedBefore: Uint8Array.from(used.values(), ({ exists, isPut }) => Number(exists && !isPut)),
    overwritten: [...used].flatMap(([old, { exists, isPut }]) =>
      exists && isPut ? { key: trace.keys.at(old) ?? '', sizeBytes: trace.keySizeBytes[old] ?? 0 } : [],
    ),
  };
}
