import { z } from 'zod';
import type { Rebalancer, RebalancerDefinition, RebalanceView } from '../rebalancer.ts';
import { evacuate, holdMs, Layout, type LayoutNode, type Step } from '../shared/layout.ts';
import { dataBesideShare, requestsBesideShare, standstill } from '../shared/standstill.ts';
import { StoreRules } from './attempts.ts';
import { GoalCluster } from './cluster.ts';
import { limits } from './limits.ts';
import { type GoalName, goalsInOrder, optimise } from './optimise.ts';

const names = Object.keys(goalsInOrder) as GoalName[];

/** These even out bytes per second, which over a few seconds differ by more than the margin though the load is even. */
const needLongMeans: readonly GoalName[] = ['network-in-distribution', 'network-out-distribution', 'leader-network-in'];

const options = z.strictObject({
  goals: z
    .array(z.enum(names))
    .default(names.filter((name) => !needLongMeans.includes(name)))
    .describe('The goals to meet, in order of priority.'),
  ...limits,
  topicPartitions: z
    .int()
    .min(0)
    .default(0)
    .describe(
      'Number of neighbouring partitions that form a topic, which is spread over the nodes; 0: all are one topic.',
    ),
  leastPerS: z
    .number()
    .min(0)
    .default(10)
    .describe('Mean requests per second per node below which nothing is moved to balance requests.'),
  holdMs,
});

type Options = z.output<typeof options>;

/** First the replicas that must leave their node, then what the goals change. */
function planned(view: RebalanceView, chosen: Options): Layout {
  const layout = new Layout(view, chosen.holdMs);
  evacuate(layout);
  const cluster = new GoalCluster(view, layout, chosen.topicPartitions);
  const rules = { load: new StoreRules(cluster, 'disk'), heat: new StoreRules(cluster, 'cpu') };
  const changed = [...optimise(cluster, chosen, rules)];
  const moves = changed.flatMap(([{ partition, origin, member }, name]) => {
    return member === origin ? [] : [{ partition: partition.layout, from: origin.node, to: member.node, name }];
  });
  // The leader evaluates moves separately for each cause. These depend on each other, so they all get the same cause.
  const purpose = moves.some(({ name }) => goalsInOrder[name].purpose === 'load') ? 'load' : 'heat';
  inSafeOrder(layout, moves, purpose, (move) => layout.plan(move, `for the goal ${move.name}`, purpose));
  for (const [{ partition, leads, member }, name] of changed)
    if (leads && partition.layout.open) layout.prefer(partition.layout, member.node, `for the goal ${name}`);
  return layout;
}

/**
 * Cruise Control for Kafka: goals in order of priority, each optimised greedily by actions that all goals before it
 * accept. Nodes over a limit hand over leaders, give replicas away, and exchange them for smaller ones if no single
 * move helps.
 *
 * The goals, their order, limits, margins and tie-breaks are those of its `default.goals`; `cruise-control.test.ts`
 * compares them with what the original answers. Its terms mean the following here:
 *
 * - A leader is the first replica, if clients read from that one (`primary-first`). Otherwise the goals for leaders are
 *   left out.
 * - A topic is a run of neighbouring partitions (`topicPartitions`).
 * - Inbound traffic is written bytes, outbound traffic is read bytes, and CPU is counted in requests. Capacities are in
 *   proportion to weight; those of disks are known.
 *
 * Differences:
 *
 * - Cruise Control uses means over hours, and this the means of the last seconds. Sizes differ, so bytes per second are
 *   uneven by chance alone, and the three soft goals that use them are off unless named in `goals`. Nine nodes under
 *   even load moved 280 MB within eight seconds with them, 37 MB without.
 * - Cruise Control makes one plan and carries it out. Here plans are made all the time, so a partition that has moved
 *   for balance does not return within the hysteresis, and moves for heat only to a new node. A plan changes each
 *   partition once, and makes neither the fullest nor the hottest node worse (`StoreRules`).
 * - Replicas that must leave a node permanently are planned before any goal, as by all rebalancers here.
 * - A hard goal that cannot be met leaves its nodes as they are instead of failing the plan, since the leader checks
 *   capacity itself.
 * - There are no timeouts. The original gives up on a node after half a second, and on exchanges after a second, which
 *   clusters of hundreds of partitions never take.
 * - Where the original changes a node while it is in a sorted set, it may lose the node's place there and go on to fill
 *   the same one. This sorts again.
 * - `PreferredLeaderElectionGoal`, which is no default goal, has no counterpart: the first replica is the preferred
 *   one.
 */
export const goals: RebalancerDefinition<Options> = {
  name: 'goals',
  summary: 'Meets goals in order of priority, hard ones first; none may undo what an earlier one has reached.',
  source: 'Cruise Control for Kafka (August 2026), `default.goals`',
  complexity:
    'O(goals × nodes² × replicas of a node) per plan; exchanges that fail cost as much again for each replica',
  weakness:
    'Greedy: what comes first decides. Sixteen goals move much for little where some of them can’t be met, and one partition is too hot for any node.',
  options,
  create(_context, chosen): Rebalancer {
    // `plan` and `serve` are called with the same view.
    const known = new WeakMap<RebalanceView, Layout>();
    const layoutOf = (view: RebalanceView) => {
      const layout = known.get(view) ?? planned(view, chosen);
      known.set(view, layout);
      return layout;
    };
    return {
      plan: (view) => layoutOf(view).moves,
      serve: (view) => layoutOf(view).transfers,
      whyNone: (view) =>
        standstill(
          view,
          () => `each of the goals is met, or no move for it is allowed by those before it: ${chosen.goals.join(', ')}`,
          (node, layout) => `${dataBesideShare(node, layout)}; ${requestsBesideShare(node, layout)}`,
        ),
    };
  },
};

/** Smaller differences are floating-point error. */
const tolerance = 1e-9;

/**
 * Orders moves so that each finds space, and leaves the fullest node no fuller, after those before it: any first part
 * of a plan may be all that is carried out. Moves without a place in such an order are left out.
 *
 * @param purpose - What must not rise: bytes for `load`, requests for `heat`.
 * @param plan - Takes the move into the plan, and changes the layout by it.
 */
function inSafeOrder<Move extends Step>(
  layout: Layout,
  moves: readonly Move[],
  purpose: 'load' | 'heat',
  plan: (move: Move) => void,
): void {
  const held = (node: LayoutNode) => (purpose === 'load' ? node.bytes : node.heat);
  const highest = Math.max(...layout.members().map((node) => held(node) / node.share));
  const isSafe = ({ partition, from, to }: Move) => {
    const more = purpose === 'load' ? partition.bytes : (partition.heat[partition.owners.indexOf(from)] ?? 0);
    const hasRoom = to.bytes + partition.bytes <= to.capacityBytes;
    return hasRoom && (held(to) + more) / to.share <= highest * (1 + tolerance);
  };
  const left = [...moves];
  for (;;) {
    const at = left.findIndex(isSafe);
    const [next] = at < 0 ? [] : left.splice(at, 1);
    if (next === undefined) return;
    plan(next);
  }
}
