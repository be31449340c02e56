import type {
  AbortHandler,
  CallFailure,
  CallHandler,
  Disk,
  DiskHandler,
  Exchange,
  Host,
  Message,
  Network,
  NodeId,
  Service,
  Timers,
  Trace,
} from '../../host.ts';
import type { Causality, Span } from './causality.ts';

/** Wraps a host to record spans. It changes neither the order nor the content of events, and costs untraced work one comparison. */
export function tracedHost(host: Host, causality: Causality): Host {
  return {
    id: host.id,
    incarnation: host.incarnation,
    clock: host.clock,
    random: host.random,
    timers: tracedTimers(host.timers, causality),
    network: tracedNetwork(host.id, host.network, causality),
    disk: tracedDisk(host.id, host.disk, causality),
    trace: tracedTrace(host.trace, causality),
    abort: (reason) => host.abort(reason),
  };
}

function tracedTimers(timers: Timers, causality: Causality): Timers {
  return {
    after(delayMs, handler, tag) {
      const cause = causality.unfinished;
      if (cause === undefined) return timers.after(delayMs, handler, tag);
      return timers.after(delayMs, { onTimer: () => causality.workFor(cause, () => handler.onTimer(tag)) }, tag);
    },
    cancel: (timer) => timers.cancel(timer),
  };
}

function tracedNetwork(id: NodeId, network: Network, causality: Causality): Network {
  return {
    send: (to, message) => network.send(to, message),
    call(to, request, timeoutMs, handler, tag) {
      const cause = causality.current;
      const span = cause && causality.begin(cause, id, `${request.kind} to ${to}`);
      if (cause === undefined || span === undefined) return network.call(to, request, timeoutMs, handler, tag);
      causality.sent(request, to, span);
      return network.call(to, request, timeoutMs, tracedHandler(cause, span, handler, causality), tag);
    },
    cancel: (call) => network.cancel(call),
    serve: (service) => network.serve(tracedService(id, service, causality)),
  };
}

/** Ends the call's span when the answer arrives, and runs the handler under `cause`. */
function tracedHandler(cause: Span, span: Span, handler: CallHandler, causality: Causality): CallHandler {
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

function tracedService(id: NodeId, service: Service, causality: Causality): Service {
  return {
    onRequest(request, exchange) {
      const call = causality.arrived(request, id);
      const span = call && causality.begin(call, id, `serves ${request.kind}`);
      if (span === undefined) service.onRequest(request, exchange);
      else causality.workFor(span, () => service.onRequest(request, new TracedExchange(exchange, span, causality)));
    },
    onMessage: (message, from) => service.onMessage(message, from),
  };
}

/** A class, since an object literal with getters is slow to make and slows down every place that reads an exchange. */
class TracedExchange implements Exchange {
  readonly from: NodeId;
  readonly #exchange: Exchange;
  readonly #span: Span;
  readonly #causality: Causality;

  constructor(exchange: Exchange, span: Span, causality: Causality) {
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
    this.#exchange.onAbort(handler);
  }

  reply(response: Message): void {
    this.#causality.end(this.#span, errorIn(response));
    this.#exchange.reply(response);
  }
}

function tracedDisk(id: NodeId, disk: Disk, causality: Causality): Disk {
  const follow = (what: string, handler: DiskHandler): DiskHandler => {
    const cause = causality.current;
    const span = cause && causality.begin(cause, id, what);
    if (cause === undefined || span === undefined) return handler;
    return {
      onDisk(tag, result) {
        causality.end(span, result.ok ? '' : result.error);
        causality.workFor(cause, () => handler.onDisk(tag, result));
      },
    };
  };
  return {
    get usedBytes() {
      return disk.usedBytes;
    },
    get capacityBytes() {
      return disk.capacityBytes;
    },
    append: (file, bytes, chargedBytes, handler, tag) =>
      disk.append(file, bytes, chargedBytes, follow('disk append', handler), tag),
    read: (file, offset, lengthBytes, chargedBytes, handler, tag) =>
      disk.read(file, offset, lengthBytes, chargedBytes, follow('disk read', handler), tag),
    sync: (file, handler, tag) => disk.sync(file, follow('disk sync', handler), tag),
    truncate: (file, lengthBytes, handler, tag) =>
      disk.truncate(file, lengthBytes, follow('disk truncate', handler), tag),
    list: (handler, tag) => disk.list(follow('disk list', handler), tag),
    remove: (file, handler, tag) => disk.remove(file, follow('disk remove', handler), tag),
  };
}

function tracedTrace(trace: Trace, causality: Causality): Trace {
  return {
    emit(event) {
      const request = causality.current?.request;
      if (request !== undefined && request.endMs === null && event.kind === 'operation') {
        request.endMs = causality.nowMs;
        request.status = 'status' in event ? String(event.status) : '';
      }
      trace.emit(event);
    },
  };
}

/** '' on success. */
function errorIn(response: Message): string {
  return 'error' in response && typeof response.error === 'string' ? response.error : '';
}
