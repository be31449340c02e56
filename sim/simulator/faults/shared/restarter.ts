import type { EventHandler } from '../../kernel/kernel.ts';
import type { SimulatedNode } from '../../node.ts';
import type { World } from '../../world.ts';

/**
 * An error may still be on its way to the process when the fault ends, so the supervisor checks again at this interval.
 */
const LOOK_AGAIN_MS = 1_000;
const LOOKS = 30;

/** Notes that a fault will restart the processes that it makes abort, unless it has no end. */
export function planRestarts(nodes: readonly SimulatedNode[], endMs: number): void {
  if (endMs === Number.POSITIVE_INFINITY) return;
  const lastLookMs = endMs + (LOOKS - 1) * LOOK_AGAIN_MS;
  for (const node of nodes) node.supervisedUntilMs = Math.max(node.supervisedUntilMs, lastLookMs);
}

/** Restarts processes that aborted because of a disk fault, once the fault is over. */
export class AbortedProcessRestarter implements EventHandler {
  readonly #world: World;
  readonly #nodes: readonly SimulatedNode[];
  #looks = LOOKS;

  constructor(world: World, nodes: readonly SimulatedNode[]) {
    this.#world = world;
    this.#nodes = nodes;
  }

  /** Checks now, then periodically for half a minute. */
  onEvent(): void {
    for (const node of this.#nodes) if (node.aborted) this.#world.restart(node.id);
    this.#looks -= 1;
    if (this.#looks > 0) this.#world.kernel.schedule(LOOK_AGAIN_MS, this, 0, undefined);
  }
}
