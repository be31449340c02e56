import { expectTypeOf, it } from 'vitest';
import type { CustomBalancer } from '../../algorithms/balancers/balancer.ts';
import type { CustomPlacement } from '../../algorithms/placements/placement.ts';
import type { CustomRebalancer } from '../../algorithms/rebalancers/rebalancer.ts';
import { defineScenario, type ScenarioDefinition } from './define-scenario.ts';

type Cluster = ScenarioDefinition['cluster'];

// These assertions are checked by `npm run typecheck`, not at run time.
it('takes custom algorithms with and without options, each in its own family', () => {
  expectTypeOf<CustomBalancer>().toExtend<Cluster['balancer']>();
  expectTypeOf<CustomPlacement>().toExtend<Cluster['placement']>();
  expectTypeOf<{ name: CustomRebalancer<{ limit: number }> }>().toExtend<Cluster['rebalancer']>();
  expectTypeOf<{ placement: CustomPlacement }>().toExtend<ScenarioDefinition['variants'][string]>();
  expectTypeOf<CustomBalancer>().not.toExtend<Cluster['placement']>();
});

it('takes hosts and groups in place of a count', () => {
  const traffic = { rate: 100 };
  defineScenario({ traffic, cluster: { data: { hosts: 8, disksPerHost: 6, disk: { capacity: '4TB' } } } });
  defineScenario({
    traffic,
    cluster: { zones: 2, data: { groups: { old: { hosts: 8, disk: 'hdd' }, new: { hosts: 4, standby: true } } } },
  });
  // @ts-expect-error: a group needs its hosts
  defineScenario({ traffic, cluster: { data: { groups: { old: { disksPerHost: 8 } } } } });
  // @ts-expect-error: no size
  defineScenario({ traffic, cluster: { data: { disksPerHost: 8 } } });
});

it('takes the name of a disk for a group of nodes, and for one node', () => {
  const traffic = { rate: 100, keys: { count: 10 } };
  const data = { count: 3, disk: 'ssd', overrides: { 'data-1': { disk: 'hdd' } } } as const;
  expectTypeOf(defineScenario({ traffic, cluster: { data, metadata: { disk: 'nvme' } } })).toBeObject();
  // @ts-expect-error: no such disk
  defineScenario({ traffic, cluster: { data: { count: 3, disk: 'tape' } } });
});
