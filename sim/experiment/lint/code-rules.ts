import { describeExposure, exposureOn } from '../../algorithms/codes/exposure.ts';
import { layOut } from '../cluster/components.ts';
import { clusterCode } from '../cluster-code.ts';
import type { Rule } from './lint.ts';

export const tooFewDomains: Rule = (_scenario, variants) => {
  const messages = variants.flatMap(({ scenario: { cluster } }) => {
    const places = layOut(cluster)
      .filter(({ role, standby }) => role === 'data' && !standby)
      .map(({ id, zone, rack }) => ({ zone, rack, host: cluster.data.overrides[id]?.host ?? id }));
    const exposure = exposureOn(clusterCode(cluster), places);
    // Nobody expects a cluster of one zone to survive its loss. The report still says so.
    const isIntended = exposure?.level === 'zone' && cluster.zones.length === 1;
    return exposure === undefined || isIntended ? [] : [describeExposure(exposure)];
  });
  return [...new Set(messages)].map((message) => ({ path: 'cluster.code', message }));
};

export const balancersOfShards: Rule = (_scenario, variants) => {
  const striped = variants.map(({ scenario }) => scenario.cluster).filter((cluster) => clusterCode(cluster).striped);
  if (new Set(striped.map(({ balancer }) => JSON.stringify(balancer))).size < 2) return [];
  const message = 'balancers will hardly differ: a get reads its data shards, and a balancer picks only substitutes';
  return [{ path: 'cluster.code', message }];
};
