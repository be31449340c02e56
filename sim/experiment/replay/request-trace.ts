import type { Exchange, Message, NodeId } from '../../host.ts';
import { SimulatedCall } from '../../simulator/call.ts';
import type { Kernel } from '../../simulator/kernel/kernel.ts';
import { LAP_EPSILON_MS, Stopwatch, timeNextOperation } from '../../simulator/queueing/stopwatch.ts';
import { type SpanAttributes, SpanTracker, type TraceSpan } from '../workload/span-tracker.ts';
import type { CriticalPathStep } from './result.ts';

const SERVICES: readonly CriticalPathStep['phase'][] = ['network', 'cpu', 'disk', 'faulty-disk'];

/** Times each call and disk operation of one request, and finds its critical path. */
export class RequestTrace extends SpanTracker {
  readonly #stopwatches = new Map<TraceSpan, Stopwatch>();
  readonly #timed = new Map<Stopwatch | undefined, TraceSpan>();
  readonly #children = new Map<TraceSpan, TraceSpan[]>();
  readonly #timers: { readonly span: TraceSpan; readonly setMs: number; readonly firedMs: number }[] = [];

  constructor(kernel: Kernel) {
    super(kernel, Infinity);
  }

  override begin(parent: TraceSpan, node: NodeId, activity: SpanAttributes): TraceSpan | undefined {
    const span = super.begin(parent, node, activity);
    if (span === undefined) return undefined;
    this.#children.set(parent, [...(this.#children.get(parent) ?? []), span]);
    // A call's only child span is the server's handling of it, which needs no stopwatch of its own.
    if (this.#stopwatches.has(parent)) return span;
    const stopwatch = new Stopwatch(node);
    this.#stopwatches.set(span, stopwatch);
    this.#timed.set(stopwatch, span);
    timeNextOperation(stopwatch);
    return span;
  }

  override workFor(span: TraceSpan, work: () => void): void {
    super.workFor(span, work);
    // Clears the pending stopwatch, which stays unused if the process has ended and started no call.
    timeNextOperation(undefined);
  }

  /**
   * Identifies an arriving call by its stopwatch, which tells a retry from an earlier attempt with the same message.
   */
  override arrived(_request: Message, _at: NodeId, exchange: Exchange): TraceSpan | undefined {
    return exchange instanceof SimulatedCall ? this.#timed.get(exchange.stopwatch) : undefined;
  }

  override onTimer(span: TraceSpan, setMs: number): void {
    this.#timers.push({ span, setMs, firedMs: this.nowMs });
  }

  /** The critical path of a request that ends now. */
  stepsOf(root: TraceSpan, client: NodeId): CriticalPathStep[] {
    return this.#inNode(root, client, this.nowMs);
  }

  /**
   * The critical path within one node, found by walking backwards. Handlers take no time, so each step began when its
   * cause ended.
   */
  #inNode(span: TraceSpan, node: NodeId, untilMs: number): CriticalPathStep[] {
    const isCutOff = span.parent !== null && span.endMs !== untilMs;
    const parts: CriticalPathStep[][] = [];
    for (let atMs = untilMs; atMs > span.startMs;) {
      const begun = (this.#children.get(span) ?? []).filter(({ startMs }) => startMs < atMs);
      const open = begun.filter((child) => this.#endMs(child) >= atMs);
      const timer = this.#timers.find((each) => each.span === span && each.firedMs === atMs && each.setMs < atMs);
      const awaited =
        open.findLast(({ endMs }) => endMs === atMs) ??
        // A hedge or a deadline: the timer fired because this call had not answered.
        open.find(({ startMs }) => startMs === timer?.setMs) ??
        (isCutOff && atMs === untilMs ? open[0] : undefined);
      const fromMs =
        awaited?.startMs ??
        timer?.setMs ??
        begun.reduce(
          (latest, { endMs }) => (endMs !== null && endMs < atMs ? Math.max(latest, endMs) : latest),
          span.startMs,
        );
      parts.push(
        awaited
          ? this.#inCall(awaited, atMs)
          : stepsBetween(span.parent ?? span, timer ? 'timer' : 'shared', node, fromMs, atMs),
      );
      atMs = fromMs;
    }
    return parts.reverse().flat();
  }

  #inCall(span: TraceSpan, untilMs: number): CriticalPathStep[] {
    const laps = (this.#stopwatches.get(span)?.laps ?? []).filter(({ fromMs }) => fromMs < untilMs);
    const [served] = this.#children.get(span) ?? [];
    const steps = laps.flatMap(({ phase, node, fromMs }, i) => {
      const toMs = laps[i + 1]?.fromMs ?? untilMs;
      if (phase !== 'handler') return stepsBetween(span, phase, node, fromMs, toMs);
      return served ? this.#inNode(served, node, toMs) : stepsBetween(span, 'shared', node, fromMs, toMs);
    });
    const last = steps.at(-1);
    const hasFailed = last !== undefined && span.outcome !== '' && span.endMs === untilMs;
    return hasFailed ? steps.with(-1, { ...last, error: span.outcome }) : steps;
  }

  /** When a span ended. A cancelled call has no end, so the time at which its stopwatch was closed counts. */
  #endMs(span: TraceSpan): number {
    return span.endMs ?? this.#stopwatches.get(span)?.closedMs ?? Infinity;
  }
}

function stepsBetween(
  { request, what, message, diskOperation }: TraceSpan,
  phase: CriticalPathStep['phase'],
  node: NodeId,
  fromMs: number,
  toMs: number,
): CriticalPathStep[] {
  if (toMs - fromMs < LAP_EPSILON_MS) return [];
  const kind = SERVICES.includes(phase) ? 'service' : 'wait';
  return [
    {
      fromMs: fromMs - request.startMs,
      ms: toMs - fromMs,
      kind,
      phase,
      node,
      of: what,
      work: message ?? diskOperation ?? what,
    },
  ];
}
