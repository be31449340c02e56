import { itemAt } from '../../base/collections.ts';
import { type NamedNode, NodeNames } from '../../topology/node-names.ts';
import type { LoggedFailure } from './failure.ts';
import type { FailureLogSpec } from './schema.ts';

/**
 * Maps each logged machine to a fixed node of the cluster. A machine whose name or host the cluster has is mapped to
 * itself. If the cluster has none of the log's machines, each node stands for one of them. Surplus machines are left
 * out, since a node that stood for several would fail more often than any real one.
 */
export class LoggedMachineToNodeMap {
  readonly assigned = new Map<string, string>();
  /** Logged machines for which the cluster has no node. */
  readonly unknown = new Set<string>();
  /** The number of logged machines that are left out of the sample. */
  readonly surplus: number;

  /**
   * @param failures - The whole log, whose names show whether it is about this cluster.
   * @param machines - The machines that fail in the replayed period, in the order of their first failure.
   */
  constructor(
    chosen: FailureLogSpec['nodes'],
    nodes: readonly NamedNode[],
    failures: readonly LoggedFailure[],
    machines: readonly string[],
  ) {
    const byName =
      chosen === undefined
        ? matchByName(nodes, failures)
        : Array.isArray(chosen)
          ? undefined
          : new Map(Object.entries(chosen));
    const targets = byName ?? assignSample(machines, Array.isArray(chosen) ? chosen : nodes.map(({ id }) => id));
    for (const machine of machines) {
      const target = targets.get(machine);
      if (target !== undefined) this.assigned.set(machine, target);
      else if (byName !== undefined) this.unknown.add(machine);
    }
    this.surplus = machines.length - this.assigned.size - this.unknown.size;
  }
}

/** Assigns one machine to each target. It picks at even steps, since the first to fail are those that fail most. */
function assignSample(machines: readonly string[], targets: readonly string[]): ReadonlyMap<string, string> {
  const step = Math.max(1, machines.length / targets.length);
  return new Map(
    targets.slice(0, machines.length).map((target, i) => [itemAt(machines, Math.floor(i * step)), target]),
  );
}

/** Maps logged machines to the cluster's nodes of the same name; undefined if no name matches. */
function matchByName(
  nodes: readonly NamedNode[],
  failures: readonly LoggedFailure[],
): ReadonlyMap<string, string> | undefined {
  const names = new NodeNames(nodes);
  const known = new Map<string, string>();
  for (const node of new Set(failures.map((failure) => failure.node))) {
    const target = names.targetOf(node);
    if (target !== undefined) known.set(node, target);
  }
  // A log of OSDs is about this Ceph cluster, even if all of them were removed since or are of another class.
  const isCeph =
    nodes.some(({ name }) => name?.startsWith('osd.')) && failures.some(({ node }) => node.startsWith('osd.'));
  return known.size > 0 || isCeph ? known : undefined;
}
