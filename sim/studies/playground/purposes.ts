import type { Family } from '../../experiment/schema/scenario-schema.ts';

/** The groups in the algorithm menus. They follow the manual's tables of algorithms. */
export const PURPOSES: Readonly<Record<Family, Readonly<Record<string, string>>>> = {
  balancer: {
    'Short queues':
      'power-of-two power-of-d join-shortest-queue least-outstanding haproxy-leastconn weighted-least-request',
    'By latency or reported load': 'ewma peak-ewma least-time prequal c3 join-idle-queue',
    'Fixed shares by weight': 'smooth-weighted-round-robin static-stride earliest-deadline-first haproxy-roundrobin',
    'A key keeps its node':
      'ring-hash ketama rendezvous maglev envoy-ring-hash haproxy-consistent haproxy-map nginx-hash ' +
      'nginx-hash-consistent bounded-load-ring primary-first',
    'Zones and subsets': 'zone-aware deterministic-subset deterministic-aperture',
    Baselines: 'random weighted-random round-robin',
  },
  placement: {
    'Nodes of different weight': 'weighted-rendezvous ring random-slicing',
    'From a table': 'directory maglev ranges',
    'As in a real system': 'crush swift-ring cassandra hash-slots kafka ketama',
    'Nodes of equal weight': 'jump jump-back binomial power flip anchor dx memento multi-probe rendezvous modulo',
    'Fewer fatal failures': 'copysets tiered-replication',
  },
  rebalancer: {
    'Follow the placement': 'placement-target',
    'Even disks': 'greedy-exceptions threshold container-balancer watermarks optimal',
    'Even load': 'weighted-move heat-split leaseholders hot-keys goals',
    Baselines: 'none power-of-two',
  },
};

/** Sorts algorithms into the menu's groups. Algorithms that belong to no group come last. */
export function sortByPurpose(family: Family, names: readonly string[]) {
  const known = Object.entries(PURPOSES[family]).flatMap(([purpose, list]) =>
    list.split(' ').flatMap((name) => (names.includes(name) ? { name, purpose } : [])),
  );
  const others = names.filter((name) => !known.some((each) => each.name === name));
  return [...known, ...others.map((name) => ({ name, purpose: 'Others' }))];
}
