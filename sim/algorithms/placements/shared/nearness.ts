import type { PlacementNode } from '../placement.ts';

type Place = Omit<PlacementNode, 'weight'>;

const LEVELS = ['zone', 'rack', 'host', 'id'] as const;

/** Two nodes on one host share three failure domains: zone, rack and host. */
export const SAME_HOST = 3;

/** How many failure domains a node shares with the nearest of the others. It is 0 in another zone. */
export function sharedDomains(node: Place | undefined, others: readonly (Place | undefined)[]): number {
  return Math.max(0, ...others.map((other) => LEVELS.findIndex((level) => other?.[level] !== node?.[level])));
}
