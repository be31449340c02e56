import type { NodeId } from '../../host.ts';
import type { GaugeSource, NodeGauges } from '../../record/cluster/gauges.ts';
import type { World } from '../../simulator/world.ts';

/** Reads the simulator's gauges for the recorder. */
export class WorldGauges implements GaugeSource {
  readonly #world: World;
  readonly partitionBytes: (partition: number) => number;

  constructor(world: World, partitionBytes: (partition: number) => number) {
    this.partitionBytes = partitionBytes;
    this.#world = world;
  }

  read(id: NodeId): NodeGauges {
    const node = this.#world.node(id);
    const { state, cpu, disk, diskChannelBusyMs, bytesIn, bytesOut, usedBytes } = node.gauges();
    node.resetPeaks();
    return {
      state,
      cores: cpu.servers,
      cpuBusyMs: cpu.busyMs,
      diskParallelism: disk.servers,
      diskBusyMs: disk.busyMs,
      diskChannelMs: diskChannelBusyMs,
      cpuQueueMs: cpu.queueMs,
      cpuQueueMax: cpu.queueMax,
      diskQueueMs: disk.queueMs,
      diskQueueMax: disk.queueMax,
      bytesIn,
      bytesOut,
      usedBytes,
      workDone: cpu.completed,
    };
  }

  storedBytes(id: NodeId): number {
    return this.#world.node(id).disk.usedBytes;
  }
}
