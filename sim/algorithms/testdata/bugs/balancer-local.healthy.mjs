// The correct version of balancer-local.faulty.mjs.

export default {
  name: 'mine',
  summary: 'A small balancer.',
  source: 'a test case',
  complexity: 'unknown',
  weakness: 'unknown',
  create({ random, seat }) {
    return {
      update() {},
      pick(eligible) {
        const local = eligible.filter(({ zone }) => zone === seat?.zone);
        const choice = local.length > 0 ? local : eligible;
        return choice[random.below(choice.length)];
      },
      onDone() {},
    };
  },
};
