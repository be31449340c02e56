import type { Clock, TimerHandler, Timers, Trace } from '../../../host.ts';
import type { MetadataReply, MetadataRequest } from '../../../store/messages/metadata.ts';
import type { MetadataHandler } from '../../../store/metadata/channel.ts';

const DEADLINE_MS = 10_000;
const RETRY_MS = 1_000;
const MAX_TRIES = 10;
/**
 * An order that replaces an earlier order is repeated after this delay, by when the earlier order cannot still be in
 * flight.
 */
const CONFIRM_MS = DEADLINE_MS + 5_000;

/** The client from which orders are sent. */
export interface AdminClient {
  readonly host: { readonly clock: Clock; readonly timers: Timers; readonly trace: Trace };
  readonly metadata: { ask(request: MetadataRequest, deadlineMs: number, handler: MetadataHandler, tag: number): void };
}

export interface AdminAccess {
  /** The client that is best placed to reach metadata now. */
  readonly console: AdminClient | undefined;
}

/** Whether a refused order is dropped or retried. */
type RetryPolicy = 'until refused' | 'until accepted';

interface Order {
  readonly request: MetadataRequest;
  readonly retry: RetryPolicy;
  /** The client of the last try. */
  console: AdminClient;
  tries: number;
  /** Whether the order is sent once more after it succeeds, because it replaces an earlier order. */
  readonly confirm: boolean;
  done: boolean;
  refusal?: string;
  send(): void;
}

/** The newest order on each subject, per cluster. Superseded orders are not retried. */
const newest = new WeakMap<AdminAccess, Map<string, Order>>();

/**
 * Sends an operator's orders. An unanswered order is retried unless a newer order has the same subject. An order that
 * replaces another is repeated later, so that a late arrival of the first cannot undo it.
 */
export class AdminCommandSender implements MetadataHandler, TimerHandler {
  /** The number of orders that metadata has carried out. */
  accepted = 0;
  readonly #cluster: AdminAccess | undefined;
  readonly #orders: Order[] = [];

  constructor(cluster: AdminAccess | undefined) {
    this.#cluster = cluster;
  }

  /** Why metadata refused an order. A refused `undrain` does not count, since the drain may have finished already. */
  get refusal(): string | undefined {
    return this.#orders.find(({ done, refusal, request }) => !done && refusal && request.kind !== 'admin.undrain')
      ?.refusal;
  }

  /** Sends an order to metadata. Orders are idempotent, so retries are safe. */
  give(request: MetadataRequest, retry: RetryPolicy = 'until refused'): void {
    const console = this.#cluster?.console;
    if (console === undefined) throw new Error(`${request.kind}: no client to give the order from`);
    const subject = subjectOf(request);
    const confirm = subject !== undefined && this.#newest().has(subject);
    const tag = this.#orders.length;
    const order = { request, retry, console, tries: 0, confirm, done: false, send: () => this.onTimer(tag) };
    if (subject !== undefined) this.#newest().set(subject, order);
    this.#orders.push(order);
    order.send();
  }

  onTimer(tag: number): void {
    const order = this.#orders[tag];
    if (order === undefined || order.tries >= MAX_TRIES || this.#successor(order) !== undefined) return;
    order.tries += 1;
    order.console = this.#cluster?.console ?? order.console;
    const { console, request } = order;
    console.metadata.ask(request, console.host.clock.nowMs() + DEADLINE_MS, this, tag);
  }

  onMetadata(tag: number, reply: MetadataReply): void {
    const order = this.#orders[tag];
    if (order !== undefined && reply.kind === 'admin.refused') order.refusal = reply.detail;
    if (reply.kind === 'admin.done') this.#onDone(tag);
    else if (reply.kind === 'metadata.unavailable' || reply.kind === 'metadata.unknown') this.#retry(tag);
    else if (reply.kind === 'admin.refused' && order?.retry === 'until accepted') this.#retry(tag);
  }

  onMetadataFailed(tag: number): void {
    this.#retry(tag);
  }

  #newest(): Map<string, Order> {
    if (this.#cluster === undefined) return new Map<string, Order>();
    const known = newest.get(this.#cluster) ?? new Map<string, Order>();
    newest.set(this.#cluster, known);
    return known;
  }

  #successor(order: Order): Order | undefined {
    const latest = this.#newest().get(subjectOf(order.request) ?? '');
    return latest === order ? undefined : latest;
  }

  #onDone(tag: number): void {
    const order = this.#orders[tag];
    if (order === undefined || order.done) return;
    order.done = true;
    this.accepted += 1;
    // This order may have arrived after the order that replaces it, so the newer order is sent again.
    this.#successor(order)?.send();
    if (order.confirm) this.#retry(tag, CONFIRM_MS);
  }

  #retry(tag: number, afterMs = RETRY_MS): void {
    this.#orders[tag]?.console.host.timers.after(afterMs, this, tag);
  }
}

/**
 * The setting that an order changes; a later order on the same subject replaces it. Undefined for orders that are never
 * replaced.
 */
function subjectOf(request: MetadataRequest): string | undefined {
  switch (request.kind) {
    case 'admin.drain':
    case 'admin.undrain':
      return `stay of ${request.node}`;
    case 'admin.weight':
      return `weight of ${request.node}`;
    case 'admin.replication':
      return 'copies';
    case 'admin.pause':
      return `pause of ${request.what}`;
    default:
      return undefined;
  }
}
