import type { Message, NodeId } from '../../host.ts';
import type { Kernel } from '../../simulator/kernel/kernel.ts';

export interface TracedRequest {
  readonly op: string;
  readonly key: string;
  readonly startMs: number;
  /** Null until its client has the answer. */
  endMs: number | null;
  status: string;
  /** In the order in which they began; the first one is the whole operation, at the client. */
  readonly spans: Span[];
}

/** A unit of work for a request: a call, its handling, or a disk operation. */
export interface Span {
  readonly request: TracedRequest;
  /** Null for the root span. */
  readonly parent: Span | null;
  /** '' for the root span. */
  readonly node: NodeId;
  readonly what: string;
  readonly startMs: number;
  /** Null while it runs, or if nothing waited for its end. */
  endMs: number | null;
  /** '' on success. */
  outcome: string;
}

/** A longer trace would be unreadable. */
const MAX_SPANS = 60;

/**
 * Tracks the current span. Every handler that is called for a traced request runs under the span that caused the call, so whatever it
 * sends, reads or writes is a child of that span. Causes are known and never guessed from times (as in Dapper, Sigelman et al. 2010,
 * but without instrumenting the components).
 */
export class Causality {
  /** Undefined outside traced requests. */
  current: Span | undefined;
  /** Calls in flight, by request and receiver; null if ambiguous. */
  readonly #underWay = new WeakMap<Message, Map<NodeId, Span | null>>();
  readonly #kernel: Kernel;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** The current span, unless it has ended. */
  get unfinished(): Span | undefined {
    const span = this.current;
    return span === undefined || span.endMs !== null || span.request.endMs !== null ? undefined : span;
  }

  /** Runs `work` with `span` as the current span. */
  workFor(span: Span, work: () => void): void {
    this.current = span;
    work();
    this.current = undefined;
  }

  get nowMs(): number {
    return this.#kernel.nowMs;
  }

  root(op: string, key: string): Span {
    const startMs = this.nowMs;
    const request: TracedRequest = { op, key, startMs, endMs: null, status: '', spans: [] };
    return this.#add({ request, parent: null, node: '', what: op, startMs, endMs: null, outcome: '' });
  }

  /** Starts a child span. Undefined if `parent` has ended: later work is background work. */
  begin(parent: Span, node: NodeId, what: string): Span | undefined {
    const { request } = parent;
    if (parent.endMs !== null || request.endMs !== null || request.spans.length >= MAX_SPANS) return undefined;
    return this.#add({ request, parent, node, what, startMs: this.nowMs, endMs: null, outcome: '' });
  }

  /**
   * A request leaves for `to`. If the same one leaves again before it has arrived, the two cannot be distinguished on arrival.
   */
  sent(request: Message, to: NodeId, call: Span): void {
    const receivers = this.#underWay.get(request) ?? new Map<NodeId, Span | null>();
    receivers.set(to, receivers.has(to) ? null : call);
    this.#underWay.set(request, receivers);
  }

  /** The span of the call that sent the request, if it is traced. */
  arrived(request: Message, at: NodeId): Span | undefined {
    const receivers = this.#underWay.get(request);
    const call = receivers?.get(at);
    if (call) receivers?.delete(at);
    return call ?? undefined;
  }

  end(span: Span, outcome: string): void {
    span.endMs = this.nowMs;
    span.outcome = outcome;
  }

  #add(span: Span): Span {
    span.request.spans.push(span);
    return span;
  }
}
