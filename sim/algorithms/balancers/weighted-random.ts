import { z } from 'zod';
import type { Backend, BalancerDefinition } from './balancer.ts';
import { AliasTable } from './shared/alias-table.ts';
import { drawByWeight, firstOf } from './shared/eligible.ts';

export const weightedRandom: BalancerDefinition<unknown> = {
  name: 'weighted-random',
  summary: 'Draws in proportion to weight: by an alias table, in constant time, where every backend is eligible.',
  source:
    'A. J. Walker (1977); M. D. Vose (1991). As `random` does by weight, but in O(1) whatever the number of backends.',
  complexity: 'Pick O(1), O(eligible) where only some are eligible; update O(backends); memory O(backends).',
  weakness: 'As with any random choice, queues become uneven: it ignores load, latency and failures.',
  options: z.strictObject({}),
  create({ random }) {
    let table: readonly Backend[] = [];
    let aliases = new AliasTable([]);
    return {
      update(backends) {
        table = backends;
        aliases = new AliasTable(backends.map(({ weight }) => weight));
      },
      pick(eligible) {
        const first = firstOf(eligible);
        if (eligible.length === 1) return first;
        return eligible.length === table.length
          ? (table[aliases.draw(random)] ?? first)
          : drawByWeight(eligible, random);
      },
      onDone() {},
    };
  },
};
