import { mixPair, toUnit } from '../hash.ts';
import { operations, type RequestDetail } from '../request.ts';
import type { Trace } from './trace.ts';

/**
 * The range of a recorded get; undefined if it read the whole object. Most logs lack the offset. Such ranges are spread
 * over the object, or they would all hit its first block.
 */
export function rangeOf(trace: Trace, row: number, sizeBytes: number): RequestDetail | undefined {
  const lengthBytes = trace.rangeBytes?.[row] ?? -1;
  if (lengthBytes <= 0 || lengthBytes >= sizeBytes) return undefined;
  const logged = trace.firstByte?.[row] ?? -1;
  if (logged >= 0 && logged + lengthBytes <= sizeBytes) return { range: { startBytes: logged, lengthBytes } };
  const place = Math.floor(toUnit(mixPair(row, 0)) * Math.floor(sizeBytes / lengthBytes));
  return { range: { startBytes: place * lengthBytes, lengthBytes } };
}

/**
 * Removes the ranges from a trace, for models that have none. Each object gets the size of its mean get or put, so that
 * the same bytes are transferred.
 */
export function withoutRanges({ rangeBytes, firstByte, ...trace }: Trace): Trace {
  if (rangeBytes === undefined) return trace;
  const transfers = new Float64Array(trace.keys.length);
  const unread = new Float64Array(trace.keys.length);
  trace.key.forEach((key, row) => {
    const op = operations[trace.op[row] ?? 0];
    if (op !== 'get' && op !== 'put') return;
    const length = rangeBytes[row] ?? -1;
    transfers[key] = (transfers[key] ?? 0) + 1;
    if (length > 0) unread[key] = (unread[key] ?? 0) + Math.max(0, (trace.keySizeBytes[key] ?? 0) - length);
  });
  const meanBytes = (bytes: number, key: number) => bytes - Math.round((unread[key] ?? 0) / (transfers[key] || 1));
  return { ...trace, keySizeBytes: trace.keySizeBytes.map(meanBytes) };
}
