// Fault: It stays in its zone only if it has a choice there, so never in a cluster with one copy in each zone.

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
        const choice = local.length > 1 ? local : eligible;
        return choice[random.below(choice.length)];
      },
      onDone() {},
    };
  },
};
