import { itemAt } from '../base/collections.ts';
import { balancerConformance } from './balancers/balancer.conformance.ts';
import { placementConformance } from './placements/placement.conformance.ts';
import { createPlacement } from './placements/registry.ts';

/** Correct designs that real libraries have, and that the conformance suites must accept. */

const PROSE = { summary: 'A test case.', source: 'a test', complexity: 'unknown', weakness: 'unknown' };

balancerConformance({
  ...PROSE,
  name: 'shuns-for-a-minute',
  create({ random, nowMs }) {
    const failedMs = new Map<string, number>();
    return {
      update() {},
      pick(eligible) {
        const longestAgo = Math.min(...eligible.map(({ id }) => failedMs.get(id) ?? -Infinity));
        const fit = eligible.filter(
          ({ id }) => (failedMs.get(id) ?? -Infinity) <= Math.max(longestAgo, nowMs() - 60_000),
        );
        return itemAt(fit, random.below(fit.length));
      },
      onDone({ id }, outcome) {
        if (outcome === 'failed') failedMs.set(id, nowMs());
      },
    };
  },
});

placementConformance({
  ...PROSE,
  name: 'knows-no-zones',
  setsDomains: () => true,
  create: (nodes) =>
    createPlacement(
      'weighted-rendezvous',
      undefined,
      nodes.map((node) => ({ ...node, zone: node.id })),
    ),
});
