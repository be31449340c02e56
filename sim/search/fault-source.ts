import type { FaultInput, Scenario } from '../experiment/scenario.ts';
import type { Draws } from './draws.ts';
import type { Tolerance } from './tolerance.ts';

/**
 * `all`: the faults stay within what the store promises to survive, so it must give right answers and heal. `safety`:
 * they may go beyond; then only wrong answers count against it.
 */
export type Mode = 'all' | 'safety';

/** The trial that a fault is drawn for. */
export interface DrawContext {
  readonly draws: Draws;
  readonly cluster: Scenario['cluster'];
  readonly tolerance: Tolerance;
  /** Time from the start of the fault to the end of the trial. */
  readonly leftMs: number;
  /** Whether the fault may be permanent. */
  readonly mayBePermanent: boolean;
}

/**
 * Draws faults of one kind; undefined if the trial cannot take one. It draws several where the harm needs a sequence;
 * `at` is then relative to the first.
 */
export interface FaultSource {
  readonly kind: string;
  draw(context: DrawContext): FaultInput | readonly FaultInput[] | undefined;
}

/** How long a fault lasts: from a moment to most of what is left of the trial. Undefined: it never ends. */
export function drawDurationOrForever({ draws, leftMs, mayBePermanent }: DrawContext): number | undefined {
  if (mayBePermanent && draws.flipCoin(0.3)) return undefined;
  return draws.logUniform(20, Math.max(20, Math.floor(leftMs * 0.8)));
}

/** Like {@link drawDurationOrForever}, for faults that must end. */
export function drawDuration(context: DrawContext): number {
  return drawDurationOrForever(context) ?? context.leftMs;
}

/** A source of faults of one kind that have a duration. It draws in this order: target, duration, parameters. */
export function timedFault(
  kind: string,
  target: (context: DrawContext) => string | readonly string[],
  duration: (context: DrawContext) => number | undefined,
  parameters: (draws: Draws) => Readonly<Record<string, unknown>> = () => ({}),
): FaultSource {
  return {
    kind,
    draw: (context) => ({
      kind,
      target: target(context),
      duration: duration(context),
      ...parameters(context.draws),
    }),
  };
}

/** Nodes of one role, or some of any. */
export function drawAnyTargets(context: DrawContext): string | string[] {
  const { draws, cluster } = context;
  const all = serverNodes(context);
  const [group] = draws.sample<() => string | string[]>(
    [
      () => draws.sample(context.tolerance.dataNodes, draws.integer(1, 2)),
      () => draws.sample(nodeIds('metadata', cluster.metadata.count), 1),
      () => draws.sample(nodeIds('metadata', cluster.metadata.count), draws.integer(1, cluster.metadata.count)),
      () => draws.sample(nodeIds('gateway', cluster.gateways.count), 1),
      () => draws.sample(all, draws.integer(1, 3)),
      // Zones are filled in turn: there may be more of them than nodes.
      () => `zone:${draws.sample(cluster.zones.slice(0, cluster.data.count), 1)[0] ?? ''}`,
      () => draws.pick(['role:data', 'role:metadata', 'role:gateway']),
      () => 'leader',
      () => 'leader',
    ],
    1,
  );
  const drawn = group?.() ?? [];
  return drawn.length === 0 ? 'metadata-1' : drawn;
}

export function drawNodesWithDisks(context: DrawContext): string | string[] {
  const { draws, cluster } = context;
  const nodes = context.tolerance.dataNodes;
  return draws.flipCoin(0.7) && nodes.length > 0
    ? draws.sample(nodes, draws.integer(1, 3))
    : draws.sample(nodeIds('metadata', cluster.metadata.count), draws.integer(1, cluster.metadata.count));
}

/**
 * A source of faults that damage one node permanently, if the tolerance allows it: a metadata member with probability
 * `share`, else a data node.
 */
export function permanentFault(
  kind: string,
  share: number,
  ofMember: 'tryLoseLog' | 'tryReplaceMember',
  ofDataNode: 'tryDestroyDisk' | 'tryCorruptDisk',
  parameters: (context: DrawContext) => Readonly<Record<string, unknown>>,
): FaultSource {
  return {
    kind,
    draw: (context) => {
      const { draws, tolerance } = context;
      const isMember = draws.flipCoin(share);
      const [target] = draws.sample(isMember ? tolerance.members : tolerance.dataNodes, 1);
      if (target === undefined || !tolerance[isMember ? ofMember : ofDataNode](target)) return undefined;
      return { kind, target, ...parameters(context) };
    },
  };
}

/** Two groups without a common node. */
export function drawPartitionSides(context: DrawContext): [string[], string[]] {
  const { draws } = context;
  const all = draws.sample([...serverNodes(context), ...clientNodes(context)], 1_000);
  const here = draws.integer(1, Math.max(1, all.length - 1));
  const there = draws.flipCoin() ? all.length : Math.min(all.length, here + draws.integer(1, 3));
  return [all.slice(0, here), all.slice(here, Math.max(here + 1, there))];
}

/** All nodes but the clients. A crashed client would lose the history that the checks need. */
export function serverNodes(context: DrawContext): string[] {
  const { cluster } = context;
  return [
    ...context.tolerance.dataNodes,
    ...nodeIds('metadata', cluster.metadata.count),
    ...nodeIds('gateway', cluster.gateways.count),
  ];
}

export function clientNodes({ cluster }: DrawContext): string[] {
  return nodeIds('client', cluster.clients.count);
}

/** All nodes of a role that a trial begins with. */
export function nodeIds(role: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${role}-${i + 1}`);
}
