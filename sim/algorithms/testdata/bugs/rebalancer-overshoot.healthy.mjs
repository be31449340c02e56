// The correct version of rebalancer-overshoot.faulty.mjs.
import { planMoves } from 'evenkeel';

const fill = (node, moreBytes = 0) => (node.bytes + moreBytes) / node.share;

function balance(draft) {
  for (;;) {
    const nodes = draft.members().sort((a, b) => fill(a) - fill(b));
    const from = nodes.at(-1);
    const to = nodes.find(({ accepts }) => accepts);
    if (to === undefined || fill(from) <= 1.1 * fill(to)) return;
    const helps = ({ bytes }) => bytes > 0 && fill(to, bytes) <= fill(from, -bytes);
    const partition = draft.openOn(from).find((each) => helps(each) && draft.allows({ partition: each, from, to }));
    if (partition === undefined) return;
    draft.plan({ partition, from, to }, `${from.id} is the fullest`);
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
