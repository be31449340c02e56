import type { RequestWithBlocks, TrafficSample } from '../model/client-load.ts';

/** The requests that a partition's running replicas can serve: all, only reads, or none. */
type Service = 'all' | 'reads' | 'none';

/**
 * Tracks the share of one load's requests that cannot succeed during a long run.
 *
 * A few seconds of sampled traffic stand for days, so some partitions that hold data get no sampled request. Together
 * they get the share of the requests that were the only ones for their partition (the Good-Turing estimate), and at
 * least the share of one request.
 */
export class UnavailabilityTracker {
  readonly #requests: number;
  /** The sampled requests that need each partition. A request for several blocks is in several lists. */
  readonly #needs = new Map<number, { readonly isWrite: boolean; lacking: number }[]>();
  readonly #services = new Map<number, Service>();
  readonly #course = [{ fromMs: 0, share: 0, sampledShare: 0 }];
  readonly #unasked: { readonly partitions: number; readonly share: number };
  #blocked = 0;
  readonly #mix: { readonly reads: number; readonly writes: number };
  /** How many partitions without sampled requests cannot serve reads, and how many cannot serve writes. */
  readonly #unaskedDown = { reads: 0, writes: 0 };

  constructor(requests: readonly RequestWithBlocks[], partitions: number) {
    this.#requests = Math.max(1, requests.length);
    for (const { op, blocks } of requests) {
      const need = { isWrite: op === 'put', lacking: 0 };
      for (const { partition } of blocks) {
        const needs = this.#needs.get(partition) ?? [];
        this.#needs.set(partition, needs);
        needs.push(need);
      }
    }
    const shareOf = (kind: string) => requests.filter(({ op }) => op === kind).length / this.#requests;
    this.#mix = { reads: shareOf('get'), writes: shareOf('put') };
    const sole = new Set([...this.#needs.values()].flatMap((needs) => (needs.length === 1 ? needs : [])));
    const unasked = this.#needs.size === 0 ? 0 : partitions - this.#needs.size;
    // A partition without sampled requests is assumed to be no busier than the average.
    const share = Math.min(unasked / partitions, Math.max(1, sole.size) / this.#requests);
    this.#unasked = { partitions: Math.max(1, unasked), share };
  }

  set(partition: number, service: Service, nowMs: number): void {
    const before = this.#services.get(partition) ?? 'all';
    if (before === service) return;
    this.#services.set(partition, service);
    for (const need of this.#needs.get(partition) ?? []) {
      const lacks = (level: Service) => Number(need.isWrite ? level !== 'all' : level === 'none');
      this.#blocked -= Math.sign(need.lacking);
      need.lacking += lacks(service) - lacks(before);
      this.#blocked += Math.sign(need.lacking);
    }
    const down = this.#unaskedDown;
    if (!this.#needs.has(partition)) {
      down.reads += Number(service === 'none') - Number(before === 'none');
      down.writes += Number(service !== 'all') - Number(before !== 'all');
    }
    const failing = this.#mix.reads * down.reads + this.#mix.writes * down.writes;
    const unasked = this.#unasked;
    const sampledShare = this.#blocked / this.#requests;
    const share = (1 - unasked.share) * sampledShare + (unasked.share * failing) / unasked.partitions;
    if (this.#course.at(-1)?.fromMs === nowMs) this.#course.pop();
    this.#course.push({ fromMs: nowMs, share, sampledShare });
  }

  /** The share of the sampled requests, which a window also plays, that cannot succeed at this time. */
  sampledShareAt(atMs: number): number {
    return this.#course.findLast(({ fromMs }) => fromMs <= atMs)?.sampledShare ?? 0;
  }

  meanShare(untilMs: number): number {
    const lengthOf = (fromMs: number, i: number) => (this.#course[i + 1]?.fromMs ?? untilMs) - fromMs;
    return this.#course.reduce((sum, { fromMs, share }, i) => sum + share * lengthOf(fromMs, i), 0) / untilMs;
  }

  get lastShare(): number {
    return this.#course.at(-1)?.share ?? 0;
  }

  get peakShare(): number {
    return this.#course.reduce((most, { share }) => Math.max(most, share), 0);
  }
}

/** An outage tracker for all requests, under the key `undefined`, and one for each named load. */
export function unavailabilityTrackersByLoad(
  { requests, sampledMs }: TrafficSample,
  loads: readonly string[],
  warmupMs: number,
  partitions: number,
) {
  // Uses exactly the requests that a window measures, so that the window's other failures can be separated out.
  const measured = sampledMs > warmupMs ? requests.filter(({ atMs }) => atMs >= warmupMs) : requests;
  const of = (name: string | undefined) => measured.filter(({ load }) => name === undefined || load === name);
  return new Map([undefined, ...loads].map((name) => [name, new UnavailabilityTracker(of(name), partitions)]));
}
