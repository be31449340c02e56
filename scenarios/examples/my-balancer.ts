import type { CustomBalancer } from 'evenkeel';

export const fewestOpen: CustomBalancer = {
  name: 'fewest-open',
  summary: 'The replica with the fewest open requests; a coin decides between equals.',
  source: 'the README',
  complexity: 'O(eligible)',
  weakness: 'Blind to weight, and to what other gateways have open.',
  create: ({ random }) => ({
    update() {},
    pick: (eligible) =>
      eligible.reduce((best, each) => {
        if (each.inFlight === best.inFlight) return random.next() < 0.5 ? each : best;
        return each.inFlight < best.inFlight ? each : best;
      }),
    onDone() {},
  }),
};
