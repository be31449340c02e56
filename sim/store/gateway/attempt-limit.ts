import type { GatewayRequest } from '../messages/gateway.ts';

/** A request is routed by at most two maps: the current one, and a newer one if that proves outdated. */
const MAPS = 2;

/**
 * The most requests to data nodes that a gateway makes for one request of a client. A read tries each replica at most once for
 * each map, and at most `maxAttempts` of them; a write goes to each owner at most once for each map. Over all requests, the retry
 * budget limits those beyond the first round: by default to `burst + ratio × requests`.
 *
 * @param owners - Number of the partition's replicas, for a write with its joining nodes; the larger number of the two maps.
 */
export function mostAttempts(
  request: GatewayRequest['kind'],
  { maxAttempts }: { readonly maxAttempts: number },
  owners: number,
): number {
  return MAPS * (request === 'gateway.get' ? Math.min(maxAttempts, owners) : owners);
}
