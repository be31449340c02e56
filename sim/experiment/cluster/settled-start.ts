import { MINUTE_MS, SECOND_MS } from '../../base/units.ts';
import type { Kernel } from '../../simulator/kernel/kernel.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import type { Cluster } from './cluster.ts';
import { metadataSettings } from './settings.ts';

/** A rebalancer that has not come to rest by then goes on during the run. */
const MAX_SETTLING_MS = 10 * MINUTE_MS;

/** Runs a filled cluster without traffic, until its rebalancer rests and no trace of its moves is left. */
export function runUntilSettled(kernel: Kernel, cluster: Cluster, spec: ClusterSpec): void {
  const limitMs = kernel.nowMs + MAX_SETTLING_MS;
  const ownersNow = () => JSON.stringify(cluster.leader?.view.map.partitions.map(({ replicas }) => replicas));
  const placed = ownersNow();
  while (kernel.nowMs < limitMs && isMoving(cluster)) kernel.run(kernel.nowMs + SECOND_MS);
  // For a while, a partition may not return to the node that it left. That would delay the moves of the first event.
  if (ownersNow() !== placed) kernel.run(Math.min(limitMs, kernel.nowMs + (metadataSettings(spec)?.hysteresisMs ?? 0)));
}

function isMoving({ leader }: Cluster): boolean {
  if (leader === undefined) return true;
  const { view } = leader;
  return (
    view.hasMovesLeft() !== false ||
    view.backlog()?.moves !== 0 ||
    view.map.partitions.some((_, partition) => view.hasFormerCopy(partition))
  );
}
