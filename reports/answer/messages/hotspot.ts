import { withoutControlCharacters } from '../../../sim/base/control-characters.ts';
import type { RunMoment } from '../../../sim/notices/comparison.ts';
import type { Resource } from '../../../sim/notices/resources.ts';
import type { HotspotCause, KeyAccessPattern, Overload } from '../../../sim/record/schema.ts';
import { formatMs, formatPercent, formatWhen, shorten } from '../format.ts';

/**
 * Formats a key from a user's log, replacing the control characters that an earlier release may have recorded. A long
 * key loses its middle, since neighbouring keys differ at their ends.
 */
export function formatKey(key: string, limit = 64): string {
  const characters = [...withoutControlCharacters(key, '\ufffd')];
  if (characters.length > limit) characters.splice(Math.floor(limit / 2), characters.length - limit + 1, '…');
  return characters.join('');
}

function formatKeyRange({ firstKey, lastKey }: Pick<KeyAccessPattern, 'firstKey' | 'lastKey'>): string {
  return `${formatKey(firstKey)} to ${formatKey(lastKey)}`;
}

export function formatKeyPrefixOrRange(pattern: KeyAccessPattern): string {
  return pattern.kind === 'range' || pattern.prefix === '' ? formatKeyRange(pattern) : formatKey(pattern.prefix);
}

export function describeAccessPattern(pattern: KeyAccessPattern): string {
  const { kind, prefix, keyShare } = pattern;
  const keys = formatKeyPrefixOrRange(pattern);
  const share = `${formatPercent(pattern.share)} of the requests`;
  if (kind === 'tail') return `Sequential writes ${prefix === '' ? 'from' : 'under'} ${keys} are ${share}`;
  if (kind === 'key') return `The key ${keys} draws ${share}`;
  const size = keyShare < 0.01 ? 'under 1 %' : formatPercent(keyShare);
  return `The ${kind} ${keys} draws ${share} with ${size} of the keys`;
}

export function describeCause({ kind, firstKey = '', lastKey = '', tenant }: HotspotCause): string {
  const whose = `the tenant ${shorten(tenant ?? '')}`;
  const what = {
    key: `the key ${formatKey(firstKey)}`,
    range: `the range ${formatKeyRange({ firstKey, lastKey })}`,
    tenant: whose,
    data: 'too much data for the disk’s speed',
    'new-data': 'new data',
    'slow-device': 'serving slowly',
    'cold-cache': 'a cold cache',
    repair: 'copies for repair or rebalancing',
    compaction: 'compaction, which frees the space of overwritten, moved or deleted data',
    requests: 'requests for many keys',
    unknown: 'work that its requests do not explain',
  }[kind];
  return tenant === undefined || kind === 'tenant' ? what : `${what} of ${whose}`;
}

/**
 * The mean utilisation from which a cluster is called overloaded. Below it, nodes saturate in turn and not all at once.
 */
export const CLUSTER_OVERLOAD_THRESHOLD = 0.9;

export function clusterOverloadLabel({ busyShare, hasColdCaches }: Overload): string {
  const state = busyShare >= CLUSTER_OVERLOAD_THRESHOLD ? 'overloaded' : 'near its limit';
  return `${state}${hasColdCaches ? ' from cold caches' : ''}`;
}

export interface HotSpan {
  readonly startMs: number;
  readonly endMs: number;
  readonly hasPause?: true;
  /** The mean length of the episodes, if the nodes of a long run's window are cool for most of it. */
  readonly burstMs?: number;
  /** Where the span's window lies in a long run. */
  readonly window?: RunMoment | undefined;
}

/** The nodes of a hotspot, and their mean utilisation while they were hot. */
export interface HotNodeLoad {
  readonly names: readonly string[];
  readonly busyShare: number;
  readonly span: HotSpan;
  /** The resource, such as disk or link, that `busyShare` refers to; undefined on idle nodes and in older records. */
  readonly resource?: Resource | undefined;
}

export function formatRunMoment({ atMs, after }: RunMoment): string {
  if (after !== undefined) return `after the ${after}`;
  return atMs === 0 ? 'at the start' : formatWhen('run', atMs);
}

export function formatHotSpan({ startMs, endMs, hasPause, window }: HotSpan): string {
  if (window !== undefined) return window.atMs === 0 ? 'from the start' : formatRunMoment(window);
  const from = formatMs(startMs);
  const to = formatMs(endMs);
  return hasPause ? `on and off between ${from} and ${to}` : `from ${from} to ${to}`;
}

export function describeUtilisation({ busyShare, span }: Omit<HotNodeLoad, 'names'>): string {
  // The run map averages over hours, and so does not show these.
  const bursts =
    span.burstMs === undefined ? '' : `in bursts of about ${formatMs(Number(span.burstMs.toPrecision(1)))} `;
  return `${formatPercent(busyShare)} busy ${bursts}${formatHotSpan(span)}`;
}
