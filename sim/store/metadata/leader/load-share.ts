import type { NodeHealth } from '../../messages/metadata.ts';

/** A node with this many times the traffic of the others is hot. */
const hotFactor = 1.5;

/**
 * Whether a node has so much more traffic than the others that this alone may make it slow, or make it refuse requests.
 * It is not unhealthy, and taking its traffic away would only overload the next node.
 */
export function isHot(health: NodeHealth, all: readonly NodeHealth[]): boolean {
  const others = all.filter(({ node }) => node !== health.node).map(({ attempts }) => attempts);
  return others.length > 0 && health.attempts > hotFactor * median(others);
}

/** The lower median; 0 for an empty list. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[(sorted.length - 1) >> 1] ?? 0;
}
