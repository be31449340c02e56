import type { Failure } from './failure.ts';
import type { FailureLog } from './schema.ts';

/** A data node that may stand for a logged machine. */
export interface TargetNode {
  readonly id: string;
  /** Its host, if named. */
  readonly host?: string | undefined;
}

/**
 * Maps logged machines to nodes of the cluster, each always to the same one. A machine that the cluster has, by its name or that
 * of its host, is mapped to itself. If the cluster has none of the log's machines, its nodes take turns in the order in which the
 * machines first fail.
 */
export class StandIns {
  readonly given = new Map<string, string>();
  /** Machines without a target. */
  readonly unknown = new Set<string>();
  readonly #candidates: readonly string[];
  readonly #byName: ReadonlyMap<string, string> | undefined;

  constructor(chosen: FailureLog['nodes'], nodes: readonly TargetNode[], failures: readonly Failure[]) {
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
function sameNames(
  nodes: readonly TargetNode[],
  failures: readonly Failure[],
): ReadonlyMap<string, string> | undefined {
  const targets = new Map<string, string>();
  for (const { id, host } of nodes) {
    if (host === undefined) continue;
    const name = host.toLowerCase();
    targets.set(name, targets.has(name) ? `host:${host}` : id);
  }
  for (const { id } of nodes) targets.set(id, id);
  const known = new Map<string, string>();
  for (const { node } of failures) {
    const name = node.toLowerCase();
    // Tickets often include the domain name, and cluster maps do not.
    const target = targets.get(name) ?? targets.get(name.replace(/\..*$/, ''));
    if (target !== undefined) known.set(node, target);
  }
  return known.size === 0 ? undefined : known;
}
