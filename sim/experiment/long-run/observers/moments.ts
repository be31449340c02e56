import { itemAt } from '../../../collections.ts';
import { ln } from '../../../math.ts';
import type { TrafficCourse, TrafficSlice } from '../../../traffic/course/traffic-course.ts';
import type { ModelTransfer } from '../model/model-transfers.ts';
import { type Moment, strainsOf } from '../moment.ts';
import type { ClusterCondition, Period, PeriodObserver } from './period.ts';

/**
 * A later moment must be this much harder to replace an earlier one; otherwise rounding would decide between equals.
 */
const MIN_GAIN = 1.002;
/** The rates of flows are less exact than those of the traffic. */
const MIN_COPYING_GAIN = 1.02;
/** A device's client load is a running sum, so it may not return to exactly 0. */
const ROUNDING = 1e-9;
/** Moments belong to one level if their utilisation and their rate differ by about this share. */
const LEVEL_WIDTH = 0.05;

/** The requests of each load, and those of them whose partitions could serve them. */
export interface RequestCounts {
  readonly sent: number[];
  readonly servable: number[];
}

/** Moments that are about equally hard for clients, so that one window can stand for them all. */
export interface Level {
  readonly moment: Moment;
  readonly inRun: RequestCounts;
  /** In one further cycle of the traffic. */
  readonly afterwards: RequestCounts;
  /** The one of these moments with the least share of servable requests. */
  worst: { readonly atMs: number; readonly servable: number };
}

/** Keeps the moment with the highest score. A score's later numbers decide where its earlier ones are about equal. */
class HighestScore {
  moment: Moment | undefined;
  readonly #minGain: number;
  #score: readonly number[] = [];

  constructor(minGain = MIN_GAIN) {
    this.#minGain = minGain;
  }

  offer(moment: Moment, score: readonly number[]): void {
    for (const [i, value] of score.entries()) {
      const best = this.#score[i] ?? -1;
      if (value * this.#minGain < best) return;
      if (value <= best * this.#minGain) continue;
      this.moment = moment;
      this.#score = [...this.#score.slice(0, i), ...score.slice(i)];
      return;
    }
  }
}

/** Finds the moments of a long run that deserve a window, and counts the requests that each kind of moment gets. */
export class MomentTracker implements PeriodObserver {
  readonly #course: TrafficCourse;
  readonly fromMs: number;
  readonly #levels = new Map<string, Level>();
  readonly #busiest = new HighestScore(MIN_COPYING_GAIN);
  /** One for each strain. */
  readonly #hardest: HighestScore[] = [];
  readonly #underFault = new HighestScore();
  readonly #afterwards = { hardest: new HighestScore(), lightest: new HighestScore() };
  #sinceHeatMoved: HighestScore | undefined;
  /** The run may turn out to have ended before these periods. */
  #pending: { readonly fromMs: number; readonly toMs: number; readonly condition: ClusterCondition }[] = [];

  /** @param warmupMs - Earlier moments do not count. A sample of traffic has its warm-up in each window instead. */
  constructor(course: TrafficCourse, warmupMs = 0) {
    this.fromMs = course.sampleMs === undefined ? warmupMs : 0;
    this.#course = course;
  }

  /**
   * The moment at which transfers get most in the way of clients. If they never do, it is the moment at which most data
   * is moving; if none ever moves, the one with the most under-replicated partitions; and otherwise undefined.
   */
  get busiest(): Moment | undefined {
    return this.#busiest.moment;
  }

  /** The clients' hardest moments: by the busiest device first, and then by each rate. */
  get hardest(): Moment[] {
    return this.#hardest.flatMap(({ moment }) => moment ?? []);
  }

  /** The extremes of the traffic that goes on after the run; undefined if it has ended. */
  get afterwards(): Record<'hardest' | 'lightest', Moment | undefined> {
    return { hardest: this.#afterwards.hardest.moment, lightest: this.#afterwards.lightest.moment };
  }

  /** The hardest moments that the work of a heat rebalancer does not excuse; undefined if none has worked. */
  get despiteHeatMoves(): Moment[] | undefined {
    return this.#sinceHeatMoved && [this.#sinceHeatMoved, this.#underFault].flatMap(({ moment }) => moment ?? []);
  }

  /** In the order of their first moments. */
  get levels(): Level[] {
    return [...this.#levels.values()];
  }

  onPeriod({ fromMs: sinceMs, toMs, servedMs }: Period, condition: ClusterCondition): void {
    const fromMs = Math.max(sinceMs, this.fromMs);
    if (toMs > fromMs) this.#pending.push({ fromMs, toMs, condition });
    this.#countUntil(servedMs);
  }

  /** Counts the periods until a time that the run is known to reach. */
  #countUntil(untilMs: number): void {
    this.#pending = this.#pending.flatMap((period) => {
      const { fromMs, toMs, condition } = period;
      if (fromMs >= untilMs) return period;
      this.#count(fromMs, Math.min(toMs, untilMs), condition, 'inRun');
      return toMs > untilMs ? { ...period, fromMs: untilMs } : [];
    });
  }

  onHeatMoved(nowMs: number): void {
    this.#countUntil(nowMs);
    this.#sinceHeatMoved = new HighestScore();
  }

  /**
   * Ends the run. The final cluster meets one more cycle of the traffic. If it differs from the first, those moments
   * may get a window too, so that a lasting overload shows.
   */
  finish(endMs: number, condition: ClusterCondition, hasChanged: boolean): void {
    this.#countUntil(endMs);
    this.#pending = [];
    this.#count(endMs, endMs + this.#course.cycleMs, condition, 'afterwards', hasChanged);
  }

  #count(
    fromMs: number,
    toMs: number,
    condition: ClusterCondition,
    when: 'inRun' | 'afterwards',
    isOffered = true,
  ): void {
    for (const slice of this.#course.slices(fromMs, toMs)) {
      if (slice.intensity.perS === 0 || condition.perS === 0) continue;
      const moment = momentOf(condition, slice, this.#course.sampleMs === undefined ? slice.atMs : fromMs);
      if (isOffered) this.#offer(moment, condition);
      const level = this.#levelOf(moment);
      const servable = addRequests(level[when], slice.requests, condition.failing);
      if (servable < level.worst.servable) level.worst = { atMs: moment.atMs, servable };
      if (when === 'inRun') continue;
      if (isOffered) this.#afterwards.hardest.offer(moment, [moment.intensity.perS]);
      this.#afterwards.lightest.offer(moment, [1 / moment.intensity.perS]);
    }
  }

  #offer(moment: Moment, { perS, contention, copiedBytesPerS, underReplicated, isUnderFault }: ClusterCondition): void {
    const { utilisation, intensity, isDisturbed } = moment;
    const hardship = [utilisation, Number(isDisturbed), contention];
    for (const [i, score] of [
      hardship,
      ...strainsOf(moment)
        .slice(1)
        .map((rate) => [rate, ...hardship]),
    ].entries()) {
      this.#hardest[i] ??= new HighestScore();
      itemAt(this.#hardest, i).offer(moment, score);
    }
    this.#sinceHeatMoved?.offer(moment, hardship);
    if (isUnderFault) this.#underFault.offer(moment, hardship);
    if (contention > 0) this.#busiest.offer(moment, [(contention * intensity.perS) / perS]);
    else if (isDisturbed) this.#busiest.offer(moment, [0, copiedBytesPerS, underReplicated, utilisation]);
  }

  #levelOf(moment: Moment): Level {
    const { utilisation, intensity, isDisturbed } = moment;
    const { perS, hotKeyPerS, byLoad, mixPerS } = intensity;
    const sizes = [utilisation + ROUNDING, perS].map((value) => Math.round(ln(value) / LEVEL_WIDTH));
    const quarters = [hotKeyPerS, ...byLoad, ...mixPerS].map((rate) => Math.ceil((4 * rate) / perS));
    const key = `${isDisturbed} ${moment.slowdown} ${sizes} ${quarters}`;
    const none = () => ({ sent: byLoad.map(() => 0), servable: byLoad.map(() => 0) });
    const level = this.#levels.get(key) ?? {
      moment,
      inRun: none(),
      afterwards: none(),
      worst: { atMs: moment.atMs, servable: 1 },
    };
    this.#levels.set(key, level);
    return level;
  }
}

export function momentOf(condition: ClusterCondition, slice: TrafficSlice, atMs: number): Moment {
  const { utilisation, slowdown, perS, copiedBytesPerS, underReplicated, replicaBytes, snapshot } = condition;
  return {
    atMs,
    trafficAtMs: slice.atMs,
    intensity: slice.intensity,
    utilisation: (utilisation * slice.intensity.perS) / perS,
    isDisturbed: copiedBytesPerS + underReplicated > 0,
    slowdown,
    replicaBytes,
    snapshot,
  };
}

/** @returns The servable share of the added requests. */
function addRequests({ sent, servable }: RequestCounts, requests: readonly number[], failing: readonly number[]) {
  let all = 0;
  let failed = 0;
  for (const [load, count] of requests.entries()) {
    sent[load] = itemAt(sent, load) + count;
    servable[load] = itemAt(servable, load) + count * (1 - itemAt(failing, load));
    all += count;
    failed += count * itemAt(failing, load);
  }
  return failed === 0 ? 1 : 1 - failed / all;
}

/**
 * The clients' load on the disks and links that copy, each weighted by the share of its spare time that transfers take.
 * Transfers between disks that serve no client count for nothing, however fast they are.
 */
export function contentionOf(running: readonly Pick<ModelTransfer, 'loads' | 'bytesPerS'>[]): number {
  let contention = 0;
  for (const { loads, bytesPerS } of running)
    for (const { resource, factor } of loads)
      contention += (resource.clientShare * factor * bytesPerS) / resource.capacity;
  return contention > ROUNDING ? contention : 0;
}
