import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { NodeId } from '../../host.ts';

/** Limits how much of the cluster metadata may take out of service without an operator. */
export interface AutoRemovalLimits {
  /** The largest fraction of the nodes that metadata may take out of service at once. */
  readonly maxFraction: number;
  /** Whether metadata may take a whole zone out of service, if that zone has several nodes. */
  readonly wholeZone: boolean;
  readonly wholeRack?: boolean;
  /** Metadata takes no node out of service while less than this fraction of the nodes is in service. */
  readonly minInShare?: number;
}

/**
 * Why metadata waits for an operator instead of replacing the nodes that are gone permanently, or has no nodes for
 * their replicas; undefined if it should replace them.
 */
export function whyNotReplaced(
  { nodes, replication }: ClusterMap,
  canBeReached: (node: NodeId) => boolean,
  guard: AutoRemovalLimits | undefined,
): string | undefined {
  const members = nodes.filter(({ membership }) => membership !== 'left');
  const gone = members.filter(({ id }) => !canBeReached(id));
  if (gone.length === 0) return undefined;
  const left = members.filter(({ id }) => canBeReached(id));
  if (guard !== undefined) {
    const most = Math.max(1, Math.floor(guard.maxFraction * members.length));
    if (gone.length > most)
      return `${gone.length} of ${members.length} data nodes are gone for good; metadata replaces ${most} by itself`;
    const dark = gone.find(({ zone }) => !left.some((node) => node.zone === zone));
    const count = members.filter(({ zone }) => zone === dark?.zone).length;
    if (dark !== undefined && count > 1 && left.length > 0 && !guard.wholeZone)
      return `all ${count} nodes of ${dark.zone} are gone for good, and metadata takes no whole zone out of use by itself`;
    if (left.length + 1 < (guard.minInShare ?? 0) * members.length)
      return `${left.length} of ${members.length} data nodes are left, fewer than metadata keeps in`;
    const alone = gone.find(({ zone, rack }) => !left.some((node) => node.zone === zone && node.rack === rack));
    if (alone !== undefined && guard.wholeRack === false)
      return `the rack of ${alone.id} is gone for good, and metadata takes no whole rack out of use by itself`;
  }
  const zones = new Set(left.map(({ zone }) => zone)).size;
  const before = new Set(members.map(({ zone }) => zone)).size;
  if (zones < Math.min(replication, before))
    return `${zones} zones are left running and in reach, too few for ${replication} replicas`;
  return undefined;
}
