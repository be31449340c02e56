import { sumSimple } from 'simple-statistics';
import { log1p } from '../../base/math.ts';
import type { RandomStream } from '../../host.ts';
import { domainsOf, type FailureEvent, type Hazard, type HazardEffect, type Model } from './model.ts';
import { weightedDraw } from './statistics.ts';

/** The nodes that are always destroyed together, such as the disks of one host. */
type Unit = readonly number[];

/** Draws the events of one hazard in one cluster. */
export class FailureSource {
  readonly hazard: Hazard;
  /** The number of events a year, summed over all domains. */
  readonly perYear: number;
  readonly #domainOf: readonly number[];
  readonly #unitOf: Unit[] = [];
  readonly #domains: readonly (readonly Unit[])[];

  constructor(hazard: Hazard, nodes: Model['nodes']) {
    this.hazard = hazard;
    this.#domainOf = domainsOf(nodes, hazard.scope);
    const unitNumbers = domainsOf(nodes, hazard.unit);
    const units = [...Map.groupBy(nodes.keys(), (node) => unitNumbers[node]).values()];
    for (const unit of units) for (const node of unit) this.#unitOf[node] = unit;
    this.#domains = [...Map.groupBy(units, ([node = 0]) => this.#domainOf[node]).values()];
    this.perYear = this.#domains.length * this.rateOf([]);
  }

  /** The yearly rate of events that destroy all these nodes at once. */
  rateOf(victims: readonly number[]): number {
    if (new Set(victims.map((node) => this.#domainOf[node])).size > 1) return 0;
    const { size } = this.#unitsOf(victims);
    return sumSimple(this.hazard.severities.map((severity) => rateOfDestroying(severity, size)));
  }

  /** Draws an event, conditioned on it destroying at least the nodes in `victims`. */
  draw(atMs: number, random: RandomStream, victims: readonly number[] = []): FailureEvent {
    const [first] = victims;
    const domain = first === undefined ? random.below(this.#domains.length) : this.#domainOf[first];
    const units = this.#domains[domain ?? 0] ?? [];
    const destroyed = this.#unitsOf(victims);
    const severity = weightedDraw(this.hazard.severities, (each) => rateOfDestroying(each, destroyed.size), random);
    if ('share' in severity) {
      // The gaps between destroyed units are geometrically distributed, so surviving units need no random draw.
      const meanGap = -1 / log1p(-severity.share);
      const gap = () => Math.floor(meanGap * random.exponential(1));
      for (let at = gap(); at < units.length; at += 1 + gap()) destroyed.add(units[at] ?? []);
    } else {
      let outside = 0;
      while (destroyed.size + outside < severity.size) {
        const unit = units[random.below(severity.among - outside)];
        if (unit === undefined) outside++;
        else destroyed.add(unit);
      }
    }
    const nodes: number[] = [];
    for (const unit of destroyed) nodes.push(...unit);
    return { atMs, cause: this.hazard.name, delayMs: this.hazard.delayMs ?? 0, nodes };
  }

  #unitsOf(nodes: readonly number[]): Set<Unit> {
    return new Set(nodes.map((node) => this.#unitOf[node] ?? []));
  }
}

/** The yearly rate of events that destroy a specific set of `units` units in one domain. */
function rateOfDestroying(severity: HazardEffect, units: number): number {
  let rate = severity.perYear;
  for (let i = 0; i < units; i++)
    rate *= 'share' in severity ? severity.share : Math.max(0, severity.size - i) / (severity.among - i);
  return rate;
}
