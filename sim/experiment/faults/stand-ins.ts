import { type NamedNode, NodeNames } from '../../topology/node-names.ts';
import type { Failure } from './failure.ts';
import type { FailureLog } from './schema.ts';

/**
 * Maps logged machines to nodes of the cluster, each always to the same one. A machine that the cluster has, by its
 * name or that of its host, is mapped to itself. If the cluster has none of the log's machines, its nodes take turns in
 * the order in which the machines first fail.
 */
export class StandIns {
  readonly given = new Map<string, string>();
  /** Machines without a target. */
  readonly unknown = new Set<string>();
  readonly #candidates: readonly string[];
  readonly #byName: ReadonlyMap<string, string> | undefined;

  constructor(chosen: FailureLog['nodes'], nodes: readonly NamedNode[], failures: readonly Failure[]) {
    this.#candidates = Array.isArray(chosen) ? chosen : nodes.map(({ id }) => id);
    if (chosen === undefined) this.#byName = sameNames(nodes, failures);
    else if (!Array.isArray(chosen)) this.#byName = new Map(Object.entries(chosen));
  }

  of(logged: string): string | undefined {
    const target =
      this.#byName === undefined
        ? (this.given.get(logged) ?? this.#candidates[this.given.size % this.#candidates.length])
        : this.#byName.get(logged);
    if (target === undefined) this.unknown.add(logged);
    else this.given.set(logged, target);
    return target;
  }
}

/** Logged machines that the cluster has; undefined if there are none. */
function sameNames(nodes: readonly NamedNode[], failures: readonly Failure[]): ReadonlyMap<string, string> | undefined {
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
