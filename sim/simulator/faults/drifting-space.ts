import { z } from 'zod';
import type { RandomStream } from '../../host.ts';
import type { EventHandler } from '../kernel/kernel.ts';
import type { SimulatedNode } from '../node.ts';
import type { World } from '../world.ts';
import { defineFault } from './fault.ts';
import { AbortedProcessRestarter, planRestarts } from './shared/restarter.ts';

/** Draws overshoot full and empty by this share, so the disk is completely full, or free, about one time in seven. */
const BEYOND = 0.2;

/**
 * Other programs on the machine write and delete, so the free space rises and falls, sometimes to nothing. A process
 * that aborts is restarted when the fault ends.
 */
export const driftingSpace = defineFault({
  kind: 'drifting-space',
  summary:
    'lets another program take and release disk space repeatedly, so that free space varies, sometimes down to zero',
  counts: 'changes of the free space',
  target: 'nodes',
  duration: 'optional',
  params: { everyMs: z.number().positive().default(1_000).describe('time from one change to the next') },
  cycleFields: ['everyMs'],
  describe: ({ target }) => `drifting free space on ${target}`,
  start: ({ world, targets, params, random, endMs }) => {
    const drift = new Drift(world, targets, params.everyMs, random, endMs);
    drift.onEvent();
    planRestarts(targets, endMs);
    return {
      stop: () => {
        drift.stop();
        new AbortedProcessRestarter(world, targets).onEvent();
      },
      effects: () => drift.changes,
    };
  },
});

class Drift implements EventHandler {
  changes = 0;
  readonly #world: World;
  readonly #taken: Map<SimulatedNode, number>;
  readonly #everyMs: number;
  readonly #random: RandomStream;
  readonly #endMs: number;

  constructor(world: World, targets: readonly SimulatedNode[], everyMs: number, random: RandomStream, endMs: number) {
    this.#world = world;
    this.#taken = new Map(targets.map((node) => [node, 0]));
    this.#everyMs = everyMs;
    this.#random = random;
    this.#endMs = endMs;
  }

  onEvent(): void {
    const { kernel } = this.#world;
    if (kernel.nowMs >= this.#endMs) return;
    for (const node of this.#taken.keys()) {
      const share = Math.min(1, Math.max(0, this.#random.next() * (1 + 2 * BEYOND) - BEYOND));
      this.#take(node, share);
      this.changes++;
    }
    kernel.schedule(this.#everyMs, this, 0, undefined);
  }

  stop(): void {
    for (const node of this.#taken.keys()) this.#take(node, 0);
  }

  /** Takes this share of the free space. */
  #take(node: SimulatedNode, share: number): void {
    const { disk } = node;
    disk.foreignBytes -= this.#taken.get(node) ?? 0;
    const bytes = Math.max(0, Math.floor(share * (disk.capacityBytes - disk.usedBytes - disk.foreignBytes)));
    disk.foreignBytes += bytes;
    this.#taken.set(node, bytes);
  }
}
