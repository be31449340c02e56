import { sum } from 'simple-statistics';
import { itemAt } from '../../base/collections.ts';
import { MINUTE_MS, SECOND_MS } from '../../base/units.ts';
import type { NetGrowth } from '../load-plan.ts';
import { type PlannedLoad, TrafficPlan } from '../plan.ts';
import { type LoadCourse, type LoadPart, ROUNDING_MS } from './load-course.ts';

/** A scenario of up to this duration describes a sample of the traffic, which holds for any time of a long run. */
export const MAX_SAMPLE_MS = MINUTE_MS;

/** Requests per second: of each load, of the hottest key that a phase or a log has, and the bytes of all. */
export interface Intensity {
  readonly byLoad: readonly number[];
  readonly perS: number;
  readonly hotKeyPerS: number;
  readonly bytesPerS: number;
  /** As in `RequestRates`, over all logs. */
  readonly mixPerS: readonly number[];
}

/** A period in which the traffic has about one rate. */
export interface TrafficSlice {
  /** When it begins on the traffic's clock, which is that of the run unless the traffic is a sample. */
  readonly atMs: number;
  readonly intensity: Intensity;
  /** Each load's requests, in this slice and in the repetitions that it stands for. */
  readonly requests: readonly number[];
}

export interface CoursedLoad {
  readonly name: string;
  readonly course: LoadCourse;
  /** The share of its planned requests that the load sends; below 1 if its users wait for answers. */
  readonly sentShare: number;
  /** The users of a closed loop; 0 for an open one. */
  readonly users: number;
  plan(part: LoadPart): PlannedLoad;
}

/** The traffic of a long run, over unlimited time. Immutable. */
export class TrafficCourse {
  readonly loads: readonly CoursedLoad[];
  /** When the last load ends, or the scenario does. */
  readonly endMs: number;
  /** The length of the traffic if it is only a sample; otherwise undefined. */
  readonly sampleMs: number | undefined;
  /** Once all changes that do not repeat are over, any period this long holds all that the traffic does. */
  readonly cycleMs: number;
  #peak: TrafficSlice | undefined;

  constructor(loads: readonly CoursedLoad[], endMs: number, isSample: boolean) {
    this.loads = loads;
    this.endMs = endMs;
    this.sampleMs = isSample ? endMs : undefined;
    this.cycleMs = this.sampleMs ?? (Math.max(...loads.map(({ course }) => course.cycleMs)) || MAX_SAMPLE_MS);
  }

  /** Whether every moment has the same traffic. */
  get isSteady(): boolean {
    return this.sliceEndMs(0) === Infinity;
  }

  /** The same traffic, with the rate that one of its closed loops achieves. */
  withSentShare(load: number, sentShare: number): TrafficCourse {
    const loads = this.loads.with(load, { ...itemAt(this.loads, load), sentShare });
    return new TrafficCourse(loads, this.endMs, this.sampleMs !== undefined);
  }

  /** The same traffic with its changes over time, which a sample hides if its windows play it whole. */
  inParts(): TrafficCourse {
    const loads = this.loads.map((load) => ({ ...load, course: load.course.inParts ?? load.course }));
    return new TrafficCourse(loads, this.endMs, this.sampleMs !== undefined);
  }

  intensityAt(atMs: number): Intensity {
    const all = { byLoad: [] as number[], perS: 0, hotKeyPerS: 0, bytesPerS: 0, mixPerS: [] as number[] };
    for (const { course, sentShare } of this.loads) {
      const { perS, hotKeyPerS, bytesPerS, mixPerS = [] } = course.ratesAt(atMs);
      all.byLoad.push(sentShare * perS);
      all.perS += sentShare * perS;
      all.hotKeyPerS = Math.max(all.hotKeyPerS, sentShare * hotKeyPerS);
      all.bytesPerS += sentShare * bytesPerS;
      for (const [i, rate] of mixPerS.entries()) all.mixPerS[i] = (all.mixPerS[i] ?? 0) + rate;
    }
    return all;
  }

  sliceEndMs(atMs: number): number {
    return Math.min(...this.loads.map(({ course }) => course.sliceEndMs(atMs)));
  }

  /** The time until which flows may take the load's mean. */
  stepEndMs(atMs: number): number {
    return this.sampleMs === undefined ? Math.min(...this.loads.map(({ course }) => course.stepEndMs(atMs))) : Infinity;
  }

  /** The part of the traffic that stands for a period in which it only repeats. */
  partFor(fromMs: number, toMs: number): { readonly fromMs: number; readonly lengthMs: number } {
    if (this.sampleMs !== undefined) return { fromMs: 0, lengthMs: this.sampleMs };
    const isOneSlice = toMs < Infinity && this.sliceEndMs(fromMs) >= toMs;
    const quickMs = this.stepEndMs(fromMs) >= toMs && Math.max(...this.loads.map(({ course }) => course.quickCycleMs));
    return { fromMs, lengthMs: Math.min(toMs - fromMs, isOneSlice ? Infinity : quickMs || this.cycleMs) };
  }

  /** The slices of a period that lies within one step, or in which the traffic only repeats. */
  slices(fromMs: number, toMs: number): Generator<TrafficSlice> {
    const part = this.partFor(fromMs, toMs);
    return this.slicesOfPart(part.fromMs, part.lengthMs, (toMs - fromMs) / part.lengthMs);
  }

  /** The slices of a period on the traffic's own clock, which is played so many times. */
  *slicesOfPart(fromMs: number, lengthMs: number, times = 1): Generator<TrafficSlice> {
    const endMs = fromMs + lengthMs;
    for (let atMs = fromMs; atMs < endMs - ROUNDING_MS;) {
      const nextMs = Math.min(endMs, this.sliceEndMs(atMs));
      const seconds = (times * (nextMs - atMs)) / SECOND_MS;
      const requests = this.intensityAt((atMs + nextMs) / 2).byLoad.map((perS) => perS * seconds);
      yield { atMs, intensity: this.intensityAt(atMs), requests };
      atMs = nextMs;
    }
  }

  /** The slices of any period; by default from time 0 to `endMs`. */
  *allSlices(fromMs = 0, toMs = this.endMs): Generator<TrafficSlice> {
    for (let atMs = fromMs; atMs < toMs; atMs = this.stepEndMs(atMs))
      yield* this.slices(atMs, Math.min(toMs, this.stepEndMs(atMs)));
  }

  /** The requests of all loads in a period. */
  requestsIn(fromMs: number, lengthMs: number): number {
    return sum([...this.allSlices(fromMs, fromMs + lengthMs)].flatMap(({ requests }) => requests));
  }

  /** The first slice with the highest request rate. */
  get peak(): TrafficSlice {
    this.#peak ??= [...this.allSlices()].reduce((a, b) => (b.intensity.perS > a.intensity.perS ? b : a));
    return this.#peak;
  }

  /** The users' bytes that these requests of each load add. */
  growthBy(requests: readonly number[]): Required<NetGrowth> {
    const total = (bound: keyof NetGrowth) =>
      this.loads.reduce(
        (bytes, { course: { growth } }, load) => bytes + itemAt(requests, load) * (growth[bound] ?? growth.most),
        0,
      );
    return {
      least: total('least'),
      most: total('most'),
      ifDeletesMiss: total('ifDeletesMiss'),
      ifPutsAdd: total('ifPutsAdd'),
    };
  }

  /** How many different keys one load writes in a period in which it sends so many requests. */
  writtenKeys(load: number, fromMs: number, lengthMs: number, requests: number): number {
    const { course } = itemAt(this.loads, load);
    return course.writtenKeys(this.sampleMs === undefined ? fromMs : 0, this.sampleMs ?? lengthMs, requests);
  }

  /** A part of the traffic, ready to be played. */
  part(fromMs: number, lengthMs: number): TrafficPart {
    return new TrafficPart(this, fromMs, lengthMs);
  }
}

/** A part of a long run's traffic, which knows the whole. */
export class TrafficPart extends TrafficPlan {
  readonly course: TrafficCourse;
  readonly fromMs: number;

  constructor(course: TrafficCourse, fromMs: number, lengthMs: number) {
    const loads = course.loads.map((load) => load.plan(load.course.part(fromMs, lengthMs)));
    super(loads, lengthMs);
    this.course = course;
    this.fromMs = fromMs;
  }

  override get meanOpenPerS(): number {
    const { course } = this;
    if (course.isSteady) return super.meanOpenPerS;
    let open = 0;
    for (const { requests } of course.allSlices())
      for (const [load, { users }] of course.loads.entries()) open += users > 0 ? 0 : itemAt(requests, load);
    return (SECOND_MS * open) / course.endMs;
  }
}

/** A load that has its mean rate at any time. Every window plays it whole, unless all the traffic is steady. */
export function playedWhole(whole: LoadPart, inParts: LoadCourse, sampleMs: number, isSteady: boolean): LoadCourse {
  const rates = { perS: (SECOND_MS * whole.plan.expectedRequests) / sampleMs, hotKeyPerS: 0, bytesPerS: 0 };
  return {
    cycleMs: 0,
    quickCycleMs: 0,
    inParts: isSteady ? undefined : inParts,
    growth: inParts.growth,
    knownWritesMs: inParts.knownWritesMs,
    ratesAt: () => rates,
    sliceEndMs: () => Infinity,
    stepEndMs: () => Infinity,
    keyPatternIn: () => '',
    part: (fromMs, lengthMs) => (isSteady && lengthMs < sampleMs ? inParts.part(fromMs, lengthMs) : whole),
    sample: () => whole.plan,
    writtenKeys: (_fromMs, _lengthMs, requests) => inParts.writtenKeys(0, sampleMs, requests),
  };
}
