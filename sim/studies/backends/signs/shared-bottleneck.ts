import type { Sign } from '../../../record/schema.ts';
import type { Visit } from '../fit/visits.ts';
import { type ByBackend, centred, correlationOf, countBelow, openAt } from './measures.ts';

const MIN_CORRELATION = 0.18;
const MIN_LIKENESS = 0.2;

/** Whether latency follows the other backends' open requests, among visits that found equally many on their own. */
export function sharedBottleneck(backends: ByBackend, hasWholeSeconds: boolean): readonly Sign[] {
  const all = backends.flat();
  const open = openAt(all);
  const rank = countBelow(all.map(({ tookMs }) => tookMs));
  const pairs = backends.flatMap((visits) => {
    const own = openAt(visits);
    return centred(
      visits,
      ({ atMs }) => own(atMs),
      ({ atMs, tookMs }) => [rank(tookMs), open(atMs)],
    );
  });
  const correlation = correlationOf(pairs);
  // Whole seconds blur the counts of open requests so that they follow latency anyway. The latencies stay exact.
  const isSure = correlation >= MIN_CORRELATION && (!hasWholeSeconds || likenessOf(all, rank) >= MIN_LIKENESS);
  return isSure ? [{ kind: 'shared-bottleneck', correlation }] : [];
}

/** The correlation of a latency with that of the next answer, where another backend gave it. */
function likenessOf(visits: readonly Visit[], rank: (ms: number) => number): number {
  const byEnd = visits.toSorted((a, b) => a.atMs + a.tookMs - (b.atMs + b.tookMs));
  return correlationOf(
    byEnd.flatMap(({ backend, tookMs }, i) => {
      const next = byEnd[i + 1];
      return next === undefined || next.backend === backend ? [] : [[rank(tookMs), rank(next.tookMs)] as const];
    }),
  );
}
