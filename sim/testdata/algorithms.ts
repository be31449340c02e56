/** Source texts of custom algorithms, for tests that write them outside the project. */

const about = "summary: 'x', source: 'a test', complexity: 'O(1)', weakness: 'all'";

/**
 * A balancer that picks the first backend. `pick` may override that, using `eligible`, `context` and the `count` of
 * picks.
 */
export function balancerSource(name: string, pick: string): string {
  return `let total = 0;
export default {
  name: '${name}', ${about},
  create: (context) => {
    let count = 0;
    return {
      update() {},
      pick(eligible, request) { count++; total++; ${pick}; return eligible[0]; },
      onDone() {},
    };
  },
};
`;
}

/** A modulo placement. `replicas` may override that, using `nodes` and `partition`. */
export function placementSource(name: string, replicas: string): string {
  return `export const own = {
  name: '${name}', ${about},
  create: (nodes) => ({
    replicas(partition, count) {
      ${replicas};
      return { nodes: Array.from({ length: count }, (_, i) => nodes[(partition + i) % nodes.length].id) };
    },
  }),
};
`;
}

/** A rebalancer that plans nothing. `plan` may override that, using `view`. */
export function rebalancerSource(name: string, plan: string): string {
  return `export const own = {
  name: '${name}', ${about},
  create: () => ({ plan(view) { ${plan}; return []; } }),
};
`;
}
