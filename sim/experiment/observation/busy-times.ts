import type { Device } from '../../check/excuses.ts';
import type { NodeId } from '../../host.ts';
import type { TimeInterval } from '../../record/moves/spans.ts';
import type { NodeReading } from '../../simulator/node.ts';
import type { World } from '../../simulator/world.ts';

/** How long the nodes' disks and CPUs had work, from a few samples of their gauges. */
export class DeviceBusyTimes {
  readonly #world: World;
  readonly #samples: { readonly atMs: number; readonly readings: ReadonlyMap<NodeId, NodeReading> }[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  sample(): void {
    const readings = new Map(this.#world.nodes().map((node) => [node.id, node.gauges()]));
    this.#samples.push({ atMs: this.#world.kernel.nowMs, readings });
  }

  /** The time with work between the two samples that enclose the period. */
  atMostIn(node: NodeId, device: Device, { startMs, endMs }: TimeInterval): number {
    const before = this.#samples.findLast(({ atMs }) => atMs <= startMs)?.readings.get(node);
    const after = this.#samples.find(({ atMs }) => atMs >= endMs)?.readings.get(node);
    return (after?.[device].activeMs ?? Number.POSITIVE_INFINITY) - (before?.[device].activeMs ?? 0);
  }
}
