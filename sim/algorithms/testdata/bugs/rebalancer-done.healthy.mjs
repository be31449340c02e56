// The correct version of rebalancer-done.faulty.mjs.
import { planMoves } from 'evenkeel';

const REST_MS = 10_000;

function balance(draft, nowMs) {
  const nodes = draft.members();
  const total = nodes.reduce((sum, node) => sum + node.bytes, 0);
  const excess = (node) => node.bytes - node.share * total;
  const rests = (partition) => partition.movedMs + REST_MS > nowMs;
  for (const from of nodes.toSorted((a, b) => excess(b) - excess(a))) {
    const open = draft.openOn(from);
    for (const partition of [...open.filter((each) => !rests(each)), ...open.filter(rests)]) {
      if (partition.bytes === 0 || partition.bytes > excess(from)) continue;
      const to = nodes.find((to) => partition.bytes <= -excess(to) && draft.allows({ partition, from, to }));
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
  create: () => ({ plan: (view) => planMoves(view, (draft) => balance(draft, view.nowMs), REST_MS) }),
};
