import type { RunRecord } from '../../record/schema.ts';
import type { TrafficRequest } from '../../traffic/request.ts';
import type { SpanTracker, TracedRequest, TraceSpan } from './span-tracker.ts';

type Requests = NonNullable<RunRecord['requests']>;

/** Limits the traced requests, and so the memory, if there is more traffic than expected. */
const MAX_TRACED = 8_000;
/** The run is split into this many intervals. Each keeps its slowest request, and its first as a typical one. */
const SLOTS = 20;

/** Traces every n-th request, and keeps the slowest and some typical ones. */
export class RequestSampler {
  readonly #spans: SpanTracker;
  readonly #every: number;
  readonly #followed: TracedRequest[] = [];
  #seen = 0;

  /** @param every - One in this many requests is traced; rounded up. */
  constructor(spans: SpanTracker, every: number) {
    this.#spans = spans;
    this.#every = Math.max(1, Math.ceil(every));
  }

  /** Starts tracing a request if it is in the sample. All work until {@link sent} is attributed to it. */
  sending({ op, key }: TrafficRequest): void {
    this.#seen += 1;
    if (this.#seen % this.#every !== 0 || this.#followed.length >= MAX_TRACED) return;
    const root = this.#spans.root(op, key);
    this.#followed.push(root.request);
    this.#spans.current = root;
  }

  sent(): void {
    this.#spans.current = undefined;
  }

  /** The kept requests in order of time, relative to `originMs`. */
  finish(originMs: number, durationMs: number): Requests {
    const slots = new Map<number, TracedRequest[]>();
    for (const request of this.#followed) {
      if (request.endMs === null) continue;
      const slot = Math.floor((SLOTS * (request.startMs - originMs)) / durationMs);
      slots.set(slot, [...(slots.get(slot) ?? []), request]);
    }
    const entries = [...slots.values()].flatMap((requests) => {
      const [first] = requests;
      const slowest = requests.reduce((a, b) => (latencyOf(b) > latencyOf(a) ? b : a));
      return first === undefined || first === slowest
        ? [entryOf(slowest, 'slowest', originMs)]
        : [entryOf(first, 'any', originMs), entryOf(slowest, 'slowest', originMs)];
    });
    return { every: this.#every, followed: this.#followed.length, entries: entries.sort((a, b) => a.atMs - b.atMs) };
  }
}

function latencyOf({ startMs, endMs }: TracedRequest): number {
  return (endMs ?? startMs) - startMs;
}

function entryOf(
  request: TracedRequest,
  chosen: Requests['entries'][number]['chosen'],
  originMs: number,
): Requests['entries'][number] {
  const { op, key, startMs, status, spans } = request;
  const after = (ms: number): number => Math.round((ms - startMs) * 1000) / 1000;
  return {
    op,
    key,
    status,
    chosen,
    atMs: Math.round((startMs - originMs) * 1000) / 1000,
    latencyMs: after(request.endMs ?? startMs),
    // The first span is left out: it is the operation itself, which the entry's own fields describe.
    spans: spans.slice(1).map((span: TraceSpan) => ({
      parent: spans.indexOf(span.parent ?? span) - 1,
      node: span.node,
      what: span.what,
      ...(span.message !== undefined && { message: span.message }),
      ...(span.to !== undefined && { to: span.to }),
      fromMs: after(span.startMs),
      toMs: span.endMs === null ? null : after(span.endMs),
      outcome: span.outcome,
    })),
  };
}
