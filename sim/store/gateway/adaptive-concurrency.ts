import type { Host } from '../../host.ts';
import { GradientLimit } from './gradient-limit.ts';
import type { LayerSettings } from './layer-config.ts';
import type { Middleware } from './middleware.ts';

/**
 * Sheds load by a limit that follows latency ({@link GradientLimit}). Writes are shed first, beyond a share of the
 * limit: a write costs every replica a sync where a read costs one replica a look-up, and a reader waits for its answer
 * now.
 */
export function adaptiveConcurrency(
  host: Host,
  { adaptiveConcurrency: config, retryAfterMs }: LayerSettings,
): Middleware {
  const limit = new GradientLimit(config);
  let inFlight = 0;
  return {
    name: 'adaptive-concurrency',
    handle(context, next) {
      inFlight += 1;
      context.arrivedMs = host.clock.nowMs();
      const share = context.request.kind === 'gateway.put' ? config.writeShare : 1;
      if (inFlight > limit.limit * share) context.refuse('overloaded', 0, 0, retryAfterMs);
      else next(context);
    },
    modifyResponse({ request, arrivedMs }, reply) {
      // A request that was refused before it was sent says nothing about latency.
      if (reply.attempts > 0) {
        const kind = request.kind === 'gateway.put' ? 'write' : 'read';
        limit.sample(kind, host.clock.nowMs() - arrivedMs, inFlight);
      }
      inFlight -= 1;
      return reply;
    },
  };
}
