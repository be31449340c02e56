import { MINUTE_MS, SECOND_MS } from '../base/units.ts';
import type { Kernel } from '../simulator/kernel/kernel.ts';
import type { Cluster } from './cluster/cluster.ts';
import { OscillationWatch } from './long-run/model/oscillation.ts';
import { metadataSettingsOf } from './long-run/start/settings.ts';
import type { ClusterSpec } from './schema/scenario-schema.ts';

/** A rebalancer that has not come to rest by then goes on during the run. */
const MAX_SETTLING_MS = 10 * MINUTE_MS;

/**
 * Runs a filled cluster without traffic, until its rebalancer rests and no trace of its moves is left.
 *
 * @returns Whether it came to rest.
 */
export function runUntilSettled(kernel: Kernel, cluster: Cluster, spec: ClusterSpec): boolean {
  const settings = metadataSettingsOf(spec);
  const oscillation = new OscillationWatch(settings, 0);
  const limitMs = kernel.nowMs + MAX_SETTLING_MS;
  const ownersNow = () => cluster.newestMetadata?.map.partitions.map(({ replicas }) => replicas.join()) ?? [];
  let hasMoved = false;
  while (isMoving(cluster)) {
    if (kernel.nowMs >= limitMs || oscillation.isEndless) return false;
    const before = ownersNow();
    kernel.run(kernel.nowMs + SECOND_MS);
    for (const [partition, owners] of ownersNow().entries()) {
      if (owners === before[partition]) continue;
      oscillation.onCopied(partition);
      hasMoved = true;
    }
  }
  // For a while, a partition may not return to the node that it left. That would delay the moves of the first event.
  if (hasMoved) kernel.run(Math.min(limitMs, kernel.nowMs + settings.hysteresisMs));
  return !isMoving(cluster);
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
