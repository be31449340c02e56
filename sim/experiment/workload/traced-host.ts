import type {
  AbortHandler,
  CallFailure,
  CallHandler,
  CallId,
  Disk,
  DiskHandler,
  DiskRecord,
  Exchange,
  Host,
  Message,
  Network,
  NodeId,
  Service,
  TimerHandler,
  TimerId,
  Timers,
  Trace,
  TraceEvent,
} from '../../host.ts';
import type { SpanTracker, TraceSpan } from './span-tracker.ts';

/** Wraps a host to record spans. It changes neither the order nor the content of events. */
export function tracedHost(host: Host, spans: SpanTracker): Host {
  return {
    id: host.id,
    incarnation: host.incarnation,
    clock: host.clock,
    random: host.random,
    resources: host.resources,
    timers: new TracedTimers(host.timers, spans),
    network: new TracedNetwork(host.id, host.network, spans),
    disk: new TracedDisk(host.id, host.disk, spans),
    trace: new TracedTrace(host.trace, spans),
    abort: (reason) => host.abort(reason),
  };
}

/** The traced ports are classes, because V8 inlines shared methods but not closures that are created per node. */
class TracedTimers implements Timers {
  readonly #timers: Timers;
  readonly #spans: SpanTracker;

  constructor(timers: Timers, spans: SpanTracker) {
    this.#timers = timers;
    this.#spans = spans;
  }

  after(delayMs: number, handler: TimerHandler, tag: number): TimerId {
    const cause = this.#spans.unfinished;
    return this.#timers.after(delayMs, cause === undefined ? handler : this.#handlerUnder(cause, handler), tag);
  }

  cancel(timer: TimerId): void {
    this.#timers.cancel(timer);
  }

  #handlerUnder(cause: TraceSpan, handler: TimerHandler): TimerHandler {
    const setMs = this.#spans.nowMs;
    return {
      onTimer: (tag) => {
        this.#spans.onTimer?.(cause, setMs);
        this.#spans.workFor(cause, () => handler.onTimer(tag));
      },
    };
  }
}

class TracedNetwork implements Network {
  readonly #id: NodeId;
  readonly #network: Network;
  readonly #spans: SpanTracker;

  constructor(id: NodeId, network: Network, spans: SpanTracker) {
    this.#id = id;
    this.#network = network;
    this.#spans = spans;
  }

  send(to: NodeId, message: Message): void {
    this.#network.send(to, message);
  }

  call(to: NodeId, request: Message, timeoutMs: number, handler: CallHandler, tag: number): CallId {
    const cause = this.#spans.causeOf(handler);
    const next = cause === undefined ? handler : this.#follow(cause, to, request, handler);
    return this.#network.call(to, request, timeoutMs, next, tag);
  }

  cancel(call: CallId): void {
    this.#network.cancel(call);
  }

  serve(service: Service): void {
    this.#network.serve(new TracedService(this.#id, service, this.#spans));
  }

  #follow(cause: TraceSpan, to: NodeId, request: Message, handler: CallHandler): CallHandler {
    const span = this.#spans.begin(cause, this.#id, {
      what: `${request.kind} to ${to}`,
      message: request.kind,
      to,
    });
    if (span === undefined) return handler;
    this.#spans.sent(request, to, span);
    return tracedHandler(cause, span, handler, this.#spans);
  }
}

/** Ends the call's span when the answer arrives, and runs the handler under `cause`. */
function tracedHandler(cause: TraceSpan, span: TraceSpan, handler: CallHandler, spans: SpanTracker): CallHandler {
  return {
    onReply(tag: number, response: Message): void {
      spans.end(span, errorIn(response));
      spans.workFor(cause, () => handler.onReply(tag, response));
    },
    onCallFailed(tag: number, failure: CallFailure): void {
      spans.end(span, failure);
      spans.workFor(cause, () => handler.onCallFailed(tag, failure));
    },
  };
}

class TracedService implements Service {
  readonly #id: NodeId;
  readonly #service: Service;
  readonly #spans: SpanTracker;

  constructor(id: NodeId, service: Service, spans: SpanTracker) {
    this.#id = id;
    this.#service = service;
    this.#spans = spans;
  }

  onRequest(request: Message, exchange: Exchange): void {
    const call = this.#spans.arrived(request, this.#id, exchange);
    const span = call && this.#spans.begin(call, this.#id, { what: `serves ${request.kind}`, message: request.kind });
    if (span === undefined) this.#service.onRequest(request, exchange);
    else this.#serveUnder(span, request, new TracedExchange(exchange, span, this.#spans));
  }

  onMessage(message: Message, from: NodeId): void {
    this.#service.onMessage(message, from);
  }

  #serveUnder(span: TraceSpan, request: Message, exchange: Exchange): void {
    this.#spans.workFor(span, () => this.#service.onRequest(request, exchange));
  }
}

class TracedExchange implements Exchange {
  readonly from: NodeId;
  readonly #exchange: Exchange;
  readonly #span: TraceSpan;
  readonly #spans: SpanTracker;

  constructor(exchange: Exchange, span: TraceSpan, spans: SpanTracker) {
    this.from = exchange.from;
    this.#exchange = exchange;
    this.#span = span;
    this.#spans = spans;
  }

  get deadlineMs(): number {
    return this.#exchange.deadlineMs;
  }

  get aborted(): boolean {
    return this.#exchange.aborted;
  }

  onAbort(handler: AbortHandler): void {
    this.#spans.own(this.#span, handler);
    this.#exchange.onAbort(handler);
  }

  reply(response: Message): void {
    this.#spans.end(this.#span, errorIn(response));
    this.#exchange.reply(response);
  }
}

class TracedDisk implements Disk {
  readonly #id: NodeId;
  readonly #disk: Disk;
  readonly #spans: SpanTracker;

  constructor(id: NodeId, disk: Disk, spans: SpanTracker) {
    this.#id = id;
    this.#disk = disk;
    this.#spans = spans;
  }

  get usedBytes(): number {
    return this.#disk.usedBytes;
  }

  get capacityBytes(): number {
    return this.#disk.capacityBytes;
  }

  append(
    file: string,
    bytes: Uint8Array,
    chargedBytes: number,
    handler: DiskHandler,
    tag: number,
    records?: readonly DiskRecord[],
  ): number {
    return this.#disk.append(file, bytes, chargedBytes, this.#follow('append', handler), tag, records);
  }

  read(
    file: string,
    offset: number,
    lengthBytes: number,
    chargedBytes: number,
    handler: DiskHandler,
    tag: number,
    chargedFromBytes?: number,
  ): void {
    this.#disk.read(file, offset, lengthBytes, chargedBytes, this.#follow('read', handler), tag, chargedFromBytes);
  }

  sync(file: string, handler: DiskHandler, tag: number): void {
    this.#disk.sync(file, this.#follow('sync', handler), tag);
  }

  truncate(file: string, lengthBytes: number, handler: DiskHandler, tag: number): void {
    this.#disk.truncate(file, lengthBytes, this.#follow('truncate', handler), tag);
  }

  list(handler: DiskHandler, tag: number): void {
    this.#disk.list(this.#follow('list', handler), tag);
  }

  remove(file: string, handler: DiskHandler, tag: number): void {
    this.#disk.remove(file, this.#follow('remove', handler), tag);
  }

  #follow(diskOperation: string, handler: DiskHandler): DiskHandler {
    const cause = this.#spans.current;
    const span = cause && this.#spans.begin(cause, this.#id, { what: `disk ${diskOperation}`, diskOperation });
    return cause === undefined || span === undefined ? handler : tracedDiskHandler(cause, span, handler, this.#spans);
  }
}

function tracedDiskHandler(cause: TraceSpan, span: TraceSpan, handler: DiskHandler, spans: SpanTracker): DiskHandler {
  return {
    requestBytes: handler.requestBytes,
    onDisk(tag, result) {
      spans.end(span, result.ok ? '' : result.error);
      spans.workFor(cause, () => handler.onDisk(tag, result));
    },
  };
}

class TracedTrace implements Trace {
  readonly #trace: Trace;
  readonly #spans: SpanTracker;

  constructor(trace: Trace, spans: SpanTracker) {
    this.#trace = trace;
    this.#spans = spans;
  }

  emit(event: TraceEvent): void {
    const request = this.#spans.current?.request;
    if (request !== undefined && request.endMs === null && event.kind === 'operation') {
      request.endMs = this.#spans.nowMs;
      request.status = 'status' in event ? String(event.status) : '';
    }
    this.#trace.emit(event);
  }
}

/** The error in a response; '' on success. */
function errorIn(response: Message): string {
  return 'error' in response && typeof response.error === 'string' ? response.error : '';
}
