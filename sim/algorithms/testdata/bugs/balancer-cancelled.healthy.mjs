// The correct version of balancer-cancelled.faulty.mjs.

export default {
  name: 'mine',
  summary: 'A small balancer.',
  source: 'a test case',
  complexity: 'unknown',
  weakness: 'unknown',
  create({ random }) {
    const open = new Map();
    const countOf = ({ id }) => open.get(id) ?? 0;
    return {
      update() {},
      pick(eligible) {
        if (eligible.length === 0) throw new RangeError('nobody is eligible');
        const fewest = Math.min(...eligible.map(countOf));
        const best = eligible.filter((each) => countOf(each) === fewest);
        const picked = best[random.below(best.length)];
        open.set(picked.id, fewest + 1);
        return picked;
      },
      onDone(backend, outcome) {
        open.set(backend.id, countOf(backend) - 1);
      },
    };
  },
};
