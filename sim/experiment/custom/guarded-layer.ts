import { z } from 'zod';
import { completed, foundAndAccepted } from '../../algorithms/algorithm.ts';
import type { Backend } from '../../algorithms/balancers/balancer.ts';
import type { Timers } from '../../host.ts';
import type { LayerDefinition, Middleware, Next } from '../../store/gateway/middleware.ts';
import type { RequestContext } from '../../store/gateway/request-context.ts';
import { GATEWAY_ERRORS, type GatewayReply } from '../../store/messages/gateway.ts';
import type { CustomLayer } from '../schema/custom-parts.ts';
import { formatReturnedValue, PluginCallGuard, type PluginMethod } from './call-guard.ts';

/** Wraps a gateway layer so that every call is checked against its contract. A violation throws a PluginError. */
export function guardedLayer(definition: CustomLayer): LayerDefinition {
  return {
    ...completed(definition),
    create(context, options) {
      const globals = { random: context.random, nowMs: () => context.clock.nowMs() };
      const guard = new PluginCallGuard('layer', definition.name, globals);
      const timers: Timers = {
        after: (delayMs, handler, tag) =>
          context.timers.after(delayMs, { onTimer: () => guard.run('onTimer', () => handler.onTimer(tag)) }, 0),
        cancel: (timer) => context.timers.cancel(timer),
      };
      const build = () => definition.create({ ...context, timers }, options);
      return new GuardedLayer(definition.name, guard.createAny(build, ['handle', 'director', 'modifyResponse']), guard);
    },
  };
}

const count = z.int().min(0);
const reply = z.object({ attempts: count, epoch: count });
const refusal = reply.extend({ error: z.enum(GATEWAY_ERRORS), retryAfterMs: z.number().min(0).optional() });
const SUCCESS = {
  'gateway.get': z.object({
    kind: z.enum(['gateway.data', 'gateway.error']),
    body: z.object({ sizeBytes: count, bytes: z.instanceof(Uint8Array) }),
    checksum: z.number(),
    served: z.string(),
    ...reply.shape,
  }),
  'gateway.put': z.object({
    kind: z.enum(['gateway.stored', 'gateway.error']),
    acked: z.array(z.string()),
    ...reply.shape,
  }),
};

class GuardedLayer implements Middleware {
  readonly name: string;
  readonly #inner: Partial<Middleware>;
  readonly #guard: PluginCallGuard;

  constructor(name: string, inner: Partial<Middleware>, guard: PluginCallGuard) {
    this.name = name;
    this.#inner = inner;
    this.#guard = guard;
  }

  handle(context: RequestContext, next: Next): void {
    if (this.#inner.handle === undefined) return next(context);
    const checkedNext: Next = (passed) => {
      if (passed?.constructor !== context.constructor)
        throw this.#guard.failure('handle', `passed ${formatReturnedValue(passed)} to next; accepted: next(context)`);
      next(passed);
    };
    this.#run('handle', context, () => this.#inner.handle?.(context, checkedNext));
  }

  director(context: RequestContext, replicas: readonly Backend[]): readonly Backend[] {
    if (this.#inner.director === undefined) return replicas;
    const copies: readonly Backend[] = replicas.map(({ id, index, zone, weight, inFlight }) =>
      Object.freeze({ id, index, zone, weight, inFlight }),
    );
    const kept = this.#run('director', context, () => this.#inner.director?.(context, [...copies]));
    if (!Array.isArray(kept) || !kept.every((replica) => copies.includes(replica)))
      throw this.#guard.failure(
        'director',
        `returned ${formatReturnedValue(kept)}; accepted: a list of replicas that it was given`,
      );
    return replicas.filter((_, i) => kept.includes(copies[i]));
  }

  modifyResponse(context: RequestContext, original: GatewayReply): GatewayReply {
    // An invalid reply at this point can only come from this layer's `handle`, since inner layers were checked already.
    this.#check('handle', context, original);
    if (this.#inner.modifyResponse === undefined) return original;
    const modified =
      this.#run('modifyResponse', context, () => this.#inner.modifyResponse?.(context, original)) ?? original;
    this.#check('modifyResponse', context, modified);
    return modified;
  }

  /**
   * Runs a method of the layer, and fails it if it changes the request. The simulator shares a request's objects with
   * client and metadata, so a change would reach them without a message.
   */
  #run<Result>(call: PluginMethod, context: RequestContext, work: () => Result): Result {
    const request = () => JSON.stringify({ ...context.request, body: undefined });
    const before = request();
    const result = this.#guard.run(call, work);
    if (request() !== before) throw this.#guard.failure(call, 'changed the request; accepted: reading it');
    return result;
  }

  #check(call: PluginMethod, { request }: RequestContext, answer: GatewayReply | undefined): void {
    const schema = answer?.kind === 'gateway.error' ? refusal : SUCCESS[request.kind];
    const [issue] = schema.safeParse(answer).error?.issues ?? [];
    if (issue === undefined) return;
    const place = ['reply', ...issue.path].join('.');
    throw this.#guard.failure(call, `gave an invalid ${place}: ${foundAndAccepted(answer, issue)}`);
  }
}
