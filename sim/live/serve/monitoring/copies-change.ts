import type { AdminState } from '../../../store/messages/admin.ts';
import { WITH_CHANGING_COPIES } from '../../../store/metadata/state/log-version.ts';
import { areSameCopies, type ClusterConfig, type Copies, copiesOf } from '../config.ts';
import type { ClusterSnapshot } from './query-cluster.ts';

/** The N and W that the configuration asks for, and how far the cluster is from having them. */
export type CopiesChange = Copies & Stage;

type Stage =
  | { readonly stage: 'needs-upgrade'; readonly nodes: readonly string[] }
  | { readonly stage: 'needs-nodes'; readonly dataNodes: number }
  /** Nothing is known to stand in the way, and the next `serve` that looks will order it. */
  | { readonly stage: 'not-ordered' }
  | { readonly stage: 'under-way'; readonly partitionsLeft: number; readonly waitsFor: string | null };

/** Null if every partition has what the configuration asks for, and without a leader or a map. */
export function copiesChangeOf({ config, state, processes }: ClusterSnapshot): CopiesChange | null {
  if (state === undefined || state.map.epoch === 0) return null;
  const wanted = copiesOf(config);
  if (areSameCopies(wanted, copiesInForce(state, config))) {
    const { partitionsBelow = 0, partitionsAbove = 0, waitsFor } = state.copies ?? {};
    const partitionsLeft = partitionsBelow + partitionsAbove;
    return partitionsLeft === 0 ? null : { ...wanted, stage: 'under-way', partitionsLeft, waitsFor: waitsFor || null };
  }
  // Metadata knows only its members' versions. An older gateway would go on writing with the first quorum.
  const older = new Set(state.copies?.olderMembers ?? [state.leader]);
  for (const [name, probed] of processes)
    if (probed.kind === 'process.state' && (probed.logVersion ?? 0) < WITH_CHANGING_COPIES) older.add(name);
  const nodes = config.nodes.map(({ name }) => name).filter((name) => older.has(name));
  if (nodes.length > 0) return { ...wanted, stage: 'needs-upgrade', nodes };
  const dataNodes = state.map.nodes.filter(({ membership }) => membership === 'active' || membership === 'joining');
  if (dataNodes.length < wanted.replication) return { ...wanted, stage: 'needs-nodes', dataNodes: dataNodes.length };
  return { ...wanted, stage: 'not-ordered' };
}

/** Under a leader that cannot change them, they are those of the first start. */
export function copiesInForce({ copies }: AdminState, stored: ClusterConfig): Copies {
  const { replication, writeQuorum } = copies ?? stored;
  return { replication, writeQuorum };
}

export function describeCopiesChange(change: CopiesChange, partitions: number): string {
  const subject = `the change to ${describeCopies(change)}`;
  switch (change.stage) {
    case 'needs-upgrade':
      return `${subject} waits for the upgrade of ${change.nodes.join(', ')}`;
    case 'needs-nodes':
      return `${subject} waits for more data nodes: ${change.dataNodes} of ${change.replication} have joined`;
    case 'not-ordered':
      return `${subject} has not begun; if metadata refuses it, the log of serve says why`;
    case 'under-way': {
      const progress = `${subject} is done for ${partitions - change.partitionsLeft} of ${partitions} partitions`;
      return change.waitsFor === null ? progress : `${progress}; it waits: ${change.waitsFor}`;
    }
  }
}

export function describeCopies({ replication, writeQuorum }: Copies): string {
  return `${replication} ${replication === 1 ? 'copy' : 'copies'} with a write quorum of ${writeQuorum}`;
}

/** Undefined if a write can do without one of the copies. */
export function describeQuorumRisk(copies: Copies): string | undefined {
  if (copies.writeQuorum < copies.replication) return undefined;
  const risk = `at ${describeCopies(copies)}, one crash of a data node stops writes to its partitions`;
  return copies.replication === 1 ? `${risk}, and one lost disk loses data` : risk;
}
