import { z } from 'zod';
import { defineFault } from '../../../simulator/faults/fault.ts';
import { NODE_ORDER, orderEach } from './node-orders.ts';
import type { ClusterGetter } from './operated-cluster.ts';
import { OperatorOrders } from './operator-orders.ts';

/** Operations that control scrubbing, repair and rebalancing. */

export function scrub(cluster: ClusterGetter) {
  return defineFault({
    kind: 'scrub',
    summary: 'has nodes verify every block on their disks now',
    ...NODE_ORDER,
    describe: ({ target }) => `scrub ${target}`,
    start: ({ targets }) =>
      orderEach(cluster, targets, (orders, node) => orders.give({ kind: 'admin.scrub', node, epoch: 'any' })),
  });
}

export function pauseMoves(cluster: ClusterGetter) {
  return defineFault({
    kind: 'pause-moves',
    summary: 'pauses automatic moves, repairs or both; they resume after the duration',
    counts: 'orders accepted',
    target: 'none',
    duration: 'optional',
    params: {
      what: z.enum(['rebalance', 'repair', 'all']).default('all').describe('`rebalance`, `repair` or `all`'),
    },
    describe: ({ params }) => `pause ${params.what === 'all' ? 'moves and repairs' : params.what}`,
    start: ({ params }) => {
      const orders = new OperatorOrders(cluster());
      orders.give({ kind: 'admin.pause', what: params.what, paused: true, epoch: 'any' });
      return {
        stop: () => orders.give({ kind: 'admin.pause', what: params.what, paused: false, epoch: 'any' }),
        effects: () => orders.accepted,
      };
    },
  });
}

export function acceptLoss(cluster: ClusterGetter) {
  return defineFault({
    kind: 'accept-loss',
    summary: 'lets metadata go on although data nodes have served a newer state of it, as after `roll-back-disk`',
    counts: 'orders accepted',
    target: 'none',
    duration: 'none',
    params: {},
    describe: () => 'accept the loss of newer metadata',
    start: () => {
      const orders = new OperatorOrders(cluster());
      orders.give({ kind: 'admin.accept-loss', epoch: 'any' });
      return { stop: () => {}, effects: () => orders.accepted };
    },
  });
}
