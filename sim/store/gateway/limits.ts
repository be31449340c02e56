import type { Host, NodeId } from '../../host.ts';
import type { LayerSettings } from './layer-config.ts';
import type { Middleware } from './middleware.ts';

/**
 * Refuses requests whose caller has given up, or will have before an answer can arrive. Work that no caller waits for
 * would keep an overload alive.
 */
export function deadline({ clock }: Host, { deadlineMarginMs }: LayerSettings): Middleware {
  return {
    name: 'deadline',
    handle(context, next) {
      const { aborted, deadlineMs } = context.exchange;
      if (aborted || deadlineMs - deadlineMarginMs <= clock.nowMs()) context.refuse('timeout', 0, 0, 0);
      else next(context);
    },
  };
}

/** Refuses blocks of a declared size beyond a limit (413), before any data node is asked. */
export function maxBody(_host: Host, { maxBodyBytes }: LayerSettings): Middleware {
  return {
    name: 'max-body',
    handle(context, next) {
      const { request } = context;
      if (request.kind === 'gateway.put' && request.body.sizeBytes > maxBodyBytes)
        context.refuse('bad-request', 0, 0, 0);
      else next(context);
    },
  };
}

/** Limits each client's requests in progress, so that none can take the whole gateway. */
export function maxPerClient(_host: Host, { maxInFlightPerClient, retryAfterMs }: LayerSettings): Middleware {
  // Idle clients are removed, so the table does not grow with the number of clients ever seen.
  const counts = new Map<NodeId, number>();
  return {
    name: 'max-per-client',
    handle(context, next) {
      const { from } = context.exchange;
      const inFlight = (counts.get(from) ?? 0) + 1;
      counts.set(from, inFlight);
      if (inFlight > maxInFlightPerClient) context.refuse('overloaded', 0, 0, retryAfterMs);
      else next(context);
    },
    modifyResponse({ exchange: { from } }, reply) {
      const left = (counts.get(from) ?? 0) - 1;
      if (left > 0) counts.set(from, left);
      else counts.delete(from);
      return reply;
    },
  };
}

export function maxInFlight(_host: Host, { maxInFlight: limit, retryAfterMs }: LayerSettings): Middleware {
  let inFlight = 0;
  return {
    name: 'max-in-flight',
    handle(context, next) {
      if (++inFlight > limit) context.refuse('overloaded', 0, 0, retryAfterMs);
      else next(context);
    },
    modifyResponse(_context, reply) {
      inFlight -= 1;
      return reply;
    },
  };
}
