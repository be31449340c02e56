import { itemAt } from '../../../base/collections.ts';
import {
  averaged,
  equalWeights,
  highest,
  NAMINGS,
  type Naming,
  optional,
  SIMILAR_NAMINGS,
  type TraitGroup,
  times,
  trait,
} from '../../traits/trait.ts';
import { MISPLACED, nodesOf, PlacementSample, type PlacementSubject, SHORTFALL } from './layout.ts';
import { NEW_CLUSTER } from './starts.ts';

function even(name: string, count: number, naming: Naming, replicas = 1) {
  return trait<PlacementSubject>(name, MISPLACED, (subject, seed) =>
    new PlacementSample(subject, seed, nodesOf(subject.start, seed, equalWeights(count), naming), replicas)
      .shares()
      .misplaced(),
  );
}

export const EVEN_SHARES: TraitGroup<PlacementSubject> = {
  title: 'Shares',
  traits: [
    even('nodes get equal shares', 13, NAMINGS.numbered),
    even('two nodes get equal shares', 2, NAMINGS.numbered),
    even('ports of one host get equal shares', 6, NAMINGS.ports),
    even('nodes with long names get equal shares', 8, NAMINGS.long),
    even('three replicas are spread evenly', 10, NAMINGS.numbered, 3),
    trait('similar names get equal shares', { ...MISPLACED, good: 0.05, poor: 0.09 }, (subject, seed) => {
      const layouts = SIMILAR_NAMINGS.map(
        (naming) => new PlacementSample(subject, seed, nodesOf(subject.start, seed, equalWeights(48), naming)),
      );
      const results = layouts.map((layout) => layout.shares(layout.moreSets(2)).byLengthOfName());
      return highest(results, ({ value }) => value);
    }),
    trait('a large cluster is used whole', { ...MISPLACED, allowance: 0.025 }, (subject, seed) => {
      const nodes = nodesOf(subject.start, seed, equalWeights(300), NAMINGS.ports);
      return new PlacementSample(subject, seed, nodes).shares().inSixths().misplaced('of 300 nodes');
    }),
    trait('first replicas are spread evenly', MISPLACED, (subject, seed) => {
      const layout = new PlacementSample(subject, seed, nodesOf(subject.start, seed, equalWeights(9)), 3);
      const firsts = layout.sets.map(({ nodes }) => ({ nodes: nodes.slice(0, 1) }));
      return layout.shares(firsts).misplaced('as the first of three');
    }),
    trait(
      'neighbouring partitions are spread',
      { ...MISPLACED, allowance: 0.03, good: 0.25, poor: 0.45 },
      (subject, seed) => {
        const layout = new PlacementSample(subject, seed, nodesOf(subject.start, seed, equalWeights(6)));
        const runs = times(24, (i) => layout.shares(layout.sets.slice(32 * i, 32 * i + 32)));
        return averaged(runs.map((shares) => shares.misplaced('of partitions in a row')));
      },
    ),
  ],
};

/** Equal shares misplace 25 % of the replicas or more under the weights below. */
const WEIGHTED = optional(MISPLACED, 0.22);

function weighted(name: string, weights: readonly number[], replicas = 1, scale = WEIGHTED) {
  return trait<PlacementSubject>(name, scale, (subject, seed) =>
    new PlacementSample(subject, seed, nodesOf(subject.start, seed, weights), replicas)
      .shares()
      .misplaced(`with the weights ${[...new Set(weights)].join(', ')}`),
  );
}

export const WEIGHTS: TraitGroup<PlacementSubject> = {
  title: 'Weights',
  isAttempted(create) {
    const layoutOf = (weights: readonly number[]) =>
      new PlacementSample({ create, start: NEW_CLUSTER }, 1, nodesOf(NEW_CLUSTER, 1, weights), 2);
    return !layoutOf(equalWeights(5)).hasSameOwnersAs(layoutOf([1, 12, 0.5, 2, 1]));
  },
  traits: [
    weighted('weights are honoured', [1, 4, 2, 8, 1, 2, 11]),
    weighted('fractional weights are honoured', [0.7, 0.1, 1.4, 0.2, 0.35]),
    weighted('large weights are honoured', [300, 20, 140, 30, 10]),
    weighted('close weights are told apart', [2, 3, 2, 3], 1, optional({ ...MISPLACED, good: 0.06 }, 0.09)),
    weighted(
      'weights are honoured with three replicas',
      times(15, (i) => (i % 3 === 0 ? 4 : 1)),
      3,
    ),
    trait('a light node is not left empty', { ...SHORTFALL, allowance: 0.25, good: 0.35 }, (subject, seed) => {
      const layout = new PlacementSample(subject, seed, nodesOf(subject.start, seed, [10, 0.5, 9]));
      return layout.shares().shortfall(itemAt(layout.nodes, 1).id, 'with the weights 10, 0.5, 9');
    }),
    trait('weights are honoured across zones', WEIGHTED, (subject, seed) => {
      const zones = [0, 0, 0, 0, 0, 1, 1, 2];
      const nodes = nodesOf(subject.start, seed, [1, 1, 1, 1, 4, 8, 1, 1]).map((node, i) => ({
        ...node,
        zone: `zone-${zones[i]}`,
      }));
      return new PlacementSample(subject, seed, nodes).shares().misplaced('in zones of unequal size');
    }),
  ],
};
