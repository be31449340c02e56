/** How a gateway spreads its requests over the zones of the backends. */
export interface ZoneShares {
  /** Requests per 10,000 that stay in the local zone; undefined if zones are ignored. */
  readonly local: number | undefined;
  /** Spare capacity of each zone beyond its local traffic, in 1/10,000 of the total; 0 for the local zone. */
  readonly residual: readonly number[];
}

const WHOLE = 10_000;
const blind: ZoneShares = { local: undefined, residual: [] };

/**
 * Envoy's zone-aware routing. A zone with at least as large a share of the backends as of the gateways keeps all its requests; one with a
 * smaller share keeps what its backends can take of them, and spills the rest over the zones that have room, in proportion to it. If all
 * gateways have as much traffic, all backends then get as much.
 *
 * Source: Envoy, `load_balancer_impl.cc`, `regenerateLocalityRoutingStructures`, with its whole-number shares.
 *
 * @param zones - The zones of the backends, the gateway's own anywhere among them or not at all.
 * @param backends - How many backends each of these zones has.
 * @param gateways - The zones of all gateways.
 * @param own - The zone of this one.
 * @param minClusterSize - Fewer backends than that are too few to look at zones.
 */
export function zoneShares(
  zones: readonly string[],
  backends: readonly number[],
  gateways: readonly string[],
  own: string,
  minClusterSize: number,
): ZoneShares {
  if (whyZonesIgnored(zones, backends, gateways, own, minClusterSize) !== undefined) return blind;
  const total = sum(backends);
  const upstream = backends.map((count) => Math.floor((WHOLE * count) / total));
  const local = zones.map((zone) =>
    Math.floor((WHOLE * gateways.filter((other) => other === zone).length) / gateways.length),
  );
  const home = zones.indexOf(own);
  const [here, wanted] = [upstream[home] ?? 0, local[home] ?? 0];
  const residual = zones.map((_, i) => (i === home ? 0 : Math.max(0, (upstream[i] ?? 0) - (local[i] ?? 0))));
  if (home >= 0 && here > 0 && here >= wanted) return { local: WHOLE, residual };
  return { local: wanted > 0 ? Math.floor((here * WHOLE) / wanted) : 0, residual };
}

/** Why zones are ignored, for the arguments of {@link zoneShares}; undefined if they are not. */
export function whyZonesIgnored(
  zones: readonly string[],
  backends: readonly number[],
  gateways: readonly string[],
  own: string,
  minClusterSize: number,
): string | undefined {
  if (zones.length < 2) return 'all data nodes stand in one zone';
  if (new Set(gateways).size < 2) return 'all gateways stand in one zone';
  if (!gateways.includes(own)) return 'the zone of the gateway is not among those of the gateways';
  const total = sum(backends);
  return total < minClusterSize ? `there are ${total} data nodes, and it takes ${minClusterSize}` : undefined;
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
