import { z } from 'zod';
import { defineFault } from '../../../simulator/faults/fault.ts';
import { NODE_COMMAND_DEFAULTS, sendCommandPerNode } from './node-orders.ts';
import type { ClusterGetter } from './operated-cluster.ts';
import { AdminCommandSender } from './operator-orders.ts';

/** Operations that control scrubbing, repair and rebalancing. */

export function defineScrub(cluster: ClusterGetter) {
  return defineFault({
    kind: 'scrub',
    summary: 'has nodes verify every block on their disks now',
    ...NODE_COMMAND_DEFAULTS,
    describe: ({ target }) => `scrub ${target}`,
    start: ({ targets }) =>
      sendCommandPerNode(cluster, targets, (orders, node) => orders.give({ kind: 'admin.scrub', node, epoch: 'any' })),
  });
}

export function definePauseMoves(cluster: ClusterGetter) {
  return defineFault({
    kind: 'pause-moves',
    summary: 'pauses automatic moves, repairs or both; they resume after the duration',
    counts: 'orders accepted',
    target: 'none',
    duration: 'optional',
    params: {
      what: z.enum(['rebalance', 'repair', 'all']).default('all').describe('`rebalance`, `repair` or `all`'),
    },
    detail: ({ what }) => (what === 'all' ? '' : `${what} only`),
    describe: ({ params }) => `pause ${params.what === 'all' ? 'moves and repairs' : params.what}`,
    start: ({ params }) => {
      const orders = new AdminCommandSender(cluster());
      orders.give({ kind: 'admin.pause', what: params.what, paused: true, epoch: 'any' });
      return {
        stop: () => orders.give({ kind: 'admin.pause', what: params.what, paused: false, epoch: 'any' }),
        effects: () => orders.accepted,
      };
    },
  });
}

export function defineAcceptMetadataRollback(cluster: ClusterGetter) {
  return defineFault({
    kind: 'accept-loss',
    summary: 'tells metadata to continue from an older state than the data nodes have seen, as after `roll-back-disk`',
    counts: 'orders accepted',
    target: 'none',
    duration: 'none',
    params: {},
    describe: () => 'accept the loss of newer metadata',
    start: () => {
      const orders = new AdminCommandSender(cluster());
      orders.give({ kind: 'admin.accept-loss', epoch: 'any' });
      return { stop: () => {}, effects: () => orders.accepted };
    },
  });
}
