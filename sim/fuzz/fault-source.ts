import type { ParsedScenarioFault, Scenario } from '../experiment/schema/scenario-schema.ts';
import type { RandomChoices } from '../simulator/kernel/random-choices.ts';
import type { Tolerance } from './tolerance.ts';

/**
 * Which checks judge a trial. In mode `all` the faults stay within what the store promises to survive, so it must
 * answer correctly and heal. In mode `safety` they may go further, and only wrong answers count as failures.
 */
export type Mode = 'all' | 'safety';

/** The trial that a fault is drawn for. */
export interface DrawContext {
  readonly random: RandomChoices;
  readonly cluster: Scenario['cluster'];
  readonly tolerance: Tolerance;
  /** Time from the start of the fault to the end of the trial. */
  readonly leftMs: number;
  /** Whether the fault may be permanent. */
  readonly mayBePermanent: boolean;
}

/**
 * Draws a fault of one kind, or undefined if the trial cannot tolerate it. A source may draw a sequence of faults,
 * whose `at` is then relative to the first.
 */
export interface FaultSource {
  readonly kind: string;
  draw(context: DrawContext): ParsedScenarioFault | readonly ParsedScenarioFault[] | undefined;
}

/** Draws a fault's duration, from 20 ms to most of the remaining trial. Undefined means that the fault never ends. */
export function drawDurationOrForever({ random, leftMs, mayBePermanent }: DrawContext): number | undefined {
  if (mayBePermanent && random.flipCoin(0.3)) return undefined;
  return random.logUniform(20, Math.max(20, Math.floor(leftMs * 0.8)));
}

/** Draws the duration of a fault that must end by the end of the trial. */
export function drawDuration(context: DrawContext): number {
  return drawDurationOrForever(context) ?? context.leftMs;
}

/** A source of faults of one kind that have a duration. It draws in this order: target, duration, parameters. */
export function timedFault(
  kind: string,
  target: (context: DrawContext) => string | readonly string[],
  duration: (context: DrawContext) => number | undefined,
  parameters: (random: RandomChoices) => Readonly<Record<string, unknown>> = () => ({}),
): FaultSource {
  return {
    kind,
    draw: (context) => ({
      kind,
      target: target(context),
      duration: duration(context),
      ...parameters(context.random),
    }),
  };
}

/** Draws a fault's target: a few nodes, a zone, all nodes of a role, or the metadata leader. */
export function drawAnyTargets(context: DrawContext): string | string[] {
  const { random, cluster } = context;
  const all = serverNodes(context);
  const [group] = random.sample<() => string | string[]>(
    [
      () => random.sample(context.tolerance.dataNodes, random.integer(1, 2)),
      () => random.sample(nodeIds('metadata', cluster.metadata.count), 1),
      () => random.sample(nodeIds('metadata', cluster.metadata.count), random.integer(1, cluster.metadata.count)),
      () => random.sample(nodeIds('gateway', cluster.gateways.count), 1),
      () => random.sample(all, random.integer(1, 3)),
      // Nodes are assigned to zones round-robin, so the last zones may be empty.
      () => `zone:${random.sample(cluster.zones.slice(0, cluster.data.count), 1)[0] ?? ''}`,
      () => random.pick(['role:data', 'role:metadata', 'role:gateway']),
      () => 'leader',
      () => 'leader',
    ],
    1,
  );
  const drawn = group?.() ?? [];
  return drawn.length === 0 ? 'metadata-1' : drawn;
}

export function drawNodesWithDisks(context: DrawContext): string | string[] {
  const { random, cluster } = context;
  const nodes = context.tolerance.dataNodes;
  return random.flipCoin(0.7) && nodes.length > 0
    ? random.sample(nodes, random.integer(1, 3))
    : random.sample(nodeIds('metadata', cluster.metadata.count), random.integer(1, cluster.metadata.count));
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
      const { random, tolerance } = context;
      const isMember = random.flipCoin(share);
      const [target] = random.sample(isMember ? tolerance.members : tolerance.dataNodes, 1);
      if (target === undefined || !tolerance[isMember ? ofMember : ofDataNode](target)) return undefined;
      return { kind, target, ...parameters(context) };
    },
  };
}

/** Draws two disjoint groups of nodes, as the sides of a network partition. */
export function drawPartitionSides(context: DrawContext): [string[], string[]] {
  const { random } = context;
  const all = random.sample([...serverNodes(context), ...clientNodes(context)], 1_000);
  const here = random.integer(1, Math.max(1, all.length - 1));
  const there = random.flipCoin() ? all.length : Math.min(all.length, here + random.integer(1, 3));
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

/** The ids of the first `count` nodes of a role, such as `data-1`. */
export function nodeIds(role: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${role}-${i + 1}`);
}
