import { lowerMedian } from '../../../base/collections.ts';
import type { NodeHealth } from '../../messages/metadata.ts';

/** A node with this many times the traffic of the others is hot. */
const hotFactor = 1.5;

/**
 * Whether a node has so much more traffic than the others that this alone may make it slow, or make it refuse requests.
 * It is not unhealthy, and taking its traffic away would only overload the next node.
 */
export function isHot(health: NodeHealth, all: readonly NodeHealth[]): boolean {
  const others = all.filter(({ node }) => node !== health.node).map(({ attempts }) => attempts);
  return health.attempts > hotFactor * (lowerMedian(others) ?? Infinity);
}
