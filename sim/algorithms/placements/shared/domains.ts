import type { PlacementNode } from '../placement.ts';

/** For each node a number: nodes of one domain have the same, from 0 in order of appearance. */
type Domains = Int32Array;

/** The failure domains: zones, racks and hosts. A rack's name counts within its zone, a host's within its rack. */
export function domainsOf(nodes: readonly PlacementNode[]): readonly [zones: Domains, racks: Domains, hosts: Domains] {
  const zones = numbered(nodes.map(({ zone }) => zone));
  const racks = numbered(nodes.map(({ rack }, place) => `${zones[place]} ${rack}`));
  const hosts = numbered(nodes.map(({ host }, place) => `${racks[place]} ${host}`));
  return [zones, racks, hosts];
}

function numbered(names: readonly string[]): Domains {
  const numbers = new Map<string, number>();
  return Int32Array.from(names, (name) => {
    const number = numbers.get(name) ?? numbers.size;
    numbers.set(name, number);
    return number;
  });
}

/**
 * Scores the failure-domain overlap of a further replica, by the rules of `Spread`, for tables that are filled one
 * replica at a time. First it counts whether the zone is new, or else the rack, or else the host; then how many
 * replicas the zone has.
 */
export class Overlap {
  /** For zones, racks and hosts: the domain of each node, and the replicas in each domain. */
  readonly #levels: readonly { readonly domains: Int32Array; readonly counts: Int32Array }[];

  constructor(nodes: readonly PlacementNode[]) {
    this.#levels = domainsOf(nodes).map((domains) => ({ domains, counts: new Int32Array(nodes.length) }));
  }

  clear(): void {
    for (const { counts } of this.#levels) counts.fill(0);
  }

  /** Adds a replica on the node at `place`; −1 removes it. */
  count(place: number, by: 1 | -1 = 1): void {
    for (const { domains, counts } of this.#levels) {
      const domain = domains[place] ?? 0;
      counts[domain] = (counts[domain] ?? 0) + by;
    }
  }

  /** Lower is better; 0 means a new zone. */
  cost(place: number): number {
    let cost = 0;
    for (const { domains, counts } of this.#levels) {
      const replicas = counts[domains[place] ?? 0] ?? 0;
      if (replicas === 0) break;
      cost += 0x100000 + (cost === 0 ? replicas : 0);
    }
    return cost;
  }
}
