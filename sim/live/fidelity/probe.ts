import { PerformanceObserver, performance } from 'node:perf_hooks';
import type { CallHandler, Exchange, Host, Message } from '../../host.ts';
import { HEADER_BYTES, wireBytes } from '../../simulator/fabric.ts';
import { type DurationSample, machineMs, type ProbeScope, processorMs } from './protocol.ts';

/** A shorter wait for events is only the system call. */
const MIN_SLEEP_MS = 0.02;

type Stamped = Message & { readonly probeSentMs?: number };

/**
 * Measures each hop of the running store at its ports: sending, the way to the peer, handling, timers, disk, garbage
 * collection.
 */
export class LatencyProbe {
  readonly #scope: ProbeScope;
  readonly #collections: PerformanceObserver;
  readonly #samples: DurationSample[] = [];
  #processorMs = 0;
  #awakeMs = 0;
  #idleMs = 0;
  /** The sleep that the present work ended; 0 from the second message on. */
  #sleptMs = 0;
  /** Time spent in the running handler, excluding sends; undefined between handlers. */
  #handlerMs: number | undefined;

  constructor(scope: ProbeScope) {
    this.#scope = scope;
    this.#collections = new PerformanceObserver((list) => {
      const offsetMs = machineMs() - performance.now();
      for (const { startTime, duration } of list.getEntries())
        this.#samples.push({ of: 'stall', ms: duration, sizeBytes: 0, endMs: offsetMs + startTime + duration });
    });
    this.#collections.observe({ entryTypes: ['gc'] });
  }

  close(): void {
    this.#collections.disconnect();
  }

  takeSamples(): DurationSample[] {
    return this.#samples.splice(0);
  }

  /** Leaves the work since the last sample out of the next one. */
  skip(): void {
    if (this.#scope === 'all') this.#lap();
  }

  /** What the process does next with the result, such as verifying it, counts for the message that it sends. */
  onDisk(of: DurationSample['of'], ms: number, sizeBytes: number): void {
    this.#add(of, ms, sizeBytes);
    if (this.#scope === 'waits') return;
    // The helper thread's work, and waking up for its result.
    const beforeMs = this.#processorMs;
    this.#lap();
    this.#add('disk-work', this.#processorMs - beforeMs, sizeBytes, of);
  }

  ports({ network, timers }: Host): Pick<Host, 'network' | 'timers'> {
    if (this.#scope === 'waits') return { network, timers };
    return {
      timers: {
        after: (delayMs, handler, tag) => {
          const onTimer = () =>
            this.#add(
              'timer',
              this.#timeOf(() => handler.onTimer(tag)),
              0,
            );
          return timers.after(delayMs, { onTimer }, tag);
        },
        cancel: (timer) => timers.cancel(timer),
      },
      network: {
        send: (to, message) => this.#send(message, (stamped) => network.send(to, stamped)),
        call: (to, request, timeoutMs, handler, tag) =>
          this.#send(request, (stamped) => network.call(to, stamped, timeoutMs, this.#caller(handler), tag)),
        cancel: (call) => network.cancel(call),
        serve: (service) =>
          network.serve({
            onRequest: (stamped, exchange) =>
              this.#receive('request', stamped, (request) => service.onRequest(request, this.#exchange(exchange))),
            onMessage: (stamped, from) =>
              this.#receive('request', stamped, (message) => service.onMessage(message, from)),
          }),
      },
    };
  }

  #caller(handler: CallHandler): CallHandler {
    return {
      onReply: (tag, stamped) => this.#receive('reply', stamped, (response) => handler.onReply(tag, response)),
      onCallFailed: (tag, failure) => handler.onCallFailed(tag, failure),
    };
  }

  #exchange(exchange: Exchange): Exchange {
    return {
      from: exchange.from,
      deadlineMs: exchange.deadlineMs,
      get aborted() {
        return exchange.aborted;
      },
      onAbort: (handler) => exchange.onAbort(handler),
      reply: (response) => this.#send(response, (stamped) => exchange.reply(stamped)),
    };
  }

  #send<Result>(message: Message, send: (stamped: Stamped) => Result): Result {
    if (this.#handlerMs !== undefined) this.#handlerMs += this.#lap();
    const result = send({ ...message, probeSentMs: machineMs() });
    this.#add('send', this.#lap(), wireBytes(message) - HEADER_BYTES);
    this.#sleptMs = 0;
    return result;
  }

  #receive(
    of: 'request' | 'reply',
    { probeSentMs = 0, ...message }: Stamped,
    handle: (message: Message) => void,
  ): void {
    const sizeBytes = wireBytes(message) - HEADER_BYTES;
    this.#sleptMs = 0;
    const readingMs = this.#lap();
    const sleptMs = this.#sleptMs;
    this.#add('hop', Math.max(0, machineMs() - readingMs - probeSentMs), sizeBytes);
    this.#add(of, readingMs + this.#timeOf(() => handle(message)), sizeBytes, message.kind, sleptMs);
  }

  #timeOf(handler: () => void): number {
    this.#handlerMs = 0;
    handler();
    const ms = this.#handlerMs + this.#lap();
    this.#handlerMs = undefined;
    return ms;
  }

  /**
   * Work of the main thread since the last lap. Processor time also counts helper threads, and time awake also counts
   * waiting for a core, so the lesser of the two is nearest.
   */
  #lap(): number {
    const idleMs = performance.nodeTiming.idleTime;
    const usedMs = processorMs();
    const awakeMs = performance.now() - idleMs;
    if (idleMs - this.#idleMs > MIN_SLEEP_MS) this.#sleptMs = idleMs - this.#idleMs;
    this.#idleMs = idleMs;
    const ms = Math.min(usedMs - this.#processorMs, awakeMs - this.#awakeMs);
    this.#processorMs = usedMs;
    this.#awakeMs = awakeMs;
    return Math.max(0, ms);
  }

  #add(of: DurationSample['of'], ms: number, sizeBytes: number, kind = '', sleptMs = this.#sleptMs): void {
    this.#samples.push({ of, kind, ms, sizeBytes, sleptMs, endMs: machineMs() });
  }
}
