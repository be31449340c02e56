import type { MetadataSettings } from '../config.ts';
import type { NodeRecord } from '../state/node-table.ts';

/**
 * Why metadata must not take a node out of use by itself; undefined if it may. When a whole zone or a large share of the cluster
 * looks unhealthy at once, the network is the likelier cause, and acting on all of it would overload the rest. Then an operator must
 * decide (as after the outage of Amazon EBS in April 2011).
 *
 * @param nodes - All members.
 * @param isOut - Which of them are out, or would be with this one.
 * @param words - The state that `isOut` tests and the action that the guard forbids: `down`, `replaced`.
 */
export function whyGuarded(
  record: NodeRecord,
  nodes: readonly NodeRecord[],
  isOut: (record: NodeRecord) => boolean,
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
