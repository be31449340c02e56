/** A request is routed by at most two maps: the current one, and a newer one if that proves outdated. */
const MAPS = 2;

/**
 * The most requests to data nodes that a gateway makes for one request of a client: one to each owner by each map.
 *
 * @param owners - The partition's replicas, for a write with its joining nodes; the larger number of the two maps.
 */
export function mostAttempts(owners: number): number {
  return MAPS * owners;
}
