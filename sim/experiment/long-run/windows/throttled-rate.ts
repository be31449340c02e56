import { sum } from 'simple-statistics';
import { roundValue } from '../../../record/round.ts';
import { DEFAULT_CLIENT_P99_LIMIT_MS } from '../../../store/metadata/config.ts';
import type { TrafficPart } from '../../../traffic/course/traffic-course.ts';
import { trafficOfWindow } from '../../demand/window-length.ts';
import type { LongRunInput, Throttle } from '../input.ts';
import type { LongRunSnapshot, Moment } from '../moment.ts';
import { covers, distanceOf } from './likeness.ts';
import type { Measurement } from './measurements.ts';
import type { WindowPlayer } from './window-player.ts';

/** Transfers that reach this share of the flow model's rate count as not throttled. */
const MIN_UNTHROTTLED_SHARE = 0.9;
/** Above this share of the limit, a window may have been too short to meet a second in which p99 passes it. */
const NEAR_LIMIT_SHARE = 0.5;
/** Each further rate costs a long window. Past so many in one episode, a moment gets the rate of the nearest one. */
const MAX_RATES_IN_EPISODE = 6;
/** Past so many in the run, an episode gets at most one more. */
const MAX_RATES = 16;
/** Moments within this distance get the same rate. */
const SIMILAR = 0.2;

interface KnownRate {
  readonly moment: Moment;
  readonly bytesPerS: number;
}

/** Measures how the latency limit slows the transfers. No rate depends on a later episode. */
export class MeasuredThrottle implements Throttle {
  /** The first window in which it slows them. */
  readonly first: Measurement | undefined;
  /** The lowest rate that the run has used. */
  leastBytesPerS = Infinity;
  readonly #player: WindowPlayer;
  readonly #input: LongRunInput;
  readonly #known: KnownRate[];

  /** @param probes - The windows on the busiest copying of a run without the limit. */
  constructor(player: WindowPlayer, input: LongRunInput, probes: readonly Measurement[]) {
    const { clientP99LimitMs = DEFAULT_CLIENT_P99_LIMIT_MS } = input.start.settings.transfers;
    this.#player = player;
    this.#input = input;
    const inOrder = probes.toSorted((a, b) => a.moment.sinceMs - b.moment.sinceMs);
    this.#known = inOrder.map(({ moment, plan, snapshot, figures, shareOfLimit, isThrottled }) => {
      const isNear = (shareOfLimit ?? (figures['getP99Ms']?.value ?? 0) / clientP99LimitMs) > NEAR_LIMIT_SHARE;
      return { moment, bytesPerS: isThrottled || isNear ? this.#measure(plan, snapshot) : Infinity };
    });
    this.first = inOrder[this.#known.findIndex(({ bytesPerS }) => bytesPerS < Infinity)];
  }

  get fromMs(): number {
    return this.first?.moment.sinceMs ?? Infinity;
  }

  rateAt(moment: Moment): number {
    const { bytesPerS } = this.#knownFor(moment) ?? this.#learn(moment);
    this.leastBytesPerS = Math.min(this.leastBytesPerS, bytesPerS);
    return bytesPerS;
  }

  #knownFor(moment: Moment): KnownRate | undefined {
    const known = this.#known.filter((each) => each.moment.sinceMs <= moment.sinceMs);
    const [nearest] = known.toSorted((a, b) => distanceOf(a.moment, moment) - distanceOf(b.moment, moment));
    if (nearest !== undefined && distanceOf(nearest.moment, moment) <= SIMILAR) return nearest;
    const harder = known.find((each) => each.bytesPerS === Infinity && covers(each.moment, moment));
    const own = known.filter((each) => each.moment.sinceMs === moment.sinceMs);
    return harder ?? (own.length >= (known.length < MAX_RATES ? MAX_RATES_IN_EPISODE : 1) ? nearest : undefined);
  }

  #learn(moment: Moment): KnownRate {
    const { scenario, traffic } = this.#input;
    const plan = trafficOfWindow(scenario, traffic.course, moment.trafficAtMs);
    const rate = { moment, bytesPerS: this.#measure(plan, moment.snapshot()) };
    this.#known.push(rate);
    return rate;
  }

  /** The rate at which the latency limit settles for each transfer; Infinity if it does not slow them. */
  #measure(plan: TrafficPart, snapshot: LongRunSnapshot): number {
    if (snapshot.transfers.length === 0) return Infinity;
    const rates = snapshot.transfers.map(({ bytesPerS }) => bytesPerS);
    const total = this.#player.playUntilSettled(snapshot, plan, 'pace')?.copiedBytesPerS;
    if (total === undefined || total >= MIN_UNTHROTTLED_SHARE * sum(rates)) return Infinity;
    return Math.max(this.#input.start.settings.transfers.leastBytesPerSecond, roundValue(limitForTotal(rates, total)));
  }
}

/** The limit under which the rates add up to `total`. It is above their mean if disks keep some of them lower. */
function limitForTotal(rates: readonly number[], total: number): number {
  let left = total;
  for (const [slower, rate] of rates.toSorted((a, b) => a - b).entries()) {
    const share = left / (rates.length - slower);
    if (share <= rate) return share;
    left -= rate;
  }
  return Math.max(...rates);
}
