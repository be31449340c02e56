import { AlgorithmError } from '../algorithm.ts';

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

interface SizedTable {
  readonly replicas: number;
}

/** A table that fitted the first number of copies follows a change. A size that was chosen otherwise stays. */
export function followCopies({ replicas }: SizedTable, first: number, copies: number): number | undefined {
  return replicas === first ? Math.min(MAX_REPLICAS, copies) : undefined;
}

/** Larger copysets would move the existing copies, and a copy outside its set would forfeit the purpose of sets. */
export function refuseCopiesBeyondSets(algorithm: string) {
  return ({ replicas }: SizedTable, first: number, copies: number): undefined => {
    if (copies <= replicas || first > replicas) return undefined;
    const accepted = `at least the ${copies} copies from the first start on, since copysets cannot grow later`;
    throw new AlgorithmError({ family: 'placement', algorithm, path: 'replicas', found: replicas, accepted });
  };
}
