import { seconds } from '../../base/units.ts';
import { TrafficError } from '../traffic-error.ts';
import { TraceBuilder } from './builder.ts';
import { freeMemory, memoryLimit } from './memory-limit.ts';
import { type ScannedTrace, type ScanOptions, scanTrace } from './scan-trace.ts';
import type { Trace } from './trace.ts';

/** How a trace file is read, and which part of it is kept, in ms from its first request. */
export interface TraceReadOptions extends ScanOptions {
  /** Time 0 of the trace; earlier requests are dropped. Default 0. */
  readonly fromMs?: number | undefined;
  /** Requests from this time on are dropped; none by default. */
  readonly untilMs?: number | undefined;
  /** Returns the free memory in bytes; by default that of the system. */
  readonly freeBytes?: (() => number) | undefined;
}

/**
 * Reads a recorded trace, plain or gzip, into columns. The file is streamed; memory holds only the kept requests, at
 * about 30 bytes each, and each of their keys once.
 *
 * @throws TrafficError naming the file, and of a malformed line its number, the field, what was found and what is
 * accepted; or if there is no memory for all of it
 */
export async function readTrace(path: string, options: TraceReadOptions = {}): Promise<Trace> {
  const { fromMs = 0, untilMs = Number.POSITIVE_INFINITY } = options;
  let builder = new TraceBuilder(fromMs, untilMs);
  let scanned = await scanInto(builder, path, options);
  if (builder.missesRequests) {
    // In a file that is out of order, the time of the first request is certain only at the end.
    builder = new TraceBuilder(fromMs, untilMs, builder.startMs);
    scanned = await scanInto(builder, path, options);
  }
  if (builder.missesSizes) await scanTrace(path, options, (record) => builder.addSize(record));
  const trace = builder.build(scanned, options.unknownSizeBytes);
  if (trace.count > 0) return trace;
  const part = `from ${seconds(fromMs)} to ${untilMs === Number.POSITIVE_INFINITY ? 'its end' : seconds(untilMs)}`;
  throw new TrafficError(
    `trace ${path} holds no request ${part}; accepted: a part with requests of its ${seconds(builder.wholeMs)}`,
  );
}

function scanInto(builder: TraceBuilder, path: string, options: TraceReadOptions): Promise<ScannedTrace> {
  const { fromMs = 0, untilMs, freeBytes = freeMemory, onProgress } = options;
  const checkMemory = memoryLimit(path, freeBytes);
  const isWhole = fromMs === 0 && untilMs === undefined;
  const progress = (share: number) => {
    checkMemory(builder.requests, builder.keys, isWhole ? share : 1);
    onProgress?.(share);
  };
  return scanTrace(path, { ...options, onProgress: progress }, (record, format) => builder.add(record, format));
}
