import { z } from 'zod';
import type { RandomStream } from '../../host.ts';
import type { Backend, Balancer, BalancerContext, BalancerDefinition, GatewaySeat } from './balancer.ts';
import { createWithin, type InnerBalancers, Narrowing, type WithinOptions, withinOptions } from './shared/narrowing.ts';
import { type ZoneShares, zoneShares } from './shared/zone-shares.ts';

interface ZoneAwareOptions extends WithinOptions {
  readonly minClusterSize: number;
  readonly routingEnabled: number;
}

/**
 * Chooses a zone for each request, and leaves the choice among the eligible backends of that zone to another balancer.
 * Shares come from the whole table; a request goes only to zones that have an eligible backend, the own one first, then
 * one of those with room, then any.
 */
class ZoneAware extends Narrowing {
  readonly #random: RandomStream;
  readonly #seat: GatewaySeat;
  readonly #options: ZoneAwareOptions;
  #shares: ZoneShares = { local: undefined, residual: [] };
  offBecause: string | undefined;
  /** Index of the local zone; −1 if it has no backend. */
  #home = -1;
  /** Zone of each backend, by table index. */
  #zoneOf = new Int32Array(0);
  /** Eligible backends of each zone, during a pick. */
  #counts = new Int32Array(0);

  constructor(context: BalancerContext, chosen: ZoneAwareOptions, inner: Balancer) {
    super(inner);
    this.#random = context.random;
    this.#seat = context.seat ?? { zone: '', position: 0, zones: [''] };
    this.#options = chosen;
  }

  override update(backends: readonly Backend[]): void {
    const zones = [...new Set(backends.map(({ zone }) => zone))].sort();
    const { zone: own, zones: gateways } = this.#seat;
    const counts = zones.map((zone) => backends.filter((backend) => backend.zone === zone).length);
    const { minClusterSize } = this.#options;
    this.#shares = zoneShares(zones, counts, gateways, own, minClusterSize);
    this.offBecause = this.#shares.offBecause;
    this.#home = zones.indexOf(own);
    this.#zoneOf = new Int32Array(backends.length);
    for (const { index, zone } of backends) this.#zoneOf[index] = zones.indexOf(zone);
    this.#counts = new Int32Array(zones.length);
    super.update(backends);
  }

  protected narrow(backends: readonly Backend[], kept: Backend[]): number {
    if (backends.length < 2 || this.#shares.local === undefined) return 0;
    if (this.#random.below(100) >= this.#options.routingEnabled) return 0;
    this.#counts.fill(0);
    for (const backend of backends) {
      const zone = this.#zoneOf[backend.index] ?? 0;
      this.#counts[zone] = (this.#counts[zone] ?? 0) + 1;
    }
    const zone = this.#drawZone(this.#shares.local);
    let count = 0;
    for (const backend of backends) if (this.#zoneOf[backend.index] === zone) kept[count++] = backend;
    return count;
  }

  /** A zone that has an eligible backend; −1 where no zone with an eligible one has room. */
  #drawZone(local: number): number {
    const counts = this.#counts;
    if ((counts[this.#home] ?? 0) > 0 && this.#random.below(10_000) < local) return this.#home;
    const { residual } = this.#shares;
    let room = 0;
    for (let zone = 0; zone < counts.length; zone++) if ((counts[zone] ?? 0) > 0) room += residual[zone] ?? 0;
    if (room === 0) return -1;
    let drawn = this.#random.below(room);
    for (let zone = 0; zone < counts.length; zone++) {
      if ((counts[zone] ?? 0) === 0) continue;
      drawn -= residual[zone] ?? 0;
      if (drawn < 0) return zone;
    }
    return -1;
  }
}

export function zoneAwareOver(inner: InnerBalancers): BalancerDefinition<ZoneAwareOptions> {
  return {
    name: 'zone-aware',
    summary:
      'Keeps requests in the gateway’s zone as far as the backends there can take them, and spills the rest over zones with room.',
    source: 'Envoy, zone-aware routing, load_balancer_impl.cc: local percentage and residual capacity.',
    complexity: 'Pick O(eligible + zones) and that of the balancer inside; memory O(backends).',
    weakness:
      'Assumes equal traffic on all gateways and equal capacity on all backends; a hot zone stays hot. Where no zone with an eligible backend has room, zones no longer count.',
    options: z.strictObject({
      ...withinOptions(inner, 'random'),
      minClusterSize: z.int().min(1).default(6).describe('With fewer backends, zones are ignored.'),
      routingEnabled: z.int().min(0).max(100).default(100).describe('Percentage of requests that are routed by zone.'),
    }),
    create: (context, chosen) => new ZoneAware(context, chosen, createWithin(inner, chosen, context)),
  };
}
