import type { RequestWithBlocks } from './client-load.ts';
import type { KeyPattern, TrafficStep } from './client-traffic.ts';

/** The requests that a partition's running replicas can serve: all, only reads, or none. */
type Service = 'all' | 'reads' | 'none';

export function serviceOf(running: number, needed: { dataShards: number; writeQuorum: number }): Service {
  if (running < needed.dataShards) return 'none';
  return running < needed.writeQuorum ? 'reads' : 'all';
}

export function refuses(service: Service, isWrite: boolean): boolean {
  return isWrite ? service !== 'all' : service === 'none';
}

/** Tracks the partitions that cannot serve all requests, and the share of each load that fails for that reason. */
export class PartitionOutages {
  readonly #partitions: number;
  readonly #impaired = new Map<number, Service>();
  #trackers = new Map<KeyPattern, UnavailabilityTracker>();

  constructor(partitions: number) {
    this.#partitions = partitions;
  }

  set(partition: number, service: Service): void {
    if (service === 'all') this.#impaired.delete(partition);
    else this.#impaired.set(partition, service);
    for (const tracker of this.#trackers.values()) tracker.set(partition, service);
  }

  takesWrites(partition: number): boolean {
    return !this.#impaired.has(partition);
  }

  failingShares({ loads }: TrafficStep): number[] {
    if (this.#impaired.size === 0) return loads.map(() => 0);
    const patterns = loads.flatMap(({ pattern }) => pattern ?? []);
    this.#trackers = new Map(patterns.map((each) => [each, this.#trackers.get(each) ?? this.#track(each)]));
    return loads.map(({ pattern }) => (pattern && this.#trackers.get(pattern)?.share) ?? 0);
  }

  #track(pattern: KeyPattern): UnavailabilityTracker {
    const tracker = new UnavailabilityTracker(pattern.requests(), this.#partitions);
    for (const [partition, service] of this.#impaired) tracker.set(partition, service);
    return tracker;
  }
}

/**
 * Tracks the share of one load's requests that cannot succeed during a long run.
 *
 * A few seconds of sampled traffic stand for days, so some partitions that hold data get no sampled request. Together
 * they get the share of the requests that were the only ones for their partition (the Good-Turing estimate), and at
 * least the share of one request.
 */
class UnavailabilityTracker {
  readonly #requests: number;
  /** The sampled requests that need each partition. A request for several blocks is in several lists. */
  readonly #needs = new Map<number, { readonly isWrite: boolean; lacking: number }[]>();
  readonly #services = new Map<number, Service>();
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

  set(partition: number, service: Service): void {
    const before = this.#services.get(partition) ?? 'all';
    if (before === service) return;
    this.#services.set(partition, service);
    for (const need of this.#needs.get(partition) ?? []) {
      const lacks = (level: Service) => Number(refuses(level, need.isWrite));
      this.#blocked -= Math.sign(need.lacking);
      need.lacking += lacks(service) - lacks(before);
      this.#blocked += Math.sign(need.lacking);
    }
    const down = this.#unaskedDown;
    if (!this.#needs.has(partition)) {
      down.reads += Number(service === 'none') - Number(before === 'none');
      down.writes += Number(service !== 'all') - Number(before !== 'all');
    }
  }

  get share(): number {
    const down = this.#unaskedDown;
    const failing = this.#mix.reads * down.reads + this.#mix.writes * down.writes;
    const unasked = this.#unasked;
    const sampledShare = this.#blocked / this.#requests;
    return (1 - unasked.share) * sampledShare + (unasked.share * failing) / unasked.partitions;
  }
}
