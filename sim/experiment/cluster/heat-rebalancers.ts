import type { ClusterSpec } from '../schema/scenario-schema.ts';

const FOLLOW_HEAT: readonly unknown[] = ['goals', 'heat-split', 'hot-keys', 'leaseholders', 'weighted-move'];

/** Whether a shipped rebalancer moves data by the requests that it gets. */
export function followsHeat({ name, options }: ClusterSpec['rebalancer']): boolean {
  return FOLLOW_HEAT.includes(name) && options?.['by'] !== 'bytes';
}
