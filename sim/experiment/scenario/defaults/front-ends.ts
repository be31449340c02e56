import { GROUPS } from '../../../notices/resources.ts';
import type { TrafficPlan } from '../../../traffic/plan.ts';
import { busiestResourcePool, estimateUtilisation } from '../../demand/demand.ts';
import { growthNeededBy } from '../../demand/limiting-defaults.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import { countGatewayDomains } from './services.ts';

/**
 * The number of gateways and of clients that a long run needs, also while a struck zone or rack is away. Its
 * question is about the disks, so nothing that the user did not describe may limit the traffic.
 */
export function frontEndsNeededBy(scenario: TrialScenario, plan: TrafficPlan): Record<'gateways' | 'clients', number> {
  const { pools, isClosed } = estimateUtilisation(scenario, plan);
  // A closed loop slows down to what the data nodes serve, and each of its users keeps at most one gateway busy.
  const most = isClosed ? plan.size.users : Infinity;
  const served = isClosed ? 1 / Math.max(1, busiestResourcePool(pools.filter(({ role }) => role === 'data')).peak) : 1;
  const needed = (role: 'gateway' | 'client', domains: number) => {
    const { count } = scenario.cluster[GROUPS[role]];
    const share = served / (domains > 1 ? 1 - 1 / domains : 1);
    const growths = pools
      .filter((pool) => pool.role === role)
      .map(({ mean, peak }) => growthNeededBy({ mean: share * (isClosed ? peak : mean), peak: share * peak }));
    const growth = Math.max(...growths);
    return growth > 1 ? Math.max(count, domains * Math.ceil(Math.min(most, growth * count) / domains)) : count;
  };
  const domains = countGatewayDomains(scenario);
  return { gateways: needed('gateway', domains), clients: needed('client', 1) };
}
