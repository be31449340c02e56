import { type NamedNode, NodeNames } from '../../topology/node-names.ts';
import type { LoggedFailure } from './failure.ts';
import type { FailureLogSpec } from './schema.ts';

/**
 * Maps each logged machine to a fixed node of the cluster. A machine whose name or host the cluster has is mapped to
 * itself. If the cluster has none of the log's machines, they are assigned to its nodes round robin, in the order of
 * their first failure.
 */
export class LoggedMachineToNodeMap {
  readonly assigned = new Map<string, string>();
  /** Logged machines for which the cluster has no node. */
  readonly unknown = new Set<string>();
  readonly #candidates: readonly string[];
  readonly #byName: ReadonlyMap<string, string> | undefined;

  constructor(chosen: FailureLogSpec['nodes'], nodes: readonly NamedNode[], failures: readonly LoggedFailure[]) {
    this.#candidates = Array.isArray(chosen) ? chosen : nodes.map(({ id }) => id);
    if (chosen === undefined) this.#byName = matchByName(nodes, failures);
    else if (!Array.isArray(chosen)) this.#byName = new Map(Object.entries(chosen));
  }

  of(logged: string): string | undefined {
    const target =
      this.#byName === undefined
        ? (this.assigned.get(logged) ?? this.#candidates[this.assigned.size % this.#candidates.length])
        : this.#byName.get(logged);
    if (target === undefined) this.unknown.add(logged);
    else this.assigned.set(logged, target);
    return target;
  }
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
