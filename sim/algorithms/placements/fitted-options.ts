/** The store that a placement is to serve. */
interface Store {
  readonly partitions: number;
  readonly replicas: number;
  /** Numbers the layouts that luck could give; 0 is the placement's own. */
  readonly layout: number;
}

const MAX_REPLICAS = 16;

/**
 * The options that size a shipped placement for a store; undefined if it has none. A table is even only as a whole,
 * so a store that uses a part of its rows or replicas would see neither its balance nor its moves.
 */
export function fittedOptions(name: unknown, store: Store): Readonly<Record<string, number>> | undefined {
  const { partitions, layout } = store;
  const replicas = Math.min(MAX_REPLICAS, store.replicas);
  switch (name) {
    case 'directory':
      return { partitions, replicas };
    case 'swift-ring':
      return { partPower: 31 - Math.clz32(partitions), replicas, seed: layout };
    case 'copysets':
    case 'tiered-replication':
      return { replicas: Math.max(2, replicas) };
    default:
      return undefined;
  }
}
