/** The files that `evenkeel init` writes. `installed.suite.ts` runs them in a new project. */

export const SCENARIO = `name: my-cluster
question: Does my balancer keep reads fast while one disk is slow?
hypothesis: It sees requests pile up at the slow node and avoids it; round robin does not.
duration: 6s
warmup: 1s
cluster:
  data: { count: 6 }
  partitions: 64
traffic:
  rate: 400
  keys: { count: 200 }
faults:
  - { kind: slow-disk, target: data-2, factor: 5, at: 2s, duration: 3s }
variants:
  mine: { balancer: ./my-balancer.ts }
  round-robin: { balancer: round-robin }
  power-of-two: { balancer: power-of-two }
seeds: 12
# The gate fails a change that makes one of these figures worse.
gate:
  getP99Ms: { kind: paired, worsePercent: 5 }
  availability: { kind: budget, min: 0.99 }
`;

export const BALANCER = `import type { CustomBalancer } from 'evenkeel';

export const myBalancer: CustomBalancer = {
  name: 'my-balancer',
  summary: 'Picks the replica with the fewest open requests; a coin decides between equals.',
  source: 'evenkeel init',
  complexity: 'O(eligible)',
  weakness: 'It ignores weights, and the requests of other gateways.',
  // Draw from \`random\`, never from Math.random: the same seed must give the same run.
  create: ({ random }) => ({
    update() {},
    // \`eligible\` are the live replicas that hold the block.
    pick: (eligible) =>
      eligible.reduce((best, each) => {
        if (each.inFlight === best.inFlight) return random.next() < 0.5 ? each : best;
        return each.inFlight < best.inFlight ? each : best;
      }),
    onDone() {},
  }),
};
`;

export const BALANCER_TEST = `import { balancerConformance } from 'evenkeel/conformance';
import { myBalancer } from './my-balancer.js';

balancerConformance(myBalancer);
`;

export const CONFIG = `{
  "suite": "scenarios",
  "baselines": "reports/baseline",
  "out": "reports/out"
}
`;

export const WORKFLOW = `name: evenkeel
on:
  pull_request:
  # Pull requests can restore only caches of their base branch, so it runs too.
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: actions/cache@v6
        with:
          path: .evenkeel
          key: evenkeel-\${{ github.sha }}
          restore-keys: evenkeel-
      - run: npm ci
      - run: npx --no-install vitest run scenarios
      # Without --against, the gate compares with the baselines that \`gate accept\` wrote.
      - run: npx --no-install evenkeel gate --against "\${BASE:-HEAD}"
        env:
          BASE: \${{ github.event.pull_request.base.sha }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: evenkeel-reports
          path: reports/out
`;
