import { itemAt, sumOf } from '../../../base/collections.ts';
import { type Bar, equalWeights, type Scale, type Start, type TraitGroup, times, trait } from '../../traits/trait.ts';
import type { PlacementNode } from '../placement.ts';
import { distinctDomains } from '../shared/replica-sets.ts';
import { MISPLACED, nodesOf, PlacementSample, type PlacementSubject } from './layout.ts';
import { NEW_CLUSTER } from './starts.ts';

/** A placement that ignores domains crowds a third of the partitions or more. */
const CROWDED: Scale = {
  meaning: 'of the partitions have replicas closer than need be',
  unit: 'fraction',
  allowance: 0,
  good: 0.005,
  poor: 0.25,
  isOptional: true,
};

function apart(name: string, replicas: number, cluster: (start: Start, seed: number) => readonly PlacementNode[]) {
  return trait<PlacementSubject>(name, CROWDED, (subject, seed) => {
    const layout = new PlacementSample(subject, seed, cluster(subject.start, seed), replicas);
    const possible = distinctDomains(layout.nodes).map((domains) => Math.min(replicas, domains));
    const crowded = layout.sets
      .map((set) => layout.nodes.filter(({ id }) => set.nodes.includes(id)))
      .filter((nodes) => distinctDomains(nodes).some((domains, level) => domains < itemAt(possible, level)));
    const places = crowded[0]?.map(({ zone, rack, host }) => `${zone}/${rack}/${host}`).join(', ');
    const such = places === undefined ? '' : `, one on ${places}`;
    const bars = layout.nodes.map((node): Bar => [node.id, crowded.filter((nodes) => nodes.includes(node)).length]);
    return {
      value: crowded.length / layout.sets.length,
      example: `${crowded.length} of ${layout.sets.length} partitions were crowded${such}`,
      picture: { of: 'crowded partitions', bars },
    };
  });
}

/** Each character of `places` numbers the domain of one node. */
function placed(domain: 'zone' | 'rack' | 'host', places: string, weights = equalWeights(places.length)) {
  return (start: Start, seed: number) =>
    nodesOf(start, seed, weights).map((node, i) => ({ ...node, [domain]: `${domain}-${places[i]}` }));
}

export const DOMAINS: TraitGroup<PlacementSubject> = {
  title: 'Domains',
  isAttempted(create) {
    const layoutOf = (nodes: readonly PlacementNode[]) =>
      new PlacementSample({ create, start: NEW_CLUSTER }, 1, nodes, 3);
    const plain = layoutOf(nodesOf(NEW_CLUSTER, 1, equalWeights(9)));
    return (['zone', 'rack', 'host'] as const).some(
      (domain) => !plain.hasSameOwnersAs(layoutOf(placed(domain, '000111222')(NEW_CLUSTER, 1))),
    );
  },
  traits: [
    apart('replicas are in distinct zones', 3, placed('zone', '012012012')),
    apart('replicas reach a small zone', 3, placed('zone', '0000000001111111112')),
    apart('replicas reach a light zone', 3, placed('zone', '001122', [12, 12, 12, 12, 1, 1])),
    apart('replicas use both of two zones', 3, placed('zone', '00000011')),
    apart('replicas are in distinct racks', 3, placed('rack', '000111222')),
    apart('replicas are on distinct hosts', 3, placed('host', '000111222')),
    apart('five replicas are spread over zones and racks', 5, (start, seed) =>
      placed('zone', '000011112222')(start, seed).map((node, i) => ({ ...node, rack: `rack-${i % 2}` })),
    ),
    trait('nodes of a zone get equal shares', MISPLACED, (subject, seed) =>
      new PlacementSample(subject, seed, placed('zone', '000011112222')(subject.start, seed), 3)
        .shares()
        .misplaced('in three zones'),
    ),
    trait('small clusters get all their replicas', { ...MISPLACED, allowance: 0 }, (subject, seed) => {
      const layouts = times(
        3,
        (i) => new PlacementSample(subject, seed, nodesOf(subject.start, seed, equalWeights(i + 1)), i + 1),
      );
      const results = layouts.map((layout) => layout.shares().misplaced('with as many replicas as nodes'));
      return { ...itemAt(results, 2), value: sumOf(results, ({ value }) => value) };
    }),
  ],
};
