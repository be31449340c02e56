import type { BusyResources } from '../../../reports/compare/answer.ts';
import type { Notice } from '../../notices/notice.ts';
import type { ResourcePool } from '../../notices/resources.ts';
import type { TrialSetupSummary } from '../../record/schema.ts';
import { disksOn, type HostCount } from '../host-count.ts';
import { type Capacity, type LevelResult, monthsUntilFull, type Sought, type TrafficGrowth } from './estimate.ts';

export interface CapacityRow extends Capacity {
  /** The request rate in the busiest second of the carried load. All other rates are means over the run. */
  readonly peakRate: number | null;
}

/** The result of `evenkeel capacity`. */
export interface CapacityResult {
  readonly scenario: string;
  readonly sought: Sought;
  /** The quantity that the search holds fixed: the variant's node count in a rate search, the rate in a node search. */
  readonly fixedQuantity: (variant: string) => number;
  /** Set if the cluster is written as hosts. All sizes then count hosts, and not data nodes. */
  readonly hostsOf?: ((variant: string) => HostCount) | undefined;
  /** The fault condition of the runs, in words, such as `without faults`. */
  readonly condition: string;
  /** Each variant's capacity, best variant first. */
  readonly capacities: readonly CapacityRow[];
  /** The share by which each run exceeds its rate, because it is too short to show a slowly growing queue. */
  readonly loadMargin: number;
  /** The lowest rate, or the largest node count, in the search range. */
  readonly easiest: number;
  /** The rate or node count at which `saturated` is 100 % busy if evenly loaded, at the mean and at the peak load. */
  readonly saturation: { readonly mean: number; readonly peak: number };
  readonly saturated: ResourcePool;
  /** The busiest resources under the best variant, measured at its capacity or else at the easiest level. */
  readonly busiest?: BusyResources | undefined;
  /** The most by which read caches multiply the best variant's capacity. Absent if that variant has no read cache. */
  readonly cacheGain?: number;
  /** All probe runs on the first seed, for the chart. */
  readonly curves: readonly (LevelResult & { readonly variant: string })[];
  readonly growth: TrafficGrowth | undefined;
  /** The variant in use today. */
  readonly current: string;
  /** Each variant's setup, before the search changes its rate or its size. */
  readonly setups: readonly TrialSetupSummary[];
  readonly notices: readonly Notice[];
  /** Notes for the report on how the cluster was imported and resized, and how the traffic was scaled. */
  readonly method: readonly string[];
}

/** Whether no variant keeps the objectives: at any level searched or, with `--growth`, at today's rate. */
export function missesCapacityGoal({ capacities: [leader], growth }: Pick<CapacityResult, 'capacities' | 'growth'>) {
  return leader?.held == null || (growth !== undefined && leader.held < growth.fromRate);
}

/** The figures that `capacity --json` prints. `low` and `high` are the 95 % interval of `meanLimit`. */
export function capacityFigures(result: CapacityResult) {
  const { sought, fixedQuantity, hostsOf, capacities, saturation, growth, busiest } = result;
  const sizeOf = (variant: string, size: number | null): { nodes: number | null; hosts?: number | null } =>
    hostsOf ? { nodes: size && disksOn(size, hostsOf(variant)), hosts: size } : { nodes: size };
  const capacity = capacities.map(({ variant, held, estimate, ...more }) => ({
    variant,
    rate: sought === 'rate' ? held : fixedQuantity(variant),
    ...sizeOf(variant, sought === 'nodes' ? held : fixedQuantity(variant)),
    meanLimit: estimate?.value ?? null,
    low: estimate?.low ?? null,
    high: estimate?.high ?? null,
    ...(growth ? { fullInMonths: monthsUntilFull(held ?? 0, growth) } : {}),
    ...more,
  }));
  return { capacity, saturation, busiest: busiest ?? null };
}
