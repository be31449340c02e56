// The correct version of rebalancer-flip-flop.faulty.mjs.
import { planMoves } from 'evenkeel';

const LIMIT = 0.8;

function balance(draft) {
  const nodes = draft.members();
  const takers = (partition, limit) =>
    nodes
      .filter((to) => to.accepts && !partition.owners.includes(to))
      .filter((to) => to.bytes + partition.bytes <= limit * to.capacityBytes)
      .sort((a, b) => a.bytes / a.capacityBytes - b.bytes / b.capacityBytes);
  for (const from of nodes) {
    for (const partition of draft.openOn(from)) {
      const zones = partition.owners.map(({ zone }) => zone);
      const isCrowded = zones.indexOf(from.zone) !== zones.lastIndexOf(from.zone);
      const apart = takers(partition, LIMIT).find(({ zone }) => !zones.includes(zone));
      const [anywhere] = takers(partition, LIMIT);
      if (isCrowded && apart !== undefined) draft.plan({ partition, from, to: apart }, 'two replicas share a zone');
      else if (from.bytes > LIMIT * from.capacityBytes && anywhere !== undefined)
        draft.plan({ partition, from, to: anywhere }, `${from.id} is too full`);
    }
  }
}

export default {
  name: 'mine',
  summary: 'A small rebalancer.',
  source: 'a test case',
  complexity: 'unknown',
  weakness: 'unknown',
  create: () => ({ plan: (view) => planMoves(view, balance) }),
};
