/** How a gateway spreads its requests over the zones of the backends. */
export interface ZoneShares {
  /** Requests per 10,000 that stay in the local zone; undefined if zones are ignored. */
  readonly local: number | undefined;
  /** Spare capacity of each zone beyond its local traffic, in 1/10,000 of the total; 0 for the local zone. */
  readonly residual: readonly number[];
  readonly offBecause?: string;
}

const WHOLE = 10_000;

/**
 * Envoy's zone-aware routing. A zone with at least as large a share of the backends as of the gateways keeps all its
 * requests; one with a smaller share keeps what its backends can take of them, and spills the rest over the zones that
 * have room, in proportion to it. If all gateways have as much traffic, all backends then get as much.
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
  const total = backends.reduce((sum, count) => sum + count, 0);
  const off = (offBecause: string) => ({ local: undefined, residual: [], offBecause });
  if (zones.length < 2) return off('all data nodes are in one zone (list several in cluster.zones)');
  if (!gateways.includes(own)) return off('the zone of the gateway is not among those of the gateways');
  // Both reasons are given, or the user would remove one only to meet the other.
  const reasons = [
    new Set(gateways).size < 2 && 'all gateways are in one zone (raise cluster.gateways.count to have one in each)',
    total < minClusterSize &&
      `there are ${total} data nodes, and zone routing needs ${minClusterSize} (set its option minClusterSize to 1)`,
  ].filter((reason) => reason !== false);
  if (reasons.length > 0) return off(reasons.join('; '));
  const upstream = backends.map((count) => Math.floor((WHOLE * count) / total));
  const local = zones.map((zone) =>
    Math.floor((WHOLE * gateways.filter((other) => other === zone).length) / gateways.length),
  );
  const home = zones.indexOf(own);
  const here = upstream[home] ?? 0;
  const wanted = local[home] ?? 0;
  const residual = zones.map((_, i) => (i === home ? 0 : Math.max(0, (upstream[i] ?? 0) - (local[i] ?? 0))));
  if (home >= 0 && here > 0 && here >= wanted) return { local: WHOLE, residual };
  return { local: wanted > 0 ? Math.floor((here * WHOLE) / wanted) : 0, residual };
}
