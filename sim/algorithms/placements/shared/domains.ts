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
