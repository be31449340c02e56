import { z } from 'zod';
import type { PlacementDefinition, PlacementNode, PlacementTable } from '../placement.ts';
import { murmurPoint, murmurPoints } from '../ring.ts';
import { inNaturalOrder } from '../shared/by-name.ts';
import { checkEqualWeights, unequalWeights } from '../shared/equal-weights.ts';
import { HashRing } from '../shared/hash-ring.ts';
import { placementByRing } from '../shared/owner-stream.ts';
import { type OwnedToken, TokenRing } from './token-ring.ts';

const options = z.strictObject({
  tokens: z.int().min(1).max(1000).default(16).describe('Tokens of a node; num_tokens.'),
  unequalWeights,
});

/** The tokens of each node by its place: those that it had, or new ones, in the order of names. */
function tokensOf(nodes: readonly PlacementNode[], count: number, before?: PlacementTable): (readonly number[])[] {
  const had = new Map(before?.nodes.map((id, at) => [id, before.rows[at]]));
  const tokens = nodes.map(({ id }) => had.get(id) ?? []);
  const inZones = new Map<string, OwnedToken[]>();
  nodes.forEach(({ id, zone }, place) => {
    if (!had.has(id)) return;
    const owned = inZones.get(zone) ?? [];
    for (const token of tokens[place] ?? []) owned.push([token, place]);
    inZones.set(zone, owned);
  });
  const rings = new Map([...inZones].map(([zone, owned]) => [zone, new TokenRing(owned)]));
  const places = new Map(nodes.map(({ id }, place) => [id, place]));
  for (const node of inNaturalOrder(nodes.filter(({ id }) => !had.has(id)))) {
    const place = places.get(node.id) ?? 0;
    const ring = rings.get(node.zone);
    const found = ring?.join(place, count) ?? [...murmurPoints(node, count)];
    if (ring === undefined) rings.set(node.zone, new TokenRing(found.map((token) => [token, place])));
    tokens[place] = found;
  }
  return tokens;
}

export const cassandra: PlacementDefinition<z.infer<typeof options>> = {
  name: 'cassandra',
  summary: 'A ring with few tokens. A new node’s tokens are placed to relieve the largest owners in its zone.',
  source:
    'Apache Cassandra since 4.0: allocate_tokens_for_local_replication_factor where there are as many racks as replicas. Its racks are zones here. With more of them Cassandra weighs all racks together, and here each is allocated for itself.',
  complexity: 'Lookup O(replicas) expected; memory O(nodes × tokens), build O(nodes × tokens × log(nodes × tokens)).',
  weakness:
    'Ignores weights. Even where zones are as many as replicas, else up to a quarter off; a leave gives all to few neighbours, and only joins even that out.',
  options,
  create: (nodes, { tokens: count, unequalWeights: choice }, before) => {
    checkEqualWeights('cassandra', nodes, choice);
    const tokens = tokensOf(nodes, count, before);
    const places = new Map(nodes.map(({ id }, place) => [id, place]));
    const pointsOf = ({ id }: Pick<PlacementNode, 'id'>) => tokens[places.get(id) ?? -1] ?? [];
    const ring = new HashRing(nodes, (node) => pointsOf(node).length, pointsOf);
    const table = () => ({ nodes: nodes.map(({ id }) => id), rows: tokens });
    return Object.assign(placementByRing(nodes, ring, murmurPoint), { table });
  },
};
