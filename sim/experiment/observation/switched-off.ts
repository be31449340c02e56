import type { RunRecord } from '../../record/schema.ts';
import type { Cluster } from '../cluster/cluster.ts';

type InactivePolicies = NonNullable<RunRecord['switchedOff']>;

/** The gateway policies that have no effect now, with the affected nodes; undefined while no gateway has a map. */
export function inactiveGatewayPolicies({ gatewayViews }: Pick<Cluster, 'gatewayViews'>): InactivePolicies | undefined {
  const found = new Map<string, InactivePolicies[number]>();
  let isKnown = false;
  for (const [node, processes] of gatewayViews) {
    const gateway = processes.at(-1);
    if (gateway === undefined || gateway.epoch < 1) continue;
    isKnown = true;
    for (const { policy, why } of gateway.switchedOff()) {
      const entry = found.get(`${policy}: ${why}`) ?? { policy, why, nodes: [] };
      found.set(`${policy}: ${why}`, entry);
      entry.nodes.push(node);
    }
  }
  return isKnown ? [...found.values()] : undefined;
}

/**
 * The policies that were off at any of a run's moments, since nodes that join or leave switch them on and off. Each has
 * the reasons of the last such moment. Undefined if there are none.
 */
export function switchedOffAtAny(moments: readonly InactivePolicies[]): RunRecord['switchedOff'] {
  const policies = new Set(moments.flat().map(({ policy }) => policy));
  const found = [...policies].flatMap((name) => {
    const own = moments.map((moment) => moment.filter(({ policy }) => policy === name));
    const last = own.findLast((entries) => entries.length > 0) ?? [];
    const isPartial = own.some((entries) => entries.length === 0 || entries.some((entry) => entry.isPartial));
    return last.map((entry) => ({ ...entry, ...(isPartial && { isPartial }) }));
  });
  return found.length === 0 ? undefined : found;
}
