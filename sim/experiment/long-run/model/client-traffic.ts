import { LRUCache } from 'lru-cache';
import { itemAt, sumOf } from '../../../base/collections.ts';
import { SECOND_MS } from '../../../base/units.ts';
import type { TrafficCourse, TrafficSlice } from '../../../traffic/course/traffic-course.ts';
import type { NetGrowth } from '../../../traffic/load-plan.ts';
import { TrafficPlan } from '../../../traffic/plan.ts';
import { hasReadCache } from '../../cluster/machines.ts';
import { blockBytesOf } from '../../cluster/settings.ts';
import { estimateUtilisation } from '../../demand/demand.ts';
import { trafficOfWindow } from '../../demand/window-length.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import {
  type ClientLoad,
  isCutShort,
  loadByPartition,
  noLoad,
  type RequestWithBlocks,
  type Sampling,
  sampleRequests,
} from './client-load.ts';

const MIN_SAMPLED_REQUESTS = 30_000;
const SAMPLED_PER_PARTITION = 5;
/** Enough for each hour of a day's log. */
const MAX_KEPT_PATTERNS = 32;
/** Inserts and deletes that cancel out may leave this much, in bytes per second. */
const ROUNDING = 1e-3;

export interface WrittenObjects {
  count: number;
  blocks: number;
  bytes: number;
}

/** How a load spreads over the partitions, at one request a second. */
export interface KeyPattern {
  readonly name: string;
  readonly byPartition: ReadonlyMap<number, ClientLoad>;
  readonly writtenBytes: number;
  /** Sums over the different objects that are written. Their ratios give the mean size of an object and a block. */
  readonly writtenObjects: WrittenObjects;
  /** The sampled requests. They take much memory and are seldom needed, so they are drawn again. */
  requests(): readonly RequestWithBlocks[];
}

/** A period in which flows take the clients' load as constant. */
export interface TrafficStep {
  readonly untilMs: number;
  /** The mean rate and the keys of each load; no pattern while it sends nothing. */
  readonly loads: readonly { readonly perS: number; readonly pattern: KeyPattern | undefined }[];
  readonly perS: number;
  /** The users who wait for their answers, and their share of the requests. */
  readonly closed: { readonly users: number; readonly share: number };
  /** The slice whose rate is nearest to the mean. */
  readonly typical: TrafficSlice;
  /** Of the clients' reads on a node with a cache. Transfers always read from the disk. */
  readonly cacheHitRatio: number;
  readonly growthPerS: Required<NetGrowth>;
  /** The users' bytes that clients write, overwrites included. */
  readonly writtenBytesPerS: number;
}

/** Turns the traffic of a long run into the load on each partition, step by step. */
export class ClientTraffic {
  readonly course: TrafficCourse;
  readonly sampling: Sampling;
  readonly #scenario: TrialScenario;
  readonly #hitRatios = new Map<string, number>();
  readonly #patterns = new LRUCache<string, KeyPattern>({ max: MAX_KEPT_PATTERNS });
  /** Nodes that are away together ask the same, and a log's answer takes a pass over its requests. */
  readonly #writtenKeys = new Map<string, number>();

  constructor(course: TrafficCourse, scenario: TrialScenario, seed: number) {
    const { cluster } = scenario;
    this.course = course;
    this.sampling = { seed, partitions: cluster.partitions, blockBytes: blockBytesOf(cluster) };
    this.#scenario = scenario;
  }

  stepFrom(fromMs: number, untilMs = this.course.stepEndMs(fromMs)): TrafficStep {
    const { course } = this;
    const part = course.partFor(fromMs, untilMs);
    const slices = [...course.slices(part.fromMs, part.fromMs + part.lengthMs)];
    const rates = course.loads.map(
      (_, load) => (SECOND_MS * sumOf(slices, ({ requests }) => itemAt(requests, load))) / part.lengthMs,
    );
    const perS = rates.reduce((sum, rate) => sum + rate, 0);
    const gap = ({ intensity }: TrafficSlice) => (intensity.perS === 0 ? Infinity : Math.abs(intensity.perS - perS));
    const typical = slices.reduce((nearest, slice) => (gap(slice) < gap(nearest) ? slice : nearest));
    const loads = rates.map((rate, load) => ({
      perS: rate,
      pattern: rate > 0 ? this.#patternOf(load, part.fromMs, part.lengthMs) : undefined,
    }));
    const closed = course.loads
      .map(({ users }, load) => ({ users, perS: itemAt(rates, load) }))
      .filter((load) => load.users * load.perS > 0);
    return {
      untilMs,
      loads,
      perS,
      closed: { users: sumOf(closed, ({ users }) => users), share: sumOf(closed, (load) => load.perS / perS) },
      typical,
      cacheHitRatio: perS > 0 ? this.#hitRatioOf(loads, typical) : 0,
      growthPerS: course.growthBy(rates),
      writtenBytesPerS: sumOf(loads, (load) => load.perS * (load.pattern?.writtenBytes ?? 0)),
    };
  }

  writtenKeys(...period: Parameters<TrafficCourse['writtenKeys']>): number {
    const keys = this.#writtenKeys.get(period.join()) ?? this.course.writtenKeys(...period);
    this.#writtenKeys.set(period.join(), keys);
    return keys;
  }

  #hitRatioOf(loads: TrafficStep['loads'], { atMs }: TrafficSlice): number {
    const scenario = this.#scenario;
    if (!hasReadCache(scenario.cluster)) return 0;
    const key = loads.map(({ pattern }) => pattern?.name).join();
    const ratio =
      this.#hitRatios.get(key) ??
      estimateUtilisation(scenario, trafficOfWindow(scenario, this.course, atMs)).cacheHitRatio;
    this.#hitRatios.set(key, ratio);
    return ratio;
  }

  #patternOf(position: number, fromMs: number, lengthMs: number): KeyPattern {
    const load = itemAt(this.course.loads, position);
    const name = `${position} ${load.course.keyPatternIn(fromMs, lengthMs)}`;
    const known = this.#patterns.get(name);
    if (known !== undefined) return known;
    const size = Math.max(MIN_SAMPLED_REQUESTS, SAMPLED_PER_PARTITION * this.sampling.partitions);
    const plain = load.course.sample(fromMs, lengthMs, size);
    const plan = new TrafficPlan([load.plan({ plan: plain })]);
    const requests = () => sampleRequests(plan, this.sampling).flat();
    const sample = requests();
    // A hotter key and salted lists come on top of the load's rate.
    const sampledShare = isCutShort(sample) ? sample.length / plan.expectedRequests : 1;
    const sampledRequests = sampledShare * plain.expectedRequests;
    const byPartition = loadByPartition(sample, 1 / sampledRequests);
    const pattern = {
      name,
      byPartition,
      writtenBytes: sumOf([...byPartition.values()], (each) => each.writtenBytes),
      writtenObjects: writtenObjectsOf(sample, 1 / sampledRequests, this.sampling.blockBytes),
      requests,
    };
    this.#patterns.set(name, pattern);
    return pattern;
  }
}

function writtenObjectsOf(sample: readonly RequestWithBlocks[], perS: number, blockBytes: number): WrittenObjects {
  const puts = sample.filter(({ op }) => op === 'put');
  const sizes = [...new Map(puts.map(({ key, sizeBytes }) => [key, sizeBytes])).values()];
  return {
    count: perS * sizes.length,
    blocks: perS * sumOf(sizes, (bytes) => Math.ceil(bytes / blockBytes)),
    bytes: perS * sumOf(sizes, (bytes) => bytes),
  };
}

/** The change of the data that happens whether or not puts are overwrites, in users' bytes per second. */
export function certainGrowthPerS({ growthPerS: { least, most } }: TrafficStep): number {
  if (least > ROUNDING) return least;
  return most < -ROUNDING ? most : 0;
}

/** The load of all clients on one partition; undefined if it gets no request. */
export function loadOnPartition({ loads }: TrafficStep, partition: number): ClientLoad | undefined {
  let total: ClientLoad | undefined;
  for (const { perS, pattern } of loads) {
    const load = pattern?.byPartition.get(partition);
    if (load === undefined) continue;
    total ??= noLoad();
    total.reads += perS * load.reads;
    total.readBytes += perS * load.readBytes;
    total.writes += perS * load.writes;
    total.writtenBytes += perS * load.writtenBytes;
    total.topKeyReads = Math.max(total.topKeyReads, perS * load.topKeyReads);
  }
  return total;
}
