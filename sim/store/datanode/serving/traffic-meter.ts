import type { Clock } from '../../../host.ts';
import type { PartitionTraffic } from '../../messages/node.ts';
import type { DataNodeConfig } from '../config.ts';

/** The most partitions that one heartbeat reports. */
const MAX_REPORTED = 64;

/** A partition that serves less than a request in a hundred seconds is forgotten. */
const MIN_REQUESTS_PER_S = 0.01;

const BUFFERED_READS = 256;

/** The clients' traffic on one partition. */
class PartitionCounters {
  readonly partition: number;
  /** Since the last beat. */
  requests = 0;
  bytes = 0;
  writtenBytes = 0;
  requestsPerS = 0;
  bytesPerS = 0;
  writtenBytesPerS = 0;
  /** Reads of its most-read key, in the last full window. */
  topKeyPerS = 0;
  readonly keys = new TopKey();

  constructor(partition: number) {
    this.partition = partition;
  }
}

/** One of the keys of which a partition counts the reads. */
interface Counter {
  key: string;
  reads: number;
  /** How many of them may have been for other keys. */
  error: number;
}

/** Counters of a partition: a key with more than an eighth of its reads is sure to have one. */
const COUNTERS = 8;

/**
 * The most-read key of a partition, window by window: Space-Saving (Metwally, Agrawal, El Abbadi, "Efficient
 * computation of frequent and top-k elements in data streams", ICDT 2005). With so few counters, looking at each costs
 * less than keeping them in order.
 */
class TopKey {
  readonly #counters: Counter[] = [];

  onRead(key: string): void {
    let least: Counter | undefined;
    for (const counter of this.#counters) {
      if (counter.key === key) {
        counter.reads++;
        return;
      }
      if (least === undefined || counter.reads < least.reads) least = counter;
    }
    if (least === undefined || this.#counters.length < COUNTERS) {
      this.#counters.push({ key, reads: 1, error: 0 });
      return;
    }
    least.key = key;
    least.error = least.reads;
    least.reads++;
  }

  /** Ends the window. @returns a lower bound of the top key's reads in it. */
  next(): number {
    const most = this.#counters.reduce((reads, counter) => Math.max(reads, counter.reads - counter.error), 0);
    this.#counters.length = 0;
    return most;
  }
}

/**
 * The traffic that this node serves, by partition, as reported to metadata: rates over a sliding window.
 *
 * Reads are buffered and counted in batches. The counters of a partition have mostly left the processor's cache by
 * its next read, and waiting for memory once for many reads is what makes counting cheap.
 */
export class TrafficMeter {
  readonly #clock: Clock;
  readonly #config: Pick<DataNodeConfig, 'trafficWindowMs'>;
  readonly #partitions = new Map<number, PartitionCounters>();
  /** The same in the order of the last report, which leaves little to sort for the next. */
  #byRate: PartitionCounters[] = [];
  /** Reads that are not counted yet: key, partition and size of each. */
  readonly #keys = new Array<string>(BUFFERED_READS).fill('');
  readonly #numbers = new Int32Array(BUFFERED_READS);
  readonly #sizes = new Float64Array(BUFFERED_READS);
  #buffered = 0;
  #reportedMs: number;
  #windowStartMs: number;

  constructor(clock: Clock, config: Pick<DataNodeConfig, 'trafficWindowMs'>) {
    this.#clock = clock;
    this.#config = config;
    this.#reportedMs = clock.nowMs();
    this.#windowStartMs = this.#reportedMs;
  }

  onRead(key: string, partition: number, sizeBytes: number): void {
    const place = this.#buffered++;
    this.#keys[place] = key;
    this.#numbers[place] = partition;
    this.#sizes[place] = sizeBytes;
    if (this.#buffered === BUFFERED_READS) this.#countReads();
  }

  onWrite(partition: number, sizeBytes: number): void {
    this.#count(partition, sizeBytes).writtenBytes += sizeBytes;
  }

  /** The rates now, of the busiest partitions. */
  report(): PartitionTraffic[] {
    this.#countReads();
    const nowMs = this.#clock.nowMs();
    if (nowMs > this.#reportedMs) this.#updateRates(nowMs - this.#reportedMs);
    this.#reportedMs = nowMs;
    if (nowMs - this.#windowStartMs >= this.#config.trafficWindowMs) this.#nextWindow(nowMs);
    const byRate = this.#byRate.sort((a, b) => b.requestsPerS - a.requestsPerS || a.partition - b.partition);
    return byRate.slice(0, MAX_REPORTED).map(({ partition, requestsPerS, bytesPerS, writtenBytesPerS, topKeyPerS }) => {
      return { partition, requestsPerS, bytesPerS, writtenBytesPerS, topKeyPerS };
    });
  }

  #countReads(): void {
    for (let place = 0; place < this.#buffered; place++)
      this.#count(this.#numbers[place] ?? 0, this.#sizes[place] ?? 0).keys.onRead(this.#keys[place] ?? '');
    this.#buffered = 0;
  }

  #count(partition: number, sizeBytes: number): PartitionCounters {
    let traffic = this.#partitions.get(partition);
    if (traffic === undefined) {
      traffic = new PartitionCounters(partition);
      this.#partitions.set(partition, traffic);
      this.#byRate.push(traffic);
    }
    traffic.requests += 1;
    traffic.bytes += sizeBytes;
    return traffic;
  }

  /** Updates the moving averages, with a weight that grows with `elapsedMs` relative to the window. */
  #updateRates(elapsedMs: number): void {
    const weight = elapsedMs / (elapsedMs + this.#config.trafficWindowMs);
    const perS = 1_000 / elapsedMs;
    for (const traffic of this.#byRate) {
      traffic.requestsPerS += weight * (traffic.requests * perS - traffic.requestsPerS);
      traffic.bytesPerS += weight * (traffic.bytes * perS - traffic.bytesPerS);
      traffic.writtenBytesPerS += weight * (traffic.writtenBytes * perS - traffic.writtenBytesPerS);
      traffic.requests = 0;
      traffic.bytes = 0;
      traffic.writtenBytes = 0;
      if (traffic.requestsPerS < MIN_REQUESTS_PER_S) this.#partitions.delete(traffic.partition);
    }
    if (this.#partitions.size < this.#byRate.length)
      this.#byRate = this.#byRate.filter(({ partition }) => this.#partitions.has(partition));
  }

  #nextWindow(nowMs: number): void {
    const perS = 1_000 / (nowMs - this.#windowStartMs);
    this.#windowStartMs = nowMs;
    for (const traffic of this.#byRate) traffic.topKeyPerS = traffic.keys.next() * perS;
  }
}
