import { meanOf } from '../../base/collections.ts';
import type { NodeInfo } from '../../record/cluster/node-table.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { type ClusterNode, machineSpecOfNode } from '../cluster/components.ts';
import { defaultDataMachine } from '../cluster/machines.ts';
import { serviceTimeEstimator } from '../cluster/work.ts';
import type { ResolvedVariant } from '../scenario/loaded-scenario.ts';

const SIZES_SAMPLED = 1_000;

/**
 * Returns a function that gives a data node's speed and fair share of the requests. The share follows the user's
 * weights if there are any, and otherwise read speed. Imported and default weights are disk sizes, which say nothing
 * about speed.
 */
export function nodeSpeedEstimator({ scenario: { cluster }, unwritten }: ResolvedVariant, plan: TrafficPlan) {
  const overrides = Object.values(cluster.data.overrides);
  const isImported = overrides.some(({ name, host, disk }) => name && host && disk?.capacity);
  const hasWeights = !isImported && !unwritten?.weights && overrides.some(({ weight }) => weight !== undefined);
  const bytes = typicalBytes(plan);
  const usualMs = serviceTimeEstimator(defaultDataMachine(cluster))('read', bytes);
  return (node: ClusterNode): Pick<NodeInfo, 'loadWeight' | 'workMs' | 'cacheBytes'> => {
    if (node.role !== 'data') return {};
    const machine = machineSpecOfNode(node, cluster);
    const workMs = serviceTimeEstimator(machine);
    const loadWeight = hasWeights ? node.weight : usualMs / workMs('read', bytes);
    return { workMs, loadWeight, cacheBytes: machine.disk.cacheBytes };
  };
}

function typicalBytes({ keySpace }: TrafficPlan): number {
  const sizes: number[] = [];
  for (const { sizeBytes } of keySpace) if (sizes.push(sizeBytes) >= SIZES_SAMPLED) break;
  return meanOf(sizes) || 65_536;
}
