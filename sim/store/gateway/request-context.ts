import type { Backend } from '../../algorithms/balancers/balancer.ts';
import type { Exchange } from '../../host.ts';
import type { GatewayError, GatewayReply, GatewayRequest } from '../messages/gateway.ts';
import { isTransient } from './errors.ts';
import type { GatewayMetrics } from './metrics.ts';

/** What a layer may do to a request that has passed it. */
export interface LayerHooks {
  /**
   * Narrows the replicas among which the balancer picks, before each attempt at a read. If it keeps none, all stay.
   * Writes always go to all replicas.
   */
  director?(context: RequestContext, replicas: readonly Backend[]): readonly Backend[];
  /** Returns the answer, or another in its place. Called once for each request that it let in. */
  modifyResponse?(context: RequestContext, reply: GatewayReply): GatewayReply;
}

/**
 * One request on its way through the gateway: the middleware that it has passed, and the exchange that wants an answer.
 *
 * @example `const keyOf = (context: RequestContext) => context.request.key`
 */
export class RequestContext {
  readonly request: GatewayRequest;
  readonly exchange: Exchange;
  /** When it arrived, on the gateway's monotonic clock; only for layers that have noted it. */
  arrivedMs = 0;
  /** How many layers have been entered; the answer passes back through exactly these. */
  depth = 0;
  readonly #layers: readonly LayerHooks[];
  readonly #metrics: Pick<GatewayMetrics, 'onAnswer'>;
  #answered = false;

  constructor(
    request: GatewayRequest,
    exchange: Exchange,
    layers: readonly LayerHooks[],
    metrics: Pick<GatewayMetrics, 'onAnswer'>,
  ) {
    this.request = request;
    this.exchange = exchange;
    this.#layers = layers;
    this.#metrics = metrics;
  }

  get answered(): boolean {
    return this.#answered;
  }

  /** The replicas that the `director` hooks of the layers keep, outermost first. */
  direct<Replica extends Backend>(replicas: readonly Replica[]): readonly Replica[] {
    let left = replicas;
    for (const layer of this.#layers) {
      const kept = layer.director?.(this, left);
      if (kept !== undefined && kept.length > 0) left = left.filter((replica) => kept.includes(replica));
    }
    return left;
  }

  /**
   * Passes `reply` back through the layers that were entered, innermost first, and sends it. @throws Error when called
   * twice.
   */
  answer(reply: GatewayReply): void {
    if (this.#answered) throw new Error(`${this.request.kind}: a request was answered twice`);
    this.#answered = true;
    let final = reply;
    for (let layer = Math.min(this.depth, this.#layers.length) - 1; layer >= 0; layer--) {
      final = this.#layers[layer]?.modifyResponse?.(this, final) ?? final;
    }
    this.#metrics.onAnswer(final);
    this.exchange.reply(final);
  }

  /** Answers with an error; `retryAfterMs` is sent with transient errors only. */
  refuse(error: GatewayError, attempts: number, epoch: number, retryAfterMs: number): void {
    this.answer({
      kind: 'gateway.error',
      error,
      attempts,
      epoch,
      retryAfterMs: isTransient(error) ? retryAfterMs : undefined,
    });
  }
}
