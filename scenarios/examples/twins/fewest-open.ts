import { type Backend, type CustomBalancer, z } from 'evenkeel';

export const fewestOpen: CustomBalancer<{ byWeight: boolean }> = {
  name: 'fewest-open',
  summary: 'The replica with the fewest open requests. Chance decides between equals.',
  source: 'the twin of fewest-open.py and .go',
  complexity: 'O(eligible)',
  weakness: 'It ignores the requests of other gateways.',
  options: z.strictObject({ byWeight: z.boolean().default(false) }),
  create({ random }, { byWeight }) {
    // A program gets this draw as its seed.
    let state = random.below(0x1_0000_0000);
    const load = ({ inFlight, weight }: Backend) => inFlight / (byWeight ? weight : 1);
    return {
      update() {},
      pick(eligible) {
        const least = Math.min(...eligible.map(load));
        const best = eligible.filter((each) => load(each) === least);
        state = (state * 1664525 + 1013904223) >>> 0;
        return best.reduce((picked, each, at) => (at === (state >>> 16) % best.length ? each : picked));
      },
      onDone() {},
    };
  },
};
