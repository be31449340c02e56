import { Counter, Histogram, Registry } from 'prom-client';
import type { Access } from '../../s3/access.ts';
import { HotKeys, type KeyRequestCount } from './hot-keys.ts';

export interface RequestCounts {
  readonly hotKeys: readonly KeyRequestCount[];
  /** The process's metrics, in the form that prom-client merges. */
  readonly metrics: readonly object[];
}

const BUCKETS_S = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60];

/** Counts a gateway's S3 requests. No label holds a client's text, so the number of series is bounded. */
export class RequestMeter {
  readonly #node: string;
  readonly #hotKeys = new HotKeys();
  readonly #registry = new Registry();
  readonly #requests = new Counter(this.#metric('requests_total', 'S3 requests that ended.', 'operation', 'status'));
  readonly #cutOff = new Counter(this.#metric('cut_off_total', 'S3 requests without a complete answer.'));
  readonly #received = new Counter(this.#metric('received_bytes_total', 'Bytes in the bodies of S3 requests.'));
  readonly #sent = new Counter(this.#metric('sent_bytes_total', 'Bytes in the bodies of S3 answers.'));
  readonly #durations = new Histogram({
    ...this.#metric('request_duration_seconds', 'Time from the head of a request to the last byte.', 'operation'),
    buckets: BUCKETS_S,
  });

  constructor(node: string) {
    this.#node = node;
    for (const counter of [this.#cutOff, this.#received, this.#sent]) counter.inc({ node }, 0);
  }

  add({ operation, status, error, bucket, keys, receivedBytes, sentBytes, durationMs }: Access): void {
    const node = this.#node;
    this.#requests.inc({ node, operation, status });
    this.#durations.observe({ node, operation }, durationMs / 1_000);
    this.#received.inc({ node }, receivedBytes);
    this.#sent.inc({ node }, sentBytes);
    if (error === 'CutOff') this.#cutOff.inc({ node });
    if (operation !== 'Unknown') for (const key of keys) this.#hotKeys.add(`${bucket}/${key}`, performance.now());
  }

  async counts(): Promise<RequestCounts> {
    return { hotKeys: this.#hotKeys.top(performance.now()), metrics: await this.#registry.getMetricsAsJSON() };
  }

  #metric(name: string, help: string, ...labels: string[]) {
    return { name: `evenkeel_s3_${name}`, help, labelNames: ['node', ...labels], registers: [this.#registry] };
  }
}
