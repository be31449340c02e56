/**
 * The hot paths that are timed. Each group loads separately, so that a revision that lacks one can still run the
 * others. This file is copied into the other revision, and may import nothing that older ones lack.
 */

/** A piece of work that takes from some microseconds to a quarter of a second. */
export interface BenchmarkTask {
  readonly name: string;
  /** The work that one run of the task does, such as "10,000 events". */
  readonly unit: string;
  readonly run: () => unknown;
}

export interface TaskGroup {
  readonly name: string;
  readonly load: () => Promise<readonly BenchmarkTask[]>;
}

/** A large cluster: 100 data nodes, of which 3 hold the requested block. */
const NODES = 100;
const REPLICAS = 3;
const ZONES = 5;

export const GROUPS: readonly TaskGroup[] = [
  {
    name: 'kernel',
    load: async () => {
      const { holding } = await import('../../simulator/kernel/kernel.bench.ts');
      return [{ name: 'kernel', unit: '10,000 events, 10,000 pending', run: holding(10_000, 10_000) }];
    },
  },
  {
    name: 'balancers',
    load: async () => {
      const { picking, picksPerSample } = await import('../../algorithms/balancers/balancer.bench.ts');
      const { balancers } = await import('../../algorithms/balancers/registry.ts');
      const unit = `${picksPerSample} picks`;
      return [...balancers.keys()].map((name) => ({
        name: `balancer ${name}`,
        unit,
        run: picking(name, {}, NODES, REPLICAS),
      }));
    },
  },
  {
    name: 'placements',
    load: async () => {
      const { benchCluster, benchPlacement, lookingUp, lookupsPerSample } = await import(
        '../../algorithms/placements/placement.bench.ts'
      );
      const { placements } = await import('../../algorithms/placements/registry.ts');
      const members = benchCluster(NODES, ZONES);
      const unit = `${lookupsPerSample} look-ups`;
      return [...placements.keys()].map((name) => ({
        name: `placement ${name}`,
        unit,
        run: lookingUp(benchPlacement(name, members), REPLICAS),
      }));
    },
  },
  {
    name: 'full stack',
    load: async () => {
      const { FullStack, SMALL } = await import('../../experiment/full-stack.bench.ts');
      const stack = await FullStack.prepare(SMALL, 1_500);
      return [
        { name: 'full stack', unit: 'a trial of 1,500 requests, recorder and checks on', run: () => stack.observed() },
      ];
    },
  },
];
