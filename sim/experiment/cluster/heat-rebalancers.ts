import { HEAT_HOLD_MS, holdMs } from '../../algorithms/rebalancers/shared/layout.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';

const FOLLOW_HEAT: readonly unknown[] = ['goals', 'heat-split', 'hot-keys', 'leaseholders', 'weighted-move'];

/** Whether a shipped rebalancer moves data by the requests that it gets. */
export function followsHeat({ name, options }: ClusterSpec['rebalancer']): boolean {
  return FOLLOW_HEAT.includes(name) && options?.['by'] !== 'bytes';
}

/** How long the split of a hot range takes: one `holdMs` for each replica. It is 0 if no range is ever split. */
export function splitTimeMsOf({ keyLayout, rebalancer, replication }: ClusterSpec): number {
  if (keyLayout !== 'ordered' || rebalancer.name !== 'heat-split') return 0;
  return replication * (holdMs.safeParse(rebalancer.options['holdMs']).data ?? HEAT_HOLD_MS);
}
