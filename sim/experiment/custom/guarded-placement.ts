import type {
  Placement,
  PlacementDefinition,
  PlacementNode,
  PlacementTable,
  ReplicaSet,
} from '../../algorithms/placements/placement.ts';
import { formatReturnedValue, PluginCallGuard } from './call-guard.ts';
import { placementGlobals } from './deterministic-globals.ts';

/** Wraps a placement so that every call is checked against its contract. A violation throws a PluginError. */
export function guardedPlacement(
  definition: PlacementDefinition<unknown>,
): PlacementDefinition<unknown> & { readonly unguarded: object } {
  return {
    ...definition,
    // The placement without this wrapper, so that a debugger can stop in the author's code.
    unguarded: definition,
    create: (nodes, options, before) => {
      const guard = new PluginCallGuard('placement', definition.name, placementGlobals(nodes));
      const readOnlyNodes = readOnly(nodes.map((node) => readOnly({ ...node })));
      return new GuardedPlacement(
        guard.create(() => definition.create(readOnlyNodes, options, before), ['replicas']),
        readOnlyNodes,
        guard,
      );
    },
  };
}

class GuardedPlacement implements Placement {
  readonly #inner: Placement;
  readonly #nodes: readonly PlacementNode[];
  readonly #ids: ReadonlySet<string>;
  readonly #guard: PluginCallGuard;
  readonly table?: () => PlacementTable;

  constructor(inner: Placement, nodes: readonly PlacementNode[], guard: PluginCallGuard) {
    this.#inner = inner;
    this.#nodes = nodes;
    this.#ids = new Set(nodes.map(({ id }) => id));
    this.#guard = guard;
    if (inner.table !== undefined) this.table = () => this.#plainTable();
  }

  replicas(partition: number, count: number): ReplicaSet {
    if (count < 1 || count > this.#ids.size) return this.#inner.replicas(partition, count);
    const globals = placementGlobals(this.#nodes, partition);
    const set = this.#guard.run('replicas', () => this.#inner.replicas(partition, count), globals);
    const nodes = nodeListIn(set);
    if (nodes === undefined)
      throw this.#guard.wrongForm('replicas', 'returned no list of nodes; accepted: { nodes: [id, …] }');
    const unknown = nodes.filter((id) => !this.#ids.has(id));
    if (unknown.some((id) => typeof id !== 'string'))
      throw this.#guard.wrongForm('replicas', `named ${formatReturnedValue(nodes)}; accepted: the ids of nodes`);
    if (unknown.length > 0)
      throw this.#guard.failure('replicas', `named ${unknown.join(', ')}, which it was not given`);
    if (nodes.length !== count || new Set(nodes).size !== count) {
      const found = nodes.length === 0 ? 'no node' : nodes.join(', ');
      throw this.#guard.failure(
        'replicas',
        `named ${found} for partition ${partition}; accepted: ${count} distinct nodes`,
      );
    }
    return set;
  }

  /**
   * Returns the placement's table after checking that it is plain JSON. The table is stored in the Raft log, and the
   * next placement would differ if serialization changed it.
   */
  #plainTable(): PlacementTable {
    const table = this.#guard.run('table', () => this.#inner.table?.(), placementGlobals(this.#nodes));
    const isPlain = table?.rows.every((row) => Array.isArray(row) && row.every(Number.isSafeInteger)) === true;
    if (table === undefined || !Array.isArray(table.nodes) || !isPlain)
      throw this.#guard.failure('table', 'did not return nodes and rows; accepted: arrays of ids and of whole numbers');
    return table;
  }
}

/**
 * Wraps an object so that writing to it throws. Freezing is not enough, since sloppy mode ignores such writes silently.
 */
function readOnly<Value extends object>(copy: Value): Value {
  const refuse = () => {
    throw new Error('the nodes were changed; accepted: reading them');
  };
  return new Proxy(copy, { set: refuse, defineProperty: refuse, deleteProperty: refuse });
}

/** The list of nodes in a placement's result, or undefined. Custom code is not type-checked and may return anything. */
function nodeListIn(set: ReplicaSet | undefined): ReplicaSet['nodes'] | undefined {
  return Array.isArray(set?.nodes) ? set.nodes : undefined;
}
