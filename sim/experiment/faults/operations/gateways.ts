import { z } from 'zod';
import { defineFault } from '../../../simulator/faults/fault.ts';
import type { EventId } from '../../../simulator/kernel/kernel.ts';
import type { ClusterGetter } from './operated-cluster.ts';

/** Operations on the gateways, modelled on those of proxies such as HAProxy and nginx. */

export function defineDisableBackends(cluster: ClusterGetter) {
  return defineFault({
    kind: 'disable',
    summary: "takes data nodes out of the running gateways' rotation for reads, like HAProxy's `disable server`",
    counts: 'backends disabled',
    target: 'nodes',
    duration: 'optional',
    params: {},
    describe: ({ target }) => `${target} out of rotation`,
    start({ targets }) {
      const gateways = [...(cluster()?.gatewayViews.values() ?? [])].flatMap((views) => views.slice(-1));
      const enables = gateways.flatMap((gateway) => targets.map(({ id }) => gateway.disable(id)));
      return {
        stop() {
          for (const enable of enables) enable();
        },
        effects: () => enables.length,
      };
    },
  });
}

/** Reloads gateways with unchanged settings, which resets their balancers and health state. */
export function defineReloadGateways(cluster: ClusterGetter) {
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
    cycleFields: ['everyMs'],
    describe: ({ target, params: { everyMs } }) =>
      `reload ${target}${everyMs === undefined ? '' : `, every ${everyMs} ms`}`,
    start({ world: { kernel }, targets, params: { everyMs } }) {
      let count = 0;
      let next: EventId | undefined;
      const onEvent = () => {
        for (const { id, service } of targets) {
          const running = cluster()?.gatewayViews.get(id)?.at(-1);
          if (running === undefined || service === undefined) continue;
          running.reload();
          count++;
        }
        if (everyMs !== undefined) next = kernel.schedule(everyMs, { onEvent }, 0, undefined);
      };
      onEvent();
      return {
        stop() {
          if (next !== undefined) kernel.cancel(next);
        },
        effects: () => count,
      };
    },
  });
}
