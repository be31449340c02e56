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

/** Whether latency follows the other backends' open requests, among visits that found equally many on their own. */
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
  // Whole seconds blur the counts of open requests so that they follow latency anyway. The latencies stay exact.
  const isSure =
    correlation >= MIN_CORRELATION &&
    (!hasWholeSeconds || successiveLatencyCorrelation(all, rank) >= MIN_SUCCESSIVE_CORRELATION);
  return isSure ? [{ kind: 'shared-bottleneck', correlation }] : [];
}

/** The correlation of a latency with that of the next answer, where another backend gave it. */
function successiveLatencyCorrelation(visits: readonly Visit[], rank: (ms: number) => number): number {
  const byEnd = visits.toSorted((a, b) => a.atMs + a.tookMs - (b.atMs + b.tookMs));
  return significantCorrelation(
    byEnd.flatMap(({ backend, tookMs }, i) => {
      const next = byEnd[i + 1];
      return next === undefined || next.backend === backend ? [] : [[rank(tookMs), rank(next.tookMs)] as const];
    }),
  );
}
