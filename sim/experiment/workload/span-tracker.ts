import type { Exchange, Message, NodeId } from '../../host.ts';
import type { Kernel } from '../../simulator/kernel/kernel.ts';

export interface TracedRequest {
  readonly op: string;
  readonly key: string;
  readonly startMs: number;
  /** When the request ended; null until its client has the answer. */
  endMs: number | null;
  status: string;
  /** The request's spans in the order in which they began. The first is the whole operation at the client. */
  readonly spans: TraceSpan[];
}

/** The work that a span stands for, as text and as fields. */
export interface SpanAttributes {
  readonly what: string;
  /** The kind of request that is sent or served. */
  readonly message?: string;
  /** The node that a call goes to. */
  readonly to?: NodeId;
  readonly diskOperation?: string;
}

/** A unit of work for a request: a call, its handling, or a disk operation. */
export interface TraceSpan extends SpanAttributes {
  readonly request: TracedRequest;
  /** The span that caused this span; null for the root span. */
  readonly parent: TraceSpan | null;
  /** The node that does the work; '' for the root span. */
  readonly node: NodeId;
  readonly startMs: number;
  /** When the span ended; null while it runs, or if nothing waited for its end. */
  endMs: number | null;
  /** The error that ended the span; '' on success. */
  outcome: string;
  /** The state machine that handles the request, if it has registered an abort handler. */
  owner?: object;
}

/** The default limit on spans in one request's trace; a longer trace would be unreadable. */
const MAX_SPANS = 60;

/**
 * Tracks the current span. Every handler that is called for a traced request runs under the span that caused the call,
 * so whatever it sends, reads or writes is a child of that span. Causes are known and never guessed from times (as in
 * Dapper, Sigelman et al. 2010, but without instrumenting the components).
 */
export class SpanTracker {
  /** The span under which the current handler runs; undefined outside traced requests. */
  current: TraceSpan | undefined;
  /** Calls in flight, by request and receiver; null if ambiguous. */
  readonly #underWay = new WeakMap<Message, Map<NodeId, TraceSpan | null>>();
  /** The spans that have an owning state machine and may not have ended yet. */
  #owned: TraceSpan[] = [];
  readonly #kernel: Kernel;
  readonly #maxSpans: number;

  constructor(kernel: Kernel, maxSpans = MAX_SPANS) {
    this.#maxSpans = maxSpans;
    this.#kernel = kernel;
  }

  /** The current span, unless it has ended. */
  get unfinished(): TraceSpan | undefined {
    const span = this.current;
    return span === undefined || span.endMs !== null || span.request.endMs !== null ? undefined : span;
  }

  own(span: TraceSpan, owner: object): void {
    span.owner = owner;
    this.#owned = [...this.#owned.filter(({ request, endMs }) => endMs === null && request.endMs === null), span];
  }

  /**
   * The span that `actor` works for. The current span does not count if it belongs to another request's state machine,
   * because a queued request is dispatched by the request that freed its slot.
   */
  causeOf(actor: object): TraceSpan | undefined {
    for (const span of this.#owned) if (span.owner === actor) return span;
    const owner = this.current?.owner;
    return owner !== undefined && owner.constructor === actor.constructor ? undefined : this.current;
  }

  /** Called when a timer fires that was set for `span` at `setMs`. */
  onTimer?(span: TraceSpan, setMs: number): void;

  /** Runs `work` with `span` as the current span. */
  workFor(span: TraceSpan, work: () => void): void {
    this.current = span;
    work();
    this.current = undefined;
  }

  get nowMs(): number {
    return this.#kernel.nowMs;
  }

  root(op: string, key: string): TraceSpan {
    const startMs = this.nowMs;
    const request: TracedRequest = { op, key, startMs, endMs: null, status: '', spans: [] };
    return this.#add({ request, parent: null, node: '', what: op, startMs, endMs: null, outcome: '' });
  }

  /** Starts a child span. Undefined if `parent` has ended: later work is background work. */
  begin(parent: TraceSpan, node: NodeId, activity: SpanAttributes): TraceSpan | undefined {
    const { request } = parent;
    if (parent.endMs !== null || request.endMs !== null || request.spans.length >= this.#maxSpans) return undefined;
    return this.#add({ request, parent, node, ...activity, startMs: this.nowMs, endMs: null, outcome: '' });
  }

  /**
   * Notes that a request was sent to `to`. If it is sent again before it arrives, the two calls cannot be told apart.
   */
  sent(request: Message, to: NodeId, call: TraceSpan): void {
    const receivers = this.#underWay.get(request) ?? new Map<NodeId, TraceSpan | null>();
    receivers.set(to, receivers.has(to) ? null : call);
    this.#underWay.set(request, receivers);
  }

  /** The span of the call that sent the request, if it is traced. */
  arrived(request: Message, at: NodeId, _exchange: Exchange): TraceSpan | undefined {
    const receivers = this.#underWay.get(request);
    const call = receivers?.get(at);
    if (call) receivers?.delete(at);
    return call ?? undefined;
  }

  end(span: TraceSpan, outcome: string): void {
    span.endMs = this.nowMs;
    span.outcome = outcome;
  }

  #add(span: TraceSpan): TraceSpan {
    span.request.spans.push(span);
    return span;
  }
}
