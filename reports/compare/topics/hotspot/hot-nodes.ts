import { sum } from 'simple-statistics';
import { meanOf } from '../../../../sim/base/collections.ts';
import {
  type Hotspot,
  type HotspotCause,
  type KeyAccessPattern,
  keyRangesOverlap,
  type RunRecord,
} from '../../../../sim/record/schema.ts';
import type { HotSpan } from '../../../answer/messages/hotspot.ts';
import { groupHotspots } from './groups.ts';

/** The most harmful hot node of a run, and the others that are hot for the same cause. */
export interface WorstHotNodeGroup {
  readonly names: readonly string[];
  readonly cause: HotspotCause;
  /** The nodes' mean utilisation over their episodes, and whether the most harmful node was saturated. */
  readonly busy: NonNullable<Hotspot['busy']>;
  readonly span: HotSpan;
  /**
   * `harmShare` and `harmedRequests` count attempts slower than `hotspot.slow`. They rank hotspots, and differ from the
   * clients' slow requests.
   */
  readonly harmShare: number;
  readonly harmedRequests: number;
}

export function findWorstHotNodeGroup(record: RunRecord): WorstHotNodeGroup | null {
  const [group] = groupHotspots(record);
  if (group === undefined || group.endsInWarmUp) return null;
  const { cause, episodes, names, span, busyShare, resource } = group;
  if (cause === undefined || busyShare === null) return null;
  const peersShare = meanOf(episodes.map(({ busy }) => busy?.peersShare ?? null));
  const isSaturated = episodes[0]?.busy?.isSaturated === true;
  return {
    cause,
    busy: { share: busyShare, ...(peersShare !== null && { peersShare }), isSaturated, resource },
    span,
    names,
    harmShare: Math.min(1, sum(episodes.map(({ harm }) => harm?.share ?? 0))),
    harmedRequests: sum(episodes.map(({ harm }) => harm?.requests ?? 0)),
  };
}

export function patternExplainsCause(pattern: KeyAccessPattern, cause: HotspotCause): boolean {
  return cause.kind === (pattern.kind === 'key' ? 'key' : 'range') && keyRangesOverlap(pattern, cause);
}
