import type { Sign } from '../../../record/schema.ts';
import type { Visit } from '../fit/visits.ts';
import {
  type ByBackend,
  centreWithinGroups,
  counterOfValuesBelow,
  openRequestCounter,
  significantCorrelation,
} from './measures.ts';

const MIN_CORRELATION = 0.18;
const MIN_SUCCESSIVE_CORRELATION = 0.2;

/**
 * Detects a bottleneck that all backends share: latency rises with the other backends' open requests, at equal load on
 * the own backend.
 */
export function sharedBottleneckSign(backends: ByBackend, hasWholeSeconds: boolean): readonly Sign[] {
  const all = backends.flat();
  const open = openRequestCounter(all);
  const rank = counterOfValuesBelow(all.map(({ tookMs }) => tookMs));
  const pairs = backends.flatMap((visits) => {
    const own = openRequestCounter(visits);
    return centreWithinGroups(
      visits,
      ({ atMs }) => own(atMs),
      ({ atMs, tookMs }) => [rank(tookMs), open(atMs)],
    );
  });
  const correlation = significantCorrelation(pairs);
  // With whole-second time stamps, open counts correlate with latency anyway, so a second test uses only the exact
  // latencies.
  const isSure =
    correlation >= MIN_CORRELATION &&
    (!hasWholeSeconds || successiveLatencyCorrelation(all, rank) >= MIN_SUCCESSIVE_CORRELATION);
  return isSure ? [{ kind: 'shared-bottleneck', correlation }] : [];
}

/** The correlation between the latencies of consecutive answers that came from different backends. */
function successiveLatencyCorrelation(visits: readonly Visit[], rank: (ms: number) => number): number {
  const byEnd = visits.toSorted((a, b) => a.atMs + a.tookMs - (b.atMs + b.tookMs));
  return significantCorrelation(
    byEnd.flatMap(({ backend, tookMs }, i) => {
      const next = byEnd[i + 1];
      return next === undefined || next.backend === backend ? [] : [[rank(tookMs), rank(next.tookMs)] as const];
    }),
  );
}
