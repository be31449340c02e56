import type { Delivery, LinkOverlay } from '../../fabric.ts';
import type { SimulatedNode } from '../../node.ts';
import type { World } from '../../world.ts';
import type { ActiveFault } from '../fault.ts';
import { applyOverlays } from './apply-overlays.ts';

/** Starts dropping all messages between the pairs of nodes for which `separates` is true. */
export function startNetworkPartition(
  world: World,
  separates: (from: SimulatedNode, to: SimulatedNode) => boolean,
): ActiveFault {
  return applyOverlays(
    [world.fabric],
    ({ overlays }) => overlays,
    () => new Cut(separates),
  );
}

class Cut implements LinkOverlay {
  touched = 0;
  readonly separates: (from: SimulatedNode, to: SimulatedNode) => boolean;

  constructor(separates: (from: SimulatedNode, to: SimulatedNode) => boolean) {
    this.separates = separates;
  }

  apply(delivery: Delivery): void {
    if (!this.separates(delivery.from, delivery.to)) return;
    delivery.dropped = 'partition';
    this.touched++;
  }
}
