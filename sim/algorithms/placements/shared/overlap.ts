import type { PlacementNode } from '../placement.ts';
import { domainsOf } from './domains.ts';

/**
 * Scores the failure-domain overlap of a further replica, by the rules of `Spread`, for tables that are filled one replica at a time.
 * First it counts whether the zone is new, or else the rack, or else the host; then how many replicas the zone has.
 */
export class Overlap {
  readonly #zones: Int32Array;
  readonly #racks: Int32Array;
  readonly #hosts: Int32Array;
  readonly #inZone: Int32Array;
  readonly #inRack: Int32Array;
  readonly #onHost: Int32Array;

  constructor(nodes: readonly PlacementNode[]) {
    [this.#zones, this.#racks, this.#hosts] = domainsOf(nodes);
    this.#inZone = new Int32Array(nodes.length);
    this.#inRack = new Int32Array(nodes.length);
    this.#onHost = new Int32Array(nodes.length);
  }

  clear(): void {
    this.#inZone.fill(0);
    this.#inRack.fill(0);
    this.#onHost.fill(0);
  }

  /** Adds a replica on the node at `place`; −1 removes it. */
  count(place: number, by: 1 | -1 = 1): void {
    for (const [domains, counts] of [
      [this.#zones, this.#inZone],
      [this.#racks, this.#inRack],
      [this.#hosts, this.#onHost],
    ] as const) {
      const domain = domains[place] ?? 0;
      counts[domain] = (counts[domain] ?? 0) + by;
    }
  }

  /** Lower is better; 0 means a new zone. */
  cost(place: number): number {
    const inZone = this.#inZone[this.#zones[place] ?? 0] ?? 0;
    if (inZone === 0) return 0;
    const level =
      (this.#inRack[this.#racks[place] ?? 0] ?? 0) === 0
        ? 1
        : (this.#onHost[this.#hosts[place] ?? 0] ?? 0) === 0
          ? 2
          : 3;
    return level * 0x100000 + inZone;
  }
}
