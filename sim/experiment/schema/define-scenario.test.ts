import { expectTypeOf, it } from 'vitest';
import type { CustomBalancer } from '../../algorithms/balancers/balancer.ts';
import type { CustomPlacement } from '../../algorithms/placements/placement.ts';
import type { CustomRebalancer } from '../../algorithms/rebalancers/rebalancer.ts';
import type { ScenarioDefinition } from './define-scenario.ts';

type Cluster = ScenarioDefinition['cluster'];

// These assertions are checked by `npm run typecheck`, not at run time.
it('takes custom algorithms with and without options, each in its own family', () => {
  expectTypeOf<CustomBalancer>().toExtend<Cluster['balancer']>();
  expectTypeOf<CustomPlacement>().toExtend<Cluster['placement']>();
  expectTypeOf<{ name: CustomRebalancer<{ limit: number }> }>().toExtend<Cluster['rebalancer']>();
  expectTypeOf<{ placement: CustomPlacement }>().toExtend<ScenarioDefinition['variants'][string]>();
  expectTypeOf<CustomBalancer>().not.toExtend<Cluster['placement']>();
});
