import fc from 'fast-check';
import { expect, it } from 'vitest';
import { algorithmSuite } from '../algorithm.conformance.ts';
import { completed, parseOptions } from '../algorithm.ts';
import { isForBalance } from '../cluster-map.ts';
import type { CustomRebalancer, RebalancePartition } from './rebalancer.ts';
import { predictBalance, predictHeat } from './shared/balance.ts';
import {
  type ClusterKind,
  frozen,
  settle,
  shapes,
  viewOf,
  withSpareCapacity,
  zonesOf,
} from './shared/conformance-cluster.ts';
import { Layout } from './shared/layout.ts';
import { relax } from './shared/relaxation.ts';

/**
 * Optional properties for {@link rebalancerConformance} to test.
 *
 * @example `rebalancerConformance(mine, { evens: 'replicas', maximum: 'guarded' })`
 */
export interface RebalancerPromises extends ClusterKind {
  /** Options to run the suite with; undefined for the defaults. */
  readonly options?: unknown;
  /** `kept` (default): no move makes the fullest node fuller. `guarded`: the algorithm relies on the leader to refuse such moves. */
  readonly maximum?: 'kept' | 'guarded';
  /** Whether it moves replicas off nodes that have to be emptied; true by default. */
  readonly drains?: boolean;
  /**
   * `never` (default): no replica returns to a node that it left. `guarded`: the algorithm relies on the leader's `hysteresisMs`, as
   * those that follow load or undo exceptions may have to.
   */
  readonly returns?: 'never' | 'guarded';
}

function check<Input>(inputs: fc.Arbitrary<Input>, property: (input: Input) => void): void {
  fc.assert(fc.property(inputs, property), { seed: 1, numRuns: 15 });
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
  const still = shapes(promises, ['active', 'joining']);
  const changing = shapes(promises, ['active', 'joining', 'draining']);

  algorithmSuite('rebalancer', definition, promises.options, () => {
    it('plans at most one move a partition, from an owner to a node that accepts and owns nothing of it', () => {
      check(changing, (shape) => {
        const view = viewOf(shape);
        const plan = build().plan(view);
        expect(new Set(plan.map(({ partition }) => partition)).size).toBe(plan.length);
        for (const { partition, from, to } of plan) {
          expect(view.partitions[partition]?.replicas).toContain(from);
          expect(view.partitions[partition]?.replicas).not.toContain(to);
          expect(view.nodes.find(({ id }) => id === to)?.accepts).toBe(true);
        }
      });
    });

    it('skips partitions that are moving', () => {
      check(changing, (shape) => {
        const view = viewOf(shape);
        const free = ({ replicas }: RebalancePartition) =>
          view.nodes.find(({ id, accepts }) => accepts && !replicas.includes(id))?.id;
        const partitions = view.partitions.map((partition) => {
          const to = partition.number % 2 === 0 ? free(partition) : undefined;
          return to === undefined ? partition : { ...partition, joining: [to], leaving: partition.replicas[0] };
        });
        for (const { partition } of build().plan({ ...view, partitions })) {
          expect(partitions[partition]?.joining).toEqual([]);
        }
      });
    });

    it('plans the same for the same view, and changes nothing in it', () => {
      check(changing, (shape) => {
        const view = frozen(viewOf(shape));
        const rebalancer = build();
        const plan = rebalancer.plan(view);
        expect(rebalancer.plan(view)).toEqual(plan);
        expect(build().plan(view)).toEqual(plan);
      });
    });

    it('explains for each member why nothing moves, without side effects', () => {
      check(still, (shape) => {
        const view = frozen(viewOf(shape));
        const reasons = build().whyNone?.(view);
        if (reasons === undefined) return;
        expect(reasons.rule).toMatch(/^\S.*[^.\s]$/);
        expect(reasons.nodes.map(({ node }) => node)).toEqual(view.nodes.map(({ id }) => id));
        for (const { why } of reasons.nodes) expect(why).not.toMatch(/NaN|undefined|Infinity|^$/);
      });
    });

    it('takes no partition into fewer zones for the sake of balance', () => {
      check(changing, (shape) => {
        const view = viewOf(shape);
        for (const { partition, from, to, cause, asReader } of build().plan(view)) {
          const { replicas = [] } = view.partitions[partition] ?? {};
          if (!isForBalance(cause) || asReader) continue;
          const after = replicas.map((id) => (id === from ? to : id));
          expect(
            zonesOf(view, after),
            `zones of partition ${partition} once ${to} has it for ${from}`,
          ).toBeGreaterThanOrEqual(zonesOf(view, replicas));
        }
      });
    });

    it.skipIf(promises.maximum === 'guarded')(
      'makes the fullest node no fuller, or the hottest no hotter, with any move for balance',
      () => {
        check(still, (shape) => {
          const view = viewOf(shape);
          const plan = build().plan(view);
          for (const [predict, of] of [
            [predictBalance, plan.filter(({ cause }) => cause !== 'heat')],
            [predictHeat, plan.filter(({ cause }) => cause === 'heat')],
          ] as const) {
            let before = predict(view, []).before.max;
            of.forEach((_, at) => {
              const { max } = predict(view, of.slice(0, at + 1)).after;
              expect(max).toBeLessThanOrEqual(before * (1 + 1e-9));
              before = Math.max(before, max);
            });
          }
        });
      },
    );

    it(`comes to an end${promises.returns === 'guarded' ? '' : ', and takes no replica back to where it came from'}`, () => {
      check(fc.tuple(changing, fc.integer({ min: 3, max: 24 })), ([shape, atOnce]) => {
        const left = new Set<string>();
        for (const { partition, from, to, why, asReader } of settle(build(), viewOf(shape), atOnce).moves) {
          if (asReader || promises.returns === 'guarded') continue;
          if (left.has(`${partition} ${to}`)) expect.fail(`partition ${partition} goes back to ${to} ${why}`);
          left.add(`${partition} ${from}`);
        }
      });
    });

    it('moves no fewer bytes than the optimum for the balance that it reaches', () => {
      check(still, (shape) => {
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

    it.skipIf(promises.drains === false)('empties nodes that are to leave, before anything else', () => {
      check(changing, (shape) => {
        const view = withSpareCapacity(viewOf({ ...shape, down: [] }));
        const causes = build()
          .plan(view)
          .map(({ cause }) => cause);
        expect(causes.lastIndexOf('drain')).toBeLessThan(causes.findIndex((cause) => cause !== 'drain') >>> 0);
        const { last } = settle(build(), view);
        const leaving = view.nodes.filter(({ membership }) => membership === 'draining').map(({ id }) => id);
        expect(last.partitions.filter(({ replicas }) => replicas.some((id) => leaving.includes(id)))).toEqual([]);
      });
    });

    it('makes only valid serving changes', () => {
      check(changing, (shape) => {
        const view = viewOf(shape);
        for (const { kind, partition, node } of build().serve?.(view) ?? []) {
          const { replicas = [], readers = [] } = view.partitions[partition] ?? {};
          expect(kind === 'prefer' ? replicas.slice(1) : readers).toContain(node);
        }
      });
    });

    it('delays balance moves of recently moved partitions', () => {
      check(changing, (shape) => {
        const view = viewOf(shape);
        const partitions = view.partitions.map((partition) => ({ ...partition, movedMs: view.nowMs - 1 }));
        for (const { partition, cause, notBeforeMs, asReader } of build().plan({ ...view, partitions })) {
          if (asReader) continue;
          const about = `notBeforeMs of a move for ${cause}; partition ${partition} moved 1 ms ago`;
          if (isForBalance(cause)) expect(notBeforeMs ?? 0, about).toBeGreaterThan(view.nowMs);
          else expect(notBeforeMs, about).toBeUndefined();
        }
      });
    });
  });
}
