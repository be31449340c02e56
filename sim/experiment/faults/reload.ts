import { z } from 'zod';
import { type ActiveFault, defineFault } from '../../simulator/faults/fault.ts';
import type { EventHandler, EventId } from '../../simulator/kernel/kernel.ts';
import type { SimulatedNode } from '../../simulator/node.ts';
import type { World } from '../../simulator/world.ts';
import type { Cluster } from '../cluster/cluster.ts';

/** Gateways reload their configuration, which has not changed, and forget everything else. */
export function reload(cluster: () => Cluster | undefined) {
  return defineFault({
    kind: 'reload',
    summary:
      'reloads gateways without downtime, like `nginx -s reload`: new workers start with the same settings and no state, old ones finish their requests',
    counts: 'reloads',
    target: 'nodes',
    duration: 'optional',
    params: {
      everyMs: z.number().positive().optional().describe('interval between reloads; by default there is only one'),
    },
    describe: ({ target, params: { everyMs } }) =>
      `reload ${target}${everyMs === undefined ? '' : `, every ${everyMs} ms`}`,
    start: ({ world, targets, params }) => new Reloads(world, targets, cluster(), params.everyMs),
  });
}

class Reloads implements ActiveFault, EventHandler {
  readonly #world: World;
  readonly #targets: readonly SimulatedNode[];
  readonly #cluster: Cluster | undefined;
  readonly #everyMs: number | undefined;
  #next: EventId | undefined;
  #count = 0;

  constructor(
    world: World,
    targets: readonly SimulatedNode[],
    cluster: Cluster | undefined,
    everyMs: number | undefined,
  ) {
    this.#world = world;
    this.#targets = targets;
    this.#cluster = cluster;
    this.#everyMs = everyMs;
    this.onEvent();
  }

  onEvent(): void {
    for (const { id, service } of this.#targets) {
      const running = this.#cluster?.gatewayViews.get(id)?.at(-1);
      if (running === undefined || service === undefined) continue;
      running.reload();
      this.#count++;
    }
    if (this.#everyMs !== undefined) this.#next = this.#world.kernel.schedule(this.#everyMs, this, 0, undefined);
  }

  stop(): void {
    if (this.#next !== undefined) this.#world.kernel.cancel(this.#next);
  }

  effects(): number {
    return this.#count;
  }
}
