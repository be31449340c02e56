// The correct version of rebalancer-open-moves.faulty.mjs.
import { planMoves } from 'evenkeel';

function balance(draft) {
  const nodes = draft.members();
  const total = nodes.reduce((sum, node) => sum + node.bytes, 0);
  const excess = (node) => node.bytes - node.share * total;
  for (const from of nodes.toSorted((a, b) => excess(b) - excess(a))) {
    for (const partition of draft.openOn(from)) {
      if (partition.bytes === 0 || partition.bytes > excess(from)) continue;
      const emptiestFirst = nodes.toSorted((a, b) => excess(a) - excess(b));
      const fits = (to) => to.accepts && partition.bytes <= -excess(to);
      const hasRoom = (to) => to.bytes + partition.bytes <= 0.85 * to.capacityBytes;
      const others = partition.owners.filter((owner) => owner !== from);
      const isApart = (to) => to.zone === from.zone || others.every(({ zone }) => zone !== to.zone);
      const to = emptiestFirst.find((to) => fits(to) && hasRoom(to) && isApart(to) && !others.includes(to));
      if (to !== undefined) draft.plan({ partition, from, to }, `${from.id} holds more than its share`);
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
