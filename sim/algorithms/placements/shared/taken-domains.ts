import type { PlacementNode } from '../placement.ts';
import { domainsOf } from './domains.ts';

/** Zones, racks, hosts, and the nodes themselves. */
const levels = 4;

/** Tracks which failure domains of each level the current lookup has used. */
export class TakenDomains {
  /** For each level, each node's domain as a dense number. */
  readonly #domains: readonly Int32Array[];
  /** For each level, the number of domains in each zone. */
  readonly #domainsInZone: readonly Int32Array[];
  /** For each level, the number of the last lookup that took a node in the domain. */
  readonly #lastUse: readonly Float64Array[];
  /** For each level, the number of domains in each zone that this lookup took a node in. */
  readonly #usedInZone: readonly Int32Array[];
  #lookUp = 0;

  constructor(nodes: readonly PlacementNode[]) {
    const [zones, racks, hosts] = domainsOf(nodes);
    this.#domains = [zones, racks, hosts, Int32Array.from(nodes, (_, place) => place)];
    this.#domainsInZone = this.#domains.map((domains) => countInZones(zones, domains));
    this.#lastUse = this.#domains.map(() => new Float64Array(nodes.length));
    this.#usedInZone = this.#domainsInZone.map((zonesOfLevel) => new Int32Array(zonesOfLevel.length));
  }

  clear(): void {
    this.#lookUp++;
    for (const used of this.#usedInZone) used.fill(0);
  }

  /** Replicas in the emptiest zone that has an unused domain on this level; undefined if no zone has one. */
  fewestReplicas(level: number): number | undefined {
    const available = this.#domainsInZone[level];
    const used = this.#usedInZone[level];
    const replicas = this.#usedInZone[levels - 1];
    if (available === undefined || used === undefined || replicas === undefined) {
      throw new RangeError('candidates: ended before enough replicas were found');
    }
    let fewest: number | undefined;
    for (let zone = 0; zone < available.length; zone++) {
      if ((used[zone] ?? 0) >= (available[zone] ?? 0)) continue;
      const here = replicas[zone] ?? 0;
      if (fewest === undefined || here < fewest) fewest = here;
    }
    return fewest;
  }

  /** Takes the node, if its domain on this level is unused and its zone has this many replicas. */
  take(node: number, level: number, replicas: number): boolean {
    const zone = this.#domains[0]?.[node] ?? 0;
    if (this.#lastUse[level]?.[this.#domains[level]?.[node] ?? 0] === this.#lookUp) return false;
    if (this.#usedInZone[levels - 1]?.[zone] !== replicas) return false;
    this.#mark(node, zone);
    return true;
  }

  /** Whether some of these nodes share a domain of this level. */
  areShared(nodes: readonly number[], level: number): boolean {
    return new Set(nodes.map((node) => this.#domains[level]?.[node])).size < nodes.length;
  }

  #mark(node: number, zone: number): void {
    for (let level = 0; level < levels; level++) {
      const domain = this.#domains[level]?.[node] ?? 0;
      const lastUse = this.#lastUse[level];
      const inZone = this.#usedInZone[level];
      if (lastUse === undefined || inZone === undefined || lastUse[domain] === this.#lookUp) continue;
      lastUse[domain] = this.#lookUp;
      inZone[zone] = (inZone[zone] ?? 0) + 1;
    }
  }
}

function countInZones(zones: Int32Array, domains: Int32Array): Int32Array {
  const counts = new Int32Array(new Set(zones).size);
  const counted = new Set<number>();
  domains.forEach((domain, node) => {
    if (counted.has(domain)) return;
    counted.add(domain);
    const zone = zones[node] ?? 0;
    counts[zone] = (counts[zone] ?? 0) + 1;
  });
  return counts;
}
