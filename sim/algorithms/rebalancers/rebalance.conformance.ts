import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { algorithmSuite, demand, holds } from '../algorithm.conformance.ts';
import { completed, parseOptions } from '../algorithm.ts';
import { isForBalance } from '../cluster-map.ts';
import type { CustomRebalancer, PlannedMove, RebalancePartition, RebalanceView } from './rebalancer.ts';
import { predictBalance, predictHeat } from './shared/balance.ts';
import {
  arbitraryClusters,
  type ClusterKind,
  type ClusterShape,
  frozen,
  viewOf,
  withSpareCapacity,
} from './shared/conformance-cluster.ts';
import { Layout } from './shared/layout.ts';
import { relax } from './shared/relaxation.ts';
import { settle, zonesOf } from './shared/test-cluster.ts';

/**
 * Optional properties for {@link rebalancerConformance} to test.
 *
 * @example `rebalancerConformance(mine, { evens: 'replicas', maximum: 'guarded' })`
 */
export interface RebalancerPromises extends ClusterKind {
  /** Options to run the suite with; undefined for the defaults. */
  readonly options?: unknown;
  /**
   * `kept` (default): no move makes the fullest node fuller. `guarded`: the algorithm relies on the leader to refuse
   * such moves.
   */
  readonly maximum?: 'kept' | 'guarded';
  /** Whether it moves replicas off nodes that have to be emptied; true by default. */
  readonly drains?: boolean;
  /**
   * `never` (default): no replica returns to a node that it left. `guarded`: the algorithm relies on the leader's
   * `hysteresisMs`, as those that follow load or undo exceptions may have to.
   */
  readonly returns?: 'never' | 'guarded';
}

const RUNS = 15;

function check(clusters: fc.Arbitrary<ClusterShape>, property: (shape: ClusterShape) => void): Promise<void> {
  return holds(fc.property(clusters, property), RUNS, describeCluster);
}

function describeCluster(shape: ClusterShape): string {
  const lines = viewOf(shape).nodes.map(
    ({ id, zone, weight, membership, accepts, usedBytes }) =>
      `  ${id}: ${zone}, weight ${weight}, ${usedBytes} bytes, ${membership}${accepts ? '' : ', accepts nothing'}`,
  );
  return ['Nodes:', ...lines].join('\n');
}

/** Demands a rule of each move of a plan. */
function demandOfMoves(
  view: RebalanceView,
  moves: readonly PlannedMove[],
  rule: string,
  isKept: (move: PlannedMove, at: number) => boolean,
): void {
  for (const [at, move] of moves.entries()) {
    const { partition, from, to, cause } = move;
    const { replicas = [], bytes } = view.partitions[partition] ?? {};
    const moved = `partition ${partition} (${bytes} bytes, on ${replicas.join(', ')})`;
    demand(isKept(move, at), rule, () => `move ${at + 1} takes ${moved} from ${from} to ${to}, for ${cause}`);
  }
}

/**
 * Registers vitest tests of the rebalancer contract and of `promises`. Call it at the top level of a test file.
 *
 * @example `rebalancerConformance(mine)`
 */
export function rebalancerConformance<Options>(
  given: CustomRebalancer<Options>,
  promises: RebalancerPromises = {},
): void {
  const definition = completed(given);
  const build = () => definition.create(undefined, parseOptions('rebalancer', definition, promises.options));
  const still = arbitraryClusters(promises, ['active', 'joining']);
  const changing = arbitraryClusters(promises, ['active', 'joining', 'draining']);

  algorithmSuite('rebalancer', definition, promises.options, () => {
    it('plans at most one move a partition, from an owner to a node that accepts and owns nothing of it', async () => {
      await check(changing, (shape) => {
        const view = viewOf(shape);
        const plan = build().plan(view);
        const owns = (partition: number, node: string) => view.partitions[partition]?.replicas.includes(node) === true;
        const firstOf = (partition: number) => plan.findIndex((move) => move.partition === partition);
        const accepts = (node: string) => view.nodes.some(({ id, accepts }) => id === node && accepts);
        demandOfMoves(view, plan, 'a plan moves a partition once', (move, at) => firstOf(move.partition) === at);
        demandOfMoves(view, plan, '`from` holds the partition', (move) => owns(move.partition, move.from));
        demandOfMoves(view, plan, '`to` does not hold the partition yet', (move) => !owns(move.partition, move.to));
        demandOfMoves(view, plan, '`to` accepts replicas', (move) => accepts(move.to));
      });
    });

    it('skips partitions that are moving', async () => {
      await check(changing, (shape) => {
        const view = viewOf(shape);
        const free = ({ replicas }: RebalancePartition) =>
          view.nodes.find(({ id, accepts }) => accepts && !replicas.includes(id))?.id;
        const partitions = view.partitions.map((partition) => {
          const to = partition.number % 2 === 0 ? free(partition) : undefined;
          return to === undefined ? partition : { ...partition, joining: [to], leaving: partition.replicas[0] };
        });
        const plan = build().plan({ ...view, partitions });
        const isAtRest = ({ partition }: PlannedMove) => partitions[partition]?.joining.length === 0;
        demandOfMoves(view, plan, 'a partition with `joining` nodes is not moved', isAtRest);
      });
    });

    it('plans the same for the same view, and changes nothing in it', async () => {
      await check(changing, (shape) => {
        const view = frozen(viewOf(shape));
        const rebalancer = build();
        const plan = rebalancer.plan(view);
        const rule = 'the same view gives the same plan';
        for (const again of [rebalancer.plan(view), build().plan(view)]) {
          demandOfMoves(view, plan, rule, (move, at) => JSON.stringify(move) === JSON.stringify(again[at]));
          demand(again.length === plan.length, rule, () => `${plan.length} moves, then ${again.length}`);
        }
      });
    });

    it('explains for each member why nothing moves, without side effects', async () => {
      await check(still, (shape) => {
        const view = frozen(viewOf(shape));
        const reasons = build().whyNone?.(view);
        if (reasons === undefined) return;
        expect(reasons.rule).toMatch(/^\S.*[^.\s]$/);
        expect(reasons.nodes.map(({ node }) => node)).toEqual(view.nodes.map(({ id }) => id));
        for (const { why } of reasons.nodes) expect(why).not.toMatch(/NaN|undefined|Infinity|^$/);
      });
    });

    it('takes no partition into fewer zones for the sake of balance', async () => {
      await check(changing, (shape) => {
        const view = viewOf(shape);
        demandOfMoves(view, build().plan(view), 'a move for balance keeps the number of zones', (move) => {
          const { replicas = [] } = view.partitions[move.partition] ?? {};
          if (!isForBalance(move.cause) || move.asReader) return true;
          const after = replicas.map((id) => (id === move.from ? move.to : id));
          return zonesOf(view, after) >= zonesOf(view, replicas);
        });
      });
    });

    it.skipIf(promises.maximum === 'guarded')(
      'makes the fullest node no fuller, or the hottest no hotter, with any move for balance',
      async () => {
        await check(still, (shape) => {
          const view = viewOf(shape);
          const plan = build().plan(view);
          for (const [predict, of] of [
            [predictBalance, plan.filter(({ cause }) => cause !== 'heat')],
            [predictHeat, plan.filter(({ cause }) => cause === 'heat')],
          ] as const) {
            const before = predict(view, []).before.max;
            demandOfMoves(
              view,
              of,
              'no node ends fuller or hotter, for its weight, than the worst one was',
              (_, at) => {
                return predict(view, of.slice(0, at + 1)).after.max <= before * (1 + 1e-9);
              },
            );
          }
        });
      },
    );

    it(`comes to an end${promises.returns === 'guarded' ? '' : ', and takes no replica back'}`, async () => {
      const settles = (shape: ClusterShape, atOnce: number) => {
        const view = viewOf(shape);
        const left = new Set<string>();
        demandOfMoves(
          view,
          settle(build(), view, atOnce).moves,
          'no replica returns to a node that it left',
          (move) => {
            if (move.asReader || promises.returns === 'guarded') return true;
            left.add(`${move.partition} ${move.from}`);
            return !left.has(`${move.partition} ${move.to}`);
          },
        );
      };
      await holds(fc.property(changing, fc.integer({ min: 3, max: 24 }), settles), RUNS, describeCluster);
    });

    it('moves no fewer bytes than the optimum for the balance that it reaches', async () => {
      await check(still, (shape) => {
        const view = viewOf(shape);
        const { last, moves } = settle(build(), view);
        const moved = moves.reduce((sum, { partition }) => sum + (view.partitions[partition]?.bytes ?? 0), 0);
        if (moved === 0) return;
        const reached = new Map(new Layout(last, 0).nodes.map(({ id, bytes }) => [id, bytes]));
        const bound = ({ id }: { readonly id: string }) => reached.get(id) ?? 0;
        const { movedBytes, missedBytes } = relax(new Layout(view, 0), { lower: bound, upper: bound });
        expect(missedBytes, 'bytes that are where they can only be with replicas in fewer zones').toBeLessThan(1e-3);
        expect(moved).toBeGreaterThanOrEqual(movedBytes - 1e-3);
      });
    });

    it.skipIf(promises.drains === false)('empties nodes that are to leave, before anything else', async () => {
      const allUp = changing.map((shape) => ({ ...shape, down: [] }));
      await check(allUp, (shape) => {
        const view = withSpareCapacity(viewOf(shape));
        const plan = build().plan(view);
        const lastDrain = plan.findLastIndex(({ cause }) => cause === 'drain');
        demandOfMoves(
          view,
          plan,
          'moves for a drain come first',
          ({ cause }, at) => cause === 'drain' || at > lastDrain,
        );
        const { last } = settle(build(), view);
        const leaving = view.nodes.filter(({ membership }) => membership === 'draining').map(({ id }) => id);
        const stuck = last.partitions.find(({ replicas }) => replicas.some((id) => leaving.includes(id)));
        const found = () => `partition ${stuck?.number} stays on ${stuck?.replicas.join(', ')}`;
        demand(stuck === undefined, 'a draining node is emptied', found);
      });
    });

    it('makes only valid serving changes', async () => {
      await check(changing, (shape) => {
        const view = viewOf(shape);
        for (const { kind, partition, node } of build().serve?.(view) ?? []) {
          const { replicas = [], readers = [] } = view.partitions[partition] ?? {};
          demand(
            (kind === 'prefer' ? replicas.slice(1) : readers).includes(node),
            '`prefer` names a replica other than the first, and `retire` a reader',
            () => `${kind} ${node} for partition ${partition}, on ${replicas.join(', ')}`,
          );
        }
      });
    });

    it('delays moves for heat of recently moved partitions', async () => {
      await check(changing, (shape) => {
        const view = viewOf(shape);
        const partitions = view.partitions.map((partition) => ({ ...partition, movedMs: view.nowMs - 1 }));
        demandOfMoves(
          view,
          build().plan({ ...view, partitions }),
          'if a partition has just moved, a move for heat has a `notBeforeMs` in the future, and no evacuation has one',
          ({ cause, notBeforeMs, asReader }) =>
            asReader ||
            (cause === 'heat' ? (notBeforeMs ?? 0) > view.nowMs : isForBalance(cause) || notBeforeMs === undefined),
        );
      });
    });
  });
}
