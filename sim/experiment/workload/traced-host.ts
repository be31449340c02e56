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
export function tracedHost(host: Host, causality: SpanTracker): Host {
  return {
    id: host.id,
    incarnation: host.incarnation,
    clock: host.clock,
    random: host.random,
    resources: host.resources,
    timers: new TracedTimers(host.timers, causality),
    network: new TracedNetwork(host.id, host.network, causality),
    disk: new TracedDisk(host.id, host.disk, causality),
    trace: new TracedTrace(host.trace, causality),
    abort: (reason) => host.abort(reason),
  };
}

/** The traced ports are classes, because V8 inlines shared methods but not closures that are created per node. */
class TracedTimers implements Timers {
  readonly #timers: Timers;
  readonly #causality: SpanTracker;

  constructor(timers: Timers, causality: SpanTracker) {
    this.#timers = timers;
    this.#causality = causality;
  }

  after(delayMs: number, handler: TimerHandler, tag: number): TimerId {
    const cause = this.#causality.unfinished;
    return this.#timers.after(delayMs, cause === undefined ? handler : this.#handlerUnder(cause, handler), tag);
  }

  cancel(timer: TimerId): void {
    this.#timers.cancel(timer);
  }

  #handlerUnder(cause: TraceSpan, handler: TimerHandler): TimerHandler {
    const setMs = this.#causality.nowMs;
    return {
      onTimer: (tag) => {
        this.#causality.onTimer?.(cause, setMs);
        this.#causality.workFor(cause, () => handler.onTimer(tag));
      },
    };
  }
}

class TracedNetwork implements Network {
  readonly #id: NodeId;
  readonly #network: Network;
  readonly #causality: SpanTracker;

  constructor(id: NodeId, network: Network, causality: SpanTracker) {
    this.#id = id;
    this.#network = network;
    this.#causality = causality;
  }

  send(to: NodeId, message: Message): void {
    this.#network.send(to, message);
  }

  call(to: NodeId, request: Message, timeoutMs: number, handler: CallHandler, tag: number): CallId {
    const cause = this.#causality.causeOf(handler);
    const next = cause === undefined ? handler : this.#follow(cause, to, request, handler);
    return this.#network.call(to, request, timeoutMs, next, tag);
  }

  cancel(call: CallId): void {
    this.#network.cancel(call);
  }

  serve(service: Service): void {
    this.#network.serve(new TracedService(this.#id, service, this.#causality));
  }

  #follow(cause: TraceSpan, to: NodeId, request: Message, handler: CallHandler): CallHandler {
    const span = this.#causality.begin(cause, this.#id, {
      what: `${request.kind} to ${to}`,
      message: request.kind,
      to,
    });
    if (span === undefined) return handler;
    this.#causality.sent(request, to, span);
    return tracedHandler(cause, span, handler, this.#causality);
  }
}

/** Ends the call's span when the answer arrives, and runs the handler under `cause`. */
function tracedHandler(cause: TraceSpan, span: TraceSpan, handler: CallHandler, causality: SpanTracker): CallHandler {
  return {
    onReply(tag: number, response: Message): void {
      causality.end(span, errorIn(response));
      causality.workFor(cause, () => handler.onReply(tag, response));
    },
    onCallFailed(tag: number, failure: CallFailure): void {
      causality.end(span, failure);
      causality.workFor(cause, () => handler.onCallFailed(tag, failure));
    },
  };
}

class TracedService implements Service {
  readonly #id: NodeId;
  readonly #service: Service;
  readonly #causality: SpanTracker;

  constructor(id: NodeId, service: Service, causality: SpanTracker) {
    this.#id = id;
    this.#service = service;
    this.#causality = causality;
  }

  onRequest(request: Message, exchange: Exchange): void {
    const call = this.#causality.arrived(request, this.#id, exchange);
    const span =
      call && this.#causality.begin(call, this.#id, { what: `serves ${request.kind}`, message: request.kind });
    if (span === undefined) this.#service.onRequest(request, exchange);
    else this.#serveUnder(span, request, new TracedExchange(exchange, span, this.#causality));
  }

  onMessage(message: Message, from: NodeId): void {
    this.#service.onMessage(message, from);
  }

  #serveUnder(span: TraceSpan, request: Message, exchange: Exchange): void {
    this.#causality.workFor(span, () => this.#service.onRequest(request, exchange));
  }
}

class TracedExchange implements Exchange {
  readonly from: NodeId;
  readonly #exchange: Exchange;
  readonly #span: TraceSpan;
  readonly #causality: SpanTracker;

  constructor(exchange: Exchange, span: TraceSpan, causality: SpanTracker) {
    this.from = exchange.from;
    this.#exchange = exchange;
    this.#span = span;
    this.#causality = causality;
  }

  get deadlineMs(): number {
    return this.#exchange.deadlineMs;
  }

  get aborted(): boolean {
    return this.#exchange.aborted;
  }

  onAbort(handler: AbortHandler): void {
    this.#causality.own(this.#span, handler);
    this.#exchange.onAbort(handler);
  }

  reply(response: Message): void {
    this.#causality.end(this.#span, errorIn(response));
    this.#exchange.reply(response);
  }
}

class TracedDisk implements Disk {
  readonly #id: NodeId;
  readonly #disk: Disk;
  readonly #causality: SpanTracker;

  constructor(id: NodeId, disk: Disk, causality: SpanTracker) {
    this.#id = id;
    this.#disk = disk;
    this.#causality = causality;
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
    const cause = this.#causality.current;
    const span = cause && this.#causality.begin(cause, this.#id, { what: `disk ${diskOperation}`, diskOperation });
    return cause === undefined || span === undefined
      ? handler
      : tracedDiskHandler(cause, span, handler, this.#causality);
  }
}

function tracedDiskHandler(
  cause: TraceSpan,
  span: TraceSpan,
  handler: DiskHandler,
  causality: SpanTracker,
): DiskHandler {
  return {
    requestBytes: handler.requestBytes,
    onDisk(tag, result) {
      causality.end(span, result.ok ? '' : result.error);
      causality.workFor(cause, () => handler.onDisk(tag, result));
    },
  };
}

class TracedTrace implements Trace {
  readonly #trace: Trace;
  readonly #causality: SpanTracker;

  constructor(trace: Trace, causality: SpanTracker) {
    this.#trace = trace;
    this.#causality = causality;
  }

  emit(event: TraceEvent): void {
    const request = this.#causality.current?.request;
    if (request !== undefined && request.endMs === null && event.kind === 'operation') {
      request.endMs = this.#causality.nowMs;
      request.status = 'status' in event ? String(event.status) : '';
    }
    this.#trace.emit(event);
  }
}

/** The error in a response; '' on success. */
function errorIn(response: Message): string {
  return 'error' in response && typeof response.error === 'string' ? response.error : '';
}
