import type { NodeId } from '../../../host.ts';
import type { MetadataState } from '../../../store/metadata/state/state.ts';
import type { ModelNode } from '../model/model-node.ts';
import type { ModelTransfer } from '../model/model-transfers.ts';
import type { LongRunSnapshot } from '../moment.ts';
import type { InitialClusterState } from '../start/start.ts';

type StagedTransfer = Required<LongRunSnapshot['transfers'][number]>;

/** Leaves out the refills of disks that lack only a few partitions, since a window can refill only a wiped disk. */
export function playableTransfers(copies: readonly ModelTransfer[], { moves }: MetadataState): ModelTransfer[] {
  return copies.filter(({ order, to }) => to.wasWiped || moves.has(order.transferId));
}

export function initialSnapshot({ owners, disks }: InitialClusterState): LongRunSnapshot {
  const down = disks.filter(({ standby }) => standby).map(({ id }) => id);
  return { owners, readers: [], down: down.sort(), slowDisks: [], transfers: [] };
}

/** Notes the cluster as it is now. Few moments get a window, so the snapshot is built only when it is asked for. */
export function captureSnapshot(
  { map, moves }: MetadataState,
  nodes: readonly ModelNode[],
  copies: readonly ModelTransfer[],
  diskRate: number | undefined,
): () => LongRunSnapshot {
  const stopped = nodes.filter(({ process }) => process !== 'serving').map(({ disk }) => disk.id);
  const slow = nodes
    .filter(({ slowdown }) => slowdown > 1)
    .map(({ disk, slowdown }) => ({ node: disk.id, factor: slowdown }));
  const transfers = copies.map(({ order: { partition, transferId }, to, sources, bytesPerS }): StagedTransfer => {
    const senders = sources.map(({ disk }) => disk.id);
    return { partition, from: moves.get(transferId)?.from, to: to.disk.id, senders, bytesPerS };
  });
  return () => {
    const owners = map.partitions.map(({ replicas }) => replicas);
    const owning = new Set(owners.flat());
    // A drained node counts as down: it is about to be switched off, and has no share of the requests.
    const drained = map.nodes.filter(
      ({ id, membership }) => ['draining', 'left'].includes(membership) && !owning.has(id),
    );
    const down = [...new Set([...stopped, ...drained.map(({ id }) => id)])].sort();
    return {
      owners,
      readers: map.partitions.flatMap(({ readers = [] }, partition) =>
        readers.filter((node) => !down.includes(node)).map((node) => ({ partition, node })),
      ),
      down,
      slowDisks: slow.filter(({ node }) => !down.includes(node)),
      transfers: diskRate === undefined ? transfers : withinRate(transfers, diskRate),
    };
  };
}

/**
 * Selects the transfers that a window can play under a backfill rate. The real store paces all transfers alike and has
 * no limit per disk, so the window gets fewer, faster transfers that keep each disk within its rate and together carry
 * no more than all did.
 */
function withinRate(running: readonly StagedTransfer[], diskRate: number): StagedTransfer[] {
  const total = running.reduce((sum, copy) => sum + copy.bytesPerS, 0);
  const bytesPerS = running.reduce((most, copy) => Math.max(most, copy.bytesPerS), 0);
  const open = new Map<NodeId, number>();
  const kept: StagedTransfer[] = [];
  for (const copy of running) {
    const disks = [copy.to, ...copy.senders];
    if (disks.some((disk) => (open.get(disk) ?? 0) >= Math.round(diskRate / bytesPerS))) continue;
    for (const disk of disks) open.set(disk, (open.get(disk) ?? 0) + 1);
    kept.push(copy);
  }
  return kept.map((copy) => ({ ...copy, bytesPerS: Math.min(bytesPerS, total / kept.length) }));
}
