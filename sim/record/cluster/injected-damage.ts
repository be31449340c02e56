import type { NodeId } from '../../host.ts';

/** How a disk fails its reads: `often` is at least every other read, `always` and `for-good` are all of them. */
export type DiskReadFailureSeverity = 'often' | 'always' | 'for-good';

/** A block of a stored object, of which a fault has damaged some copies. */
export interface DamagedBlock {
  readonly partition: number;
  readonly id: string;
  /** The nodes whose copy is damaged, and not yet repaired. */
  readonly damaged: ReadonlySet<NodeId>;
  /** The nodes with a copy that no fault has damaged, whether they run or not. */
  readonly spared: ReadonlySet<NodeId>;
  /**
   * The nodes whose copy is on a sector that will read again, or that the store has not found again since. Such a copy
   * serves nobody but is not lost, so its node is among both the damaged and the spared.
   */
  readonly hidden?: { readonly size: number };
  /** The damaged nodes whose copy is on a bad sector. The store keeps such a copy, so reads go on failing there. */
  readonly unreadable?: ReadonlySet<NodeId>;
}

/** What faults have done to the data nodes' disks, whether the store has noticed it or not. */
export interface InjectedDamage {
  readonly failingDisks: ReadonlyMap<NodeId, DiskReadFailureSeverity>;
  blocksIn(partition: number): Iterable<DamagedBlock>;
  blockAt(partition: number, id: string): DamagedBlock | undefined;
}

export const NO_DAMAGE: InjectedDamage = { failingDisks: new Map(), blocksIn: () => [], blockAt: () => undefined };

/** Returns the nodes that hold an undamaged copy of the block on a disk that has not failed permanently. */
export function nodesWithIntactCopy({ spared }: DamagedBlock, { failingDisks }: InjectedDamage): NodeId[] {
  return [...spared].filter((node) => failingDisks.get(node) !== 'for-good');
}

/** The nodes whose disks never read again. */
export function nodesWithDeadDisk({ failingDisks }: InjectedDamage): NodeId[] {
  return [...failingDisks].flatMap(([node, failure]) => (failure === 'for-good' ? node : []));
}
