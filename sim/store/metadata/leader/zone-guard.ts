import type { MetadataSettings } from '../config.ts';
import type { RegisteredNode } from '../state/node-table.ts';

/**
 * Why metadata must not take a node out of use by itself; undefined if it may. When a whole zone or a large share of
 * the cluster looks unhealthy at once, the network is the likelier cause, and acting on all of it would overload the
 * rest. Then an operator must decide (as after the outage of Amazon EBS in April 2011).
 *
 * @param nodes - All members.
 * @param isOut - Which of them are out, or would be with this one.
 * @param words - The state that `isOut` tests and the action that the guard forbids: `down`, `replaced`.
 */
export function whyGuarded(
  record: RegisteredNode,
  nodes: readonly RegisteredNode[],
  isOut: (record: RegisteredNode) => boolean,
  words: { readonly state: string; readonly forbidden: string },
  limits: MetadataSettings['zoneGuard'],
): string | undefined {
  const most = Math.max(1, Math.floor(limits.maxFraction * nodes.length));
  const out = nodes.filter(isOut).length;
  if (out > most) {
    return `${out} of ${nodes.length} nodes are ${words.state}, at most ${most} may be ${words.forbidden} at once`;
  }
  const { zone } = record.description;
  const zoneNodes = nodes.filter((other) => other.description.zone === zone);
  const isZoneOut = zoneNodes.length > 1 && zoneNodes.every(isOut);
  const otherZones = nodes.some((other) => other.description.zone !== zone);
  if (!isZoneOut || !otherZones || limits.wholeZone) return undefined;
  return `all ${zoneNodes.length} nodes of zone ${zone} are ${words.state}`;
}

/** The limits that Ceph's monitors set on marking disks out. @param replaced - Of `nodes`, those that are out. */
export function whyLeftIn(
  { description: { zone, rack } }: RegisteredNode,
  nodes: readonly RegisteredNode[],
  replaced: number,
  { wholeRack, minInShare }: MetadataSettings['zoneGuard'],
): string | undefined {
  if (nodes.length - replaced < minInShare * nodes.length)
    return `only ${nodes.length - replaced} of ${nodes.length} nodes are still in`;
  if (wholeRack) return undefined;
  const neighbours = nodes.filter(({ description }) => description.zone === zone && description.rack === rack);
  return neighbours.every(({ liveness }) => liveness === 'down') ? 'its whole rack is down' : undefined;
}

/** For how long a node must be down before it is replaced. */
export function waitFor(record: RegisteredNode, nodes: readonly RegisteredNode[], settings: MetadataSettings): number {
  const { replaceAfterMs } = settings;
  const { wholeHostAfterMs = 0 } = settings.zoneGuard;
  if (wholeHostAfterMs <= replaceAfterMs) return replaceAfterMs;
  const neighbours = nodes.filter(({ description }) => description.host === record.description.host);
  return neighbours.some(({ liveness }) => liveness === 'up') ? replaceAfterMs : wholeHostAfterMs;
}
