import { z } from 'zod';
import type { EventHandler, EventId } from '../kernel/kernel.ts';
import type { SimulatedNode } from '../node.ts';
import type { World } from '../world.ts';
import { defineFault } from './fault.ts';

/** Processes crash repeatedly (a crash loop, a faulty orchestrator). */
export const restartStorm = defineFault({
  kind: 'restart-storm',
  summary: 'crashes and restarts each target repeatedly until the duration is over; then all run',
  counts: 'crashes',
  target: 'nodes',
  duration: 'required',
  params: {
    upMs: z.number().positive().default(1_000).describe('mean time between a restart and the next crash'),
    downMs: z.number().positive().default(200).describe('mean time between a crash and its restart'),
  },
  cycleFields: ['upMs', 'downMs'],
  describe: ({ target, params }) => `restart storm on ${target}, every ${params.upMs + params.downMs} ms`,
  start: ({ world, targets, params, random }) => {
    const loops = targets.map(
      (node) =>
        new CrashLoop(
          world,
          node,
          () => random.exponential(params.upMs),
          () => random.exponential(params.downMs),
        ),
    );
    return {
      stop: () => {
        for (const loop of loops) loop.stop();
      },
      effects: () => loops.reduce((sum, loop) => sum + loop.crashes, 0),
    };
  },
});

class CrashLoop implements EventHandler {
  crashes = 0;
  readonly #world: World;
  readonly #node: SimulatedNode;
  readonly #upMs: () => number;
  readonly #downMs: () => number;
  /** Ends the current outage; undefined between two. */
  #release: (() => void) | undefined;
  #next: EventId;

  constructor(world: World, node: SimulatedNode, upMs: () => number, downMs: () => number) {
    this.#world = world;
    this.#node = node;
    this.#upMs = upMs;
    this.#downMs = downMs;
    this.#next = world.kernel.schedule(0, this, 0, undefined);
  }

  onEvent(): void {
    const wasDown = this.#restart();
    if (!wasDown) this.#release = this.#world.holdDown(this.#node.id, { mode: 'process' });
    if (this.#release) this.crashes++;
    const delayMs = wasDown ? this.#upMs() : this.#downMs();
    this.#next = this.#world.kernel.schedule(delayMs, this, 0, undefined);
  }

  stop(): void {
    this.#world.kernel.cancel(this.#next);
    this.#restart();
  }

  /** Ends this loop's outage. Returns whether it had one. */
  #restart(): boolean {
    if (this.#release === undefined) return false;
    this.#release();
    this.#release = undefined;
    return true;
  }
}
