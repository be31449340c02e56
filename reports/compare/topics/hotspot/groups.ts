import { sum } from 'simple-statistics';
import { meanOf } from '../../../../sim/base/collections.ts';
import {
  type HarmSpan,
  type Hotspot,
  type HotspotCause,
  isSameCause,
  type RunRecord,
} from '../../../../sim/record/schema.ts';
import { shorten } from '../../../answer/format.ts';
import { describeCause, formatKey, type HotNodeLoad, type HotSpan } from '../../../answer/messages/hotspot.ts';
import { resourceNoun } from '../../../answer/messages/resources.ts';

/** The hotspots of one cause in a run. The answer's lines and the page's table both quote these values. */
export interface HotspotGroup {
  /** The common cause of the hotspots; undefined in older records. */
  readonly cause: HotspotCause | undefined;
  /** The episodes in which nodes were hot, the worst first. Empty if only a key or a partition was hot. */
  readonly episodes: readonly Hotspot[];
  /** The hot nodes, by the user's names. */
  readonly names: readonly string[];
  /** The span that covers all episodes of the hot nodes or, without any, those of the hot key or partition. */
  readonly span: HotSpan;
  /** The hot nodes' mean utilisation over their episodes. */
  readonly busyShare: number | null;
  /** The busiest resource in the worst episode. */
  readonly resource: HotNodeLoad['resource'];
  readonly ended: string;
  readonly endsInWarmUp: boolean;
}

/**
 * Groups a run's hotspots by cause, so that a key, its partition and its nodes are one. Causes with a hot node come
 * first, the worst first. Episodes that ended during warm-up count only for a cause that has no other.
 */
export function groupHotspots({ hotspots, nodes, scenario, longRun }: RunRecord): HotspotGroup[] {
  const isMeasured = ({ endMs }: Hotspot) => (endMs ?? Infinity) > scenario.warmupMs;
  const isNode = ({ subject }: Hotspot) => subject === 'node';
  const hotKeys = new Set(hotspots.flatMap(({ subject, id }) => (subject === 'key' ? id : [])));
  const ordered = hotspots.toSorted(
    (a, b) => Number(isMeasured(b)) - Number(isMeasured(a)) || Number(isNode(b)) - Number(isNode(a)),
  );
  const groups: { cause: HotspotCause | undefined; endsInWarmUp: boolean; spots: Hotspot[] }[] = [];
  for (const spot of ordered) {
    const cause = causeOf(spot, hotKeys);
    const group = groups.find((each) => isSameCause(each.cause, cause));
    if (group === undefined) groups.push({ cause, endsInWarmUp: !isMeasured(spot), spots: [spot] });
    else if (isMeasured(spot) || group.endsInWarmUp) group.spots.push(spot);
  }
  return groups.map(({ cause, endsInWarmUp, spots }) => {
    const episodes = spots.filter(isNode);
    const timed = episodes.length > 0 ? episodes : spots;
    const span = spanOfEpisodes(timed, scenario.durationMs);
    return {
      cause,
      episodes,
      names: [...new Set(episodes.map(({ id }) => nodes.find((node) => node.id === id)?.name ?? id))],
      span: longRun ? { ...span, ...burstsIn(episodes, scenario.durationMs) } : span,
      busyShare: meanOf(episodes.map(({ busy }) => busy?.share ?? null)),
      resource: episodes[0]?.busy?.resource,
      ended: timed.find(({ endMs }) => (endMs ?? Infinity) >= span.endMs)?.ended ?? '',
      endsInWarmUp,
    };
  });
}

function burstsIn(episodes: readonly Hotspot[], windowMs: number): Pick<HotSpan, 'burstMs'> {
  const hotMs = sum(episodes.map(({ startMs, endMs }) => Math.min(windowMs, endMs ?? windowMs) - startMs));
  const nodes = new Set(episodes.map(({ id }) => id)).size;
  return hotMs > 0 && 2 * hotMs < nodes * windowMs ? { burstMs: hotMs / episodes.length } : {};
}

/** The load of a group's hot nodes. Null if no node was hot, or if the record is too old to have their utilisation. */
export function hotNodeLoadOf({ names, busyShare, span, resource }: HotspotGroup): HotNodeLoad | null {
  return busyShare === null ? null : { names, busyShare, span, resource };
}

/** Whether a hotspot's cause is a key, range or tenant seen in sampled requests, rather than a state of the device. */
export function isCausedByRequests({ kind }: HotspotCause): boolean {
  return ['key', 'range', 'tenant'].includes(kind);
}

/** A period in which a node was hot. Without an `id`, all data nodes were. */
export type HotNodePeriod = Pick<Hotspot, 'startMs' | 'endMs'> & { readonly id?: string };

/** A hotspot or harm is reported as "on and off" if it pauses for more than this share of its span. */
export const INTERMITTENT_PAUSE_SHARE = 0.25;

export function spanOfEpisodes(episodes: readonly HotNodePeriod[], durationMs: number): HotSpan {
  const ordered = episodes.toSorted((a, b) => a.startMs - b.startMs);
  const startMs = ordered[0]?.startMs ?? 0;
  let endMs = startMs;
  let pausedMs = 0;
  for (const episode of ordered) {
    pausedMs += Math.max(0, episode.startMs - endMs);
    endMs = Math.min(durationMs, Math.max(endMs, episode.endMs ?? durationMs));
  }
  return { startMs, endMs, ...(pausedMs > INTERMITTENT_PAUSE_SHARE * (endMs - startMs) && { hasPause: true }) };
}

/** Whether a node was hot for at least half of a span of harm. Only then is the harm put down to the heat. */
export function isMostlyHotDuring(
  episodes: readonly HotNodePeriod[],
  node: string | null,
  { fromMs, toMs }: HarmSpan,
): boolean {
  const own = episodes.filter(({ id }) => id === undefined || id === node);
  const hotMs = sum(
    own.map(({ startMs, endMs }) => Math.max(0, Math.min(toMs, endMs ?? toMs) - Math.max(fromMs, startMs))),
  );
  return 2 * hotMs >= Math.max(1, toMs - fromMs);
}

/** A hotspot's cause. An unexplained partition, or an older record's hotspot, is blamed on its busiest key, if hot. */
function causeOf({ subject, id, cause, keys }: Hotspot, hotKeys: ReadonlySet<string>): HotspotCause | undefined {
  const firstKey = subject === 'key' ? id : keys[0]?.key;
  const isUnexplained = cause === undefined || (subject === 'partition' && cause.kind === 'requests');
  return isUnexplained && firstKey !== undefined && hotKeys.has(firstKey) ? { kind: 'key', firstKey } : cause;
}

const CAUSE_LABELS = {
  data: 'too much data',
  'new-data': 'new data',
  'cold-cache': 'cold cache',
  repair: 'copying',
  compaction: 'compaction',
  requests: 'requests',
  unknown: 'unknown work',
};
const MAX_LABELLED_NAME = 24;

type LabelledHotspot = Pick<Hotspot, 'cause'> & { readonly busy?: Pick<HotNodeLoad, 'resource'> | undefined };

/** Names a hotspot's cause in at most three words, for a label. Older records have no cause. */
export function labelHotspot({ cause, busy }: LabelledHotspot): string {
  if (cause === undefined) return 'hot';
  const { kind, firstKey = '', tenant = '' } = cause;
  if (kind === 'key') return `key ${formatKey(firstKey, MAX_LABELLED_NAME)}`;
  if (kind === 'range') return `keys from ${formatKey(firstKey, MAX_LABELLED_NAME)}`;
  if (kind === 'tenant') return `tenant ${shorten(tenant, MAX_LABELLED_NAME)}`;
  if (kind !== 'slow-device') return CAUSE_LABELS[kind];
  // The resource is unknown in an older record, and for the backend of a proxy.
  return busy?.resource ? `slow ${resourceNoun(busy.resource, 1)}` : describeCause(cause);
}
