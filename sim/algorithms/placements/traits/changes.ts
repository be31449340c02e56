import { itemAt } from '../../../base/collections.ts';
import {
  type Bar,
  equalWeights,
  NAMINGS,
  optional,
  type Scale,
  sharedRun,
  type TraitGroup,
  type TraitResult,
  trait,
} from '../../traits/trait.ts';
import type { PlacementNode } from '../placement.ts';
import { arrivals, heldBy, newcomers, strayMove } from '../shared/replica-sets.ts';
import { MISPLACED, nodesOf, PlacementSample, type PlacementSubject, SHORTFALL } from './layout.ts';

/** Taking the partition modulo the number of nodes moves 70 % of the replicas or more. */
const STRAY: Scale = {
  meaning: 'of the replicas move without need',
  unit: 'fraction',
  allowance: 0.008,
  good: 0.03,
  poor: 0.55,
  isOptional: true,
};

/** The replicas that moved beyond those that the changed node gained or lost. */
function stray(before: PlacementSample, after: PlacementSample, situation: string, changed = ''): TraitResult {
  const needed = Math.abs(heldBy(after.sets, changed) - heldBy(before.sets, changed));
  const needless = arrivals(before.sets, after.sets) - needed;
  const { count } = after.shares();
  const arrived = newcomers(before.sets, after.sets).flat();
  const such = needless === 0 ? '' : `; ${strayMove(before.sets, after.sets, changed, after.first)}`;
  return {
    value: needless / count,
    example: `${situation}, ${needless} of ${count} replicas moved without need${such}`,
    picture: {
      of: 'replicas that arrived',
      bars: after.nodes.map(({ id }): Bar => [id, arrived.filter((each) => each === id).length]),
    },
  };
}

/** The layouts without and with one node, and the two changes between them. */
function oneNode(weights: readonly number[], position: number, replicas: number, zones = 1) {
  return sharedRun((subject: PlacementSubject, seed) => {
    const all = nodesOf(subject.start, seed, weights, NAMINGS.ports).map((node, i) => ({
      ...node,
      zone: `zone-${i % zones}`,
    }));
    const { id } = itemAt(all, position);
    const rest = all.toSpliced(position, 1);
    const without = new PlacementSample(subject, seed, rest, replicas);
    const full = new PlacementSample(subject, seed, all, replicas);
    const joined = without.changedTo(all);
    const left = full.changedTo(rest);
    return {
      join: () => stray(without, joined, `when ${id} joined`, id),
      share: () => joined.shares().shortfall(id, 'when it joined'),
      leave: () => stray(full, left, `when ${id} left`, id),
      rejoin: () => stray(full, left.changedTo(all), `after ${id} left and rejoined`),
      heirs: () => {
        const taken = newcomers(full.sets, left.sets).filter((_, at) => full.sets[at]?.nodes.includes(id));
        return left.shares(taken.map((nodes) => ({ nodes }))).misplaced(`of what ${id} left behind`);
      },
    };
  });
}

const last = oneNode(equalWeights(13), 12, 1);
const middle = oneNode(equalWeights(9), 2, 1);
const heavy = oneNode([2, 3, 2, 7, 3, 2, 4, 2], 3, 1);
const light = oneNode([4, 6, 1, 4, 8, 6], 2, 1);
const zoned = oneNode(equalWeights(12), 4, 3, 3);
const plain = oneNode(equalWeights(10), 4, 3);

const reweighted = sharedRun((subject: PlacementSubject, seed) => {
  const before = new PlacementSample(subject, seed, nodesOf(subject.start, seed, [2, 1, 2, 3, 2, 1]));
  const changed = { ...itemAt(before.nodes, 1), weight: 9 };
  return { before, changed, after: before.changedTo(before.nodes.with(1, changed)) };
});

export const CHANGES: TraitGroup<PlacementSubject> = {
  title: 'Changes',
  traits: [
    trait('a new node takes only its share', STRAY, (...run) => last(...run).join()),
    trait('a new node of any name takes only its share', STRAY, (...run) => middle(...run).join()),
    trait('a join moves little with three replicas', STRAY, (...run) => zoned(...run).join()),
    trait('a new node gets its share', SHORTFALL, (...run) => middle(...run).share()),
    trait('a new heavy node gets its share', { ...SHORTFALL, allowance: 0.1 }, (...run) => heavy(...run).share()),
    trait('a node that leaves moves only its share', STRAY, (...run) => middle(...run).leave()),
    trait('the last node to join leaves cheaply', STRAY, (...run) => last(...run).leave()),
    trait('a heavy node that leaves moves only its share', STRAY, (...run) => heavy(...run).leave()),
    trait('a light node that leaves moves only its share', STRAY, (...run) => light(...run).leave()),
    trait('a leave moves little with three replicas', STRAY, (...run) => plain(...run).leave()),
    trait(
      'many nodes take over from one that leaves',
      { ...MISPLACED, allowance: 0.05, good: 0.25, poor: 0.5 },
      (...run) => plain(...run).heirs(),
    ),
    trait('a node that rejoins gets its data back', STRAY, (...run) => middle(...run).rejoin()),
    trait('a new weight moves data only to its node', STRAY, (...run) => {
      const { before, after, changed } = reweighted(...run);
      return stray(before, after, `when ${changed.id} became heavier`, changed.id);
    }),
    trait('a new weight takes effect', optional(MISPLACED, 0.28), (...run) =>
      reweighted(...run)
        .after.shares()
        .misplaced('after one weight rose from 1 to 9'),
    ),
    trait('the same nodes give the same owners', STRAY, (subject, seed) => {
      const before = new PlacementSample(subject, seed, nodesOf(subject.start, seed, equalWeights(9)), 3);
      return stray(before, before.changedTo(before.nodes), 'when it was built again');
    }),
    trait('a further replica moves no other', STRAY, (subject, seed) => {
      const nodes = nodesOf(subject.start, seed, equalWeights(9));
      const two = new PlacementSample(subject, seed, nodes, 2);
      const three = new PlacementSample(subject, seed, nodes, 3);
      const dropped = newcomers(three.sets, two.sets).flat();
      const { count } = two.shares();
      return {
        value: dropped.length / count,
        example: `with 3 replicas instead of 2, ${dropped.length} of the former ${count} moved`,
        picture: {
          of: 'replicas that left',
          bars: nodes.map(({ id }): Bar => [id, dropped.filter((each) => each === id).length]),
        },
      };
    }),
    trait('shares stay even through many changes', MISPLACED, (subject, seed) => {
      const all = nodesOf(subject.start, seed, equalWeights(14));
      let layout = new PlacementSample(subject, seed, all.slice(0, 4));
      for (const [step, node] of all.slice(4).entries()) {
        const grown: readonly PlacementNode[] = [...layout.nodes, node];
        layout = layout.changedTo(grown);
        if (step % 2 === 1) layout = layout.changedTo(grown.toSpliced(step % 3, 1));
      }
      return layout.shares().misplaced('after 10 joins and 5 leaves');
    }),
  ],
};
