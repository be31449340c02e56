import { withLateStart } from '../late-start.ts';
import type { LoadPlan, NetGrowth, Recording, RequestRates } from '../load-plan.ts';
import {
  type LoadCourse,
  type LoadPart,
  NO_REQUESTS,
  nextTick,
  ROUNDING_MS,
  SILENCE,
  stepOfCycle,
} from './load-course.ts';

/** A log or a profile over unlimited time. It begins again when the scenario's traffic has ended. */
export class RecordedCourse implements LoadCourse {
  readonly cycleMs: number;
  readonly growth: NetGrowth;
  readonly #recording: Recording;
  readonly #startMs: number;
  /** The time in each cycle for which the load sends requests. */
  readonly #playedMs: number;

  /** @param trafficEndMs - When the last of the scenario's loads ends. */
  constructor(recording: Recording, { durationMs }: LoadPlan, startMs: number, trafficEndMs: number) {
    const pauses = startMs + durationMs < trafficEndMs;
    this.#recording = recording;
    this.#startMs = startMs;
    this.#playedMs = pauses ? durationMs : Infinity;
    this.cycleMs = pauses ? trafficEndMs - startMs : recording.passMs;
    this.growth = recording.growth;
  }

  get quickCycleMs(): number {
    return this.cycleMs;
  }

  get knownWritesMs(): number {
    return this.#recording.knownWritesMs;
  }

  ratesAt(atMs: number): RequestRates {
    const { bins, binMs } = this.#recording;
    const { fromMs } = this.#passAt(atMs);
    return bins[Math.min(bins.length - 1, Math.floor((atMs + ROUNDING_MS - fromMs) / binMs))] ?? NO_REQUESTS;
  }

  sliceEndMs(atMs: number): number {
    const { fromMs, pauseMs } = this.#passAt(atMs);
    const { binMs, passMs } = this.#recording;
    return fromMs > atMs + ROUNDING_MS ? fromMs : Math.min(nextTick(atMs, fromMs, binMs), fromMs + passMs, pauseMs);
  }

  stepEndMs(atMs: number): number {
    const { fromMs, pauseMs } = this.#passAt(atMs);
    if (atMs > this.#startMs + this.cycleMs && stepOfCycle(this.cycleMs) === Infinity) return Infinity;
    if (fromMs > atMs + ROUNDING_MS) return fromMs;
    return Math.min(nextTick(atMs, fromMs, stepOfCycle(this.#recording.passMs)), pauseMs);
  }

  keyPatternIn(fromMs: number, lengthMs: number): string {
    const { offsetMs, sampledMs } = this.#stretchToSample(fromMs, lengthMs);
    return `${offsetMs} ${sampledMs}`;
  }

  sample(fromMs: number, lengthMs: number, requests: number): LoadPlan {
    const { offsetMs, sampledMs } = this.#stretchToSample(fromMs, lengthMs);
    return this.#recording.sample(offsetMs, sampledMs, requests);
  }

  writtenKeys(fromMs: number, _lengthMs: number, requests: number): number {
    return this.#recording.writtenKeys(Math.max(0, fromMs - this.#passAt(fromMs).fromMs), requests);
  }

  part(fromMs: number, lengthMs: number): LoadPart {
    const pass = this.#passAt(fromMs);
    const startMs = Math.max(0, pass.fromMs - fromMs);
    const playedMs = Math.min(lengthMs, pass.pauseMs - fromMs) - startMs;
    if (playedMs <= 0) return SILENCE;
    const plan = this.#recording.part(Math.max(0, fromMs - pass.fromMs), playedMs);
    return { plan: withLateStart(plan, startMs), startMs: startMs || undefined };
  }

  /** The step of the recording that holds a period, or else the whole recording. */
  #stretchToSample(fromMs: number, lengthMs: number) {
    const { passMs } = this.#recording;
    const stepMs = stepOfCycle(passMs);
    if (stepMs === Infinity || lengthMs > stepMs + 1) return { offsetMs: 0, sampledMs: passMs };
    const step = Math.max(0, Math.floor((fromMs + ROUNDING_MS - this.#passAt(fromMs).fromMs) / stepMs));
    return { offsetMs: step * stepMs, sampledMs: stepMs };
  }

  /** When the pass that runs at this time began, or else when the next one begins; and when the load pauses next. */
  #passAt(atMs: number): { readonly fromMs: number; readonly pauseMs: number } {
    const { passMs } = this.#recording;
    let cycleFromMs = Math.max(this.#startMs, nextTick(atMs, this.#startMs, this.cycleMs) - this.cycleMs);
    if (atMs + ROUNDING_MS >= cycleFromMs + this.#playedMs) cycleFromMs += this.cycleMs;
    const fromMs = Math.max(cycleFromMs, nextTick(atMs, cycleFromMs, passMs) - passMs);
    return { fromMs, pauseMs: cycleFromMs + this.#playedMs };
  }
}
