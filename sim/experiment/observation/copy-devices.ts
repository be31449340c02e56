import type { NodeId } from '../../host.ts';
import type { TransferBottleneck } from '../../record/schema.ts';
import { meanOf } from '../../simulator/queueing/sampler.ts';
import type { World } from '../../simulator/world.ts';
import { diskTransferMs } from '../cluster/work.ts';

/** A disk, CPU or network link that a data transfer passes through. */
export interface TransferPathResource {
  readonly kind: Extract<TransferBottleneck, 'disk' | 'cpu' | 'link' | 'uplink'>;
  /** Identifies the device; equal for all transfers that share it. */
  readonly key: unknown;
  /** The node whose disk or processor it is. */
  readonly node?: NodeId;
  /** The total time for which the device has been fully busy so far, with any work. */
  busyMs(): number;
  /** The minimum time for which a block of this size occupies the device. */
  leastMs(bytes: number): number;
}

export function transferPathResources(world: World, from: NodeId, to: NodeId): TransferPathResource[] {
  const links = world.fabric.links.between(world.node(from).place, world.node(to).place);
  return [
    ...devicesOf(world, from, meanOf(world.node(from).spec.disk.seekMs)),
    // The receiver is charged no access time, because writes can share a sync.
    ...devicesOf(world, to, 0),
    ...(['link', 'uplink'] as const).flatMap((kind) =>
      links[kind].map(
        (link): TransferPathResource => ({
          kind,
          key: link,
          busyMs: () => link.busyMs,
          leastMs: (bytes) => bytes * link.msPerByte,
        }),
      ),
    ),
  ];
}

/**
 * A node's disk and CPU. The disk counts twice, since either its queue depth or its bandwidth can be the bottleneck.
 */
function devicesOf(world: World, id: NodeId, accessMs: number): TransferPathResource[] {
  const { disk, cpu, spec } = world.node(id);
  const fullyBusyMs = ({ gauge }: typeof disk | typeof cpu) => {
    const { busyMs, servers } = gauge.read(world.kernel.nowMs);
    return busyMs / servers;
  };
  const channelMs = (bytes: number) => diskTransferMs(bytes, spec.disk);
  const queueMs = (bytes: number) => (accessMs + channelMs(bytes)) / spec.disk.queueDepth;
  return [
    { kind: 'disk', node: id, key: disk, busyMs: () => disk.channelBusyMs, leastMs: channelMs },
    { kind: 'disk', node: id, key: disk.gauge, busyMs: () => fullyBusyMs(disk), leastMs: queueMs },
    { kind: 'cpu', node: id, key: cpu, busyMs: () => fullyBusyMs(cpu), leastMs: () => 0 },
  ];
}
