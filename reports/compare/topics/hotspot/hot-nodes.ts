import { sum } from 'simple-statistics';
import type { Hotspot, HotspotCause, KeyPattern, RunRecord } from '../../../../sim/record/schema.ts';
import type { Span } from './hot-key.ts';

/** The most harmful hot node of a run, and the others that are hot for the same cause. */
export interface HotNodes {
  readonly names: readonly string[];
  readonly cause: HotspotCause;
  /** The utilisation of the most harmful hot node, within `span`. */
  readonly busy: NonNullable<Hotspot['busy']>;
  readonly span: Span;
  readonly harmShare: number;
  readonly harmedRequests: number;
}

export function findHotNodes({ hotspots, nodes, scenario }: RunRecord): HotNodes | null {
  const measured = hotspots.filter(
    ({ subject, endMs }) => subject === 'node' && (endMs ?? Infinity) > scenario.warmupMs,
  );
  if (measured[0] === undefined) return null;
  const { cause, busy, startMs, endMs } = measured[0];
  if (cause === undefined || busy === undefined) return null;
  const alike = measured.filter(
    (spot) =>
      spot.cause?.kind === cause.kind && spot.cause.tenant === cause.tenant && keyRangesOverlap(spot.cause, cause),
  );
  return {
    cause,
    busy,
    span: { startMs, endMs: Math.min(endMs ?? Infinity, scenario.durationMs) },
    names: [...new Set(alike.map(({ id }) => nodes.find((node) => node.id === id)?.name ?? id))],
    harmShare: Math.min(1, sum(alike.map(({ harm }) => harm?.share ?? 0))),
    harmedRequests: sum(alike.map(({ harm }) => harm?.requests ?? 0)),
  };
}

export function patternExplainsCause(pattern: KeyPattern, cause: HotspotCause): boolean {
  return cause.kind === (pattern.kind === 'key' ? 'key' : 'range') && keyRangesOverlap(pattern, cause);
}

type Keys = Pick<HotspotCause, 'firstKey' | 'lastKey'>;

function keyRangesOverlap(
  { firstKey = '', lastKey = firstKey }: Keys,
  { firstKey: from = '', lastKey: to = from }: Keys,
): boolean {
  return firstKey <= to && from <= lastKey;
}
