import { mean } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { PermutedCopysets } from '../../algorithms/placements/copysets/permuted-copysets.ts';
import { SeededStream } from '../../simulator/kernel/random-stream.ts';
import { uniformHardware } from './designs.ts';
import { countLosses, estimateLoss } from './estimate.ts';
import { independentFailures, outageHazards } from './hazards.ts';
import { DAY_MS, type Hazard, type Model, YEAR_MS } from './model.ts';
import { YearSimulator } from './years.ts';

function burst(perYear: number, size: number, among: number): Hazard {
  return { name: 'burst', scope: 'cluster', unit: 'host', severities: [{ perYear, size, among }] };
}

function triplesOf(count: number): number[][] {
  const below = (length: number) => Array.from({ length }, (_, i) => i);
  return below(count).flatMap((c) => below(c).flatMap((b) => below(b).map((a) => [a, b, c])));
}

/** Expects that the interval contains the true value, and is narrow enough to be meaningful. */
function expectWithin(
  { low, high }: { readonly low: number; readonly high: number },
  value: number,
  width: number,
): void {
  expect(low).toBeLessThanOrEqual(value);
  expect(high).toBeGreaterThanOrEqual(value);
  expect(high / low - 1).toBeLessThan(width);
}

describe('the probability of a loss', () => {
  const l = 0.02;
  const m = YEAR_MS / DAY_MS;

  // The mean times to absorption of the Markov chains with failure rate l and parallel repairs at rate m.
  it.each([
    ['one copy', 1, 1 / l],
    ['a pair', 2, (3 * l + m) / (2 * l * l)],
    ['a triple', 3, (11 * l * l + 7 * l * m + 2 * m * m) / (6 * l * l * l)],
  ])('agrees with the MTTDL of %s', (_, replicas, mttdlYears) => {
    const { nodes } = uniformHardware(replicas, 1, 1);
    const model = {
      nodes,
      sets: [[...nodes.keys()]],
      repairMs: DAY_MS,
      hazards: [independentFailures('drive', 'node', l)],
    };
    expectWithin(estimateLoss(model, 2_000, 1), -Math.expm1(-1 / mttdlYears), 0.02);
  });

  it.each([
    [4, 2],
    [8, 3],
    [17, 4],
  ])('agrees with the MTTDL of one stripe of %i+%i', (dataShards, parityShards) => {
    const { nodes } = uniformHardware(dataShards + parityShards, 3, 2);
    // From i failed shards the chain first reaches i + 1 after (1 + i × m × the step before) / ((n − i) × l).
    let stepYears = 0;
    let mttdlYears = 0;
    for (let i = 0; i <= parityShards; i++) {
      stepYears = (1 + i * m * stepYears) / ((nodes.length - i) * l);
      mttdlYears += stepYears;
    }
    const hazards = [independentFailures('drive', 'node', l)];
    const estimate = estimateLoss({ nodes, sets: [[...nodes.keys()]], dataShards, repairMs: DAY_MS, hazards }, 500, 1);
    expectWithin(estimate, 1 / mttdlYears, 0.03);
    expect(estimate.lostShare).toBeCloseTo(1);
  });

  it('agrees with plain counting, in the size of a loss too, where stripes share hosts and racks', () => {
    const nodes = uniformHardware(16, 2, 2).nodes.map((node, i) => ({ ...node, host: `h${i % 12}` }));
    const sets = nodes.map((_, first) => [0, 1, 2, 4, 7, 8, 12].map((step) => (first + step) % 16));
    const hazards = [
      independentFailures('drive', 'node', 0.2),
      ...outageHazards([{ scope: 'rack', perYear: 0.3, share: 0.4 }]),
    ];
    const model = { nodes, sets, dataShards: 4, repairMs: 15 * DAY_MS, hazards };
    const { probability, lostShare, method } = estimateLoss(model, 6_000, 1);
    const years = new YearSimulator(model, new SeededStream('plain', 'plain'));
    const shares = Array.from({ length: 20_000 }, () => (years.simulateYear([]) > 0 ? [years.lostShare] : [])).flat();
    expect(method).toBe('importance sampling');
    expect(shares.length / 20_000 / probability).toBeCloseTo(1, 1);
    expect(mean(shares) / lostShare).toBeCloseTo(1, 1);
  });

  describe('in one power outage, as Cidon et al. published it,', () => {
    const perOutage = (nodes: Model['nodes'], sets: Model['sets']) => {
      const perYear = 1e-6;
      const { low, high } = estimateLoss({ nodes, sets, repairMs: 1, hazards: [burst(perYear, 50, 5_000)] }, 500, 1);
      return { low: low / perYear, high: high / perYear };
    };

    // The paper prints 0.15 % for the first case, but its formula gives 0.157 %.
    it.each([
      [0.00157, 1],
      [0.0078, 5],
    ])('is %f for copysets from %i permutations', (published, permutations) => {
      const { nodes } = uniformHardware(5_000, 10, 1);
      const sets = new PermutedCopysets(nodes, 3, permutations).sets.map(({ members }) => [...members]);
      expectWithin(perOutage(nodes, sets), published, 0.04);
    });

    it('is 22.8 % for 275,000 random sets', () => {
      const random = new SeededStream('sets', 'sets');
      const sets = Array.from({ length: 275_000 }, () => {
        const a = random.below(5_000);
        return [a, (a + 1 + random.below(2_499)) % 5_000, (a + 2_500 + random.below(2_500)) % 5_000];
      });
      expectWithin(perOutage(uniformHardware(5_000, 1, 1).nodes, sets), 0.228, 0.08);
    });
  });

  it('agrees with plain counting where disks, hosts, racks and bursts fail', () => {
    const nodes = uniformHardware(12, 2, 2).nodes.map((node, i) => ({ ...node, host: `h${i % 8}` }));
    const hazards = [
      independentFailures('drive', 'node', 0.15),
      burst(1, 3, 16),
      ...outageHazards([{ scope: 'rack', perYear: 0.2, share: 0.3 }]),
    ];
    const model = { nodes, sets: triplesOf(12).filter((_, i) => i % 9 === 0), repairMs: 20 * DAY_MS, hazards };
    const { probability, method } = estimateLoss(model, 6_000, 1);
    expect(method).toBe('importance sampling');
    expectWithin(countLosses(new YearSimulator(model, new SeededStream('plain', 'plain')), 20_000), probability, 0.1);
  });

  it('sees a cause that destroys one set beside one that destroys all', () => {
    const hazards = [burst(2e-6, 3, 20), ...outageHazards([{ scope: 'zone', perYear: 1e-6, share: 1 }])];
    const estimate = estimateLoss(
      { nodes: uniformHardware(20, 1, 1).nodes, sets: triplesOf(20), repairMs: 1, hazards },
      300,
      1,
    );
    expectWithin(estimate, 3e-6, 0.03);
    expect(estimate.cause).toBe('burst');
    expect(estimate.lostShare).toBeCloseTo(1 / 3 + 2 / 3 / 1_140, 3);
  });

  it.each([
    ['rare', 1e-4],
    ['common', 5],
  ])('has an interval that holds the exact value of a %s loss for 92 of 100 seeds or more', (_, perYear) => {
    // If each of 5 nodes fails with a chance of one half, 3 or more of them fail half of the time.
    const hazards = outageHazards([{ scope: 'zone', perYear, share: 0.5 }]);
    const model = { nodes: uniformHardware(5, 1, 1).nodes, sets: triplesOf(5), repairMs: 1, hazards };
    const exact = -Math.expm1(-perYear / 2);
    const estimates = Array.from({ length: 100 }, (_, seed) => estimateLoss(model, 200, seed));
    expect(estimates.filter(({ low, high }) => low <= exact && exact <= high).length).toBeGreaterThanOrEqual(92);
  });
});

describe('several pools, and repairs that wait', () => {
  const { nodes } = uniformHardware(4, 1, 1);

  it('counts an event that destroys two pools as one loss, of the data of both', () => {
    const hazards = outageHazards([{ scope: 'cluster', perYear: 0.001, share: 1 }]);
    const others = [{ sets: [[0, 1, 2, 3]], dataShards: 2, share: 0.6 }];
    const estimate = estimateLoss({ nodes, sets: [[0, 1]], share: 0.4, others, repairMs: DAY_MS, hazards }, 500, 1);
    expectWithin(estimate, -Math.expm1(-0.001), 0.03);
    expect(estimate.lostShare).toBeCloseTo(1, 6);
  });

  it('adds the risks of pools on other nodes, each by its own redundancy', () => {
    const hazards = [independentFailures('drive', 'node', 0.02)];
    const model = { nodes, sets: [[0, 1]], others: [{ sets: [[1, 2, 3]], dataShards: 2 }], repairMs: DAY_MS, hazards };
    // The pools have one and three fatal pairs, and each pair is lost at the rate 2λ²T.
    expectWithin(estimateLoss(model, 2_000, 1), (4 * 2 * 0.02 ** 2 * DAY_MS) / YEAR_MS, 0.02);
  });

  it('keeps a node exposed for as long as its own kind of failure waits', () => {
    const hazards = [
      independentFailures('a', 'node', 0.02),
      { ...independentFailures('b', 'host', 0.01), delayMs: 9 * DAY_MS },
    ];
    const exposed = ((0.02 + 0.01 * 10) * DAY_MS) / YEAR_MS;
    expectWithin(
      estimateLoss({ nodes, sets: [[0, 1]], repairMs: DAY_MS, hazards }, 2_000, 1),
      2 * exposed * 0.03,
      0.02,
    );
  });
});
