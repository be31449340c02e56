import { quorumOf } from '../../../algorithms/cluster-map.ts';
import { type CommandOf, type CommandResult, done, refused, type Trim } from './commands.ts';
import { isMember } from './node-table.ts';
import type { Partition } from './partition.ts';
import { type MetadataState, staleEpoch } from './state.ts';

export function applySetReplication(state: MetadataState, command: CommandOf<'replication.set'>): CommandResult {
  const { replication, writeQuorum, epoch } = command;
  if (epoch !== 'any' && epoch !== state.map.epoch) return refused(staleEpoch(state, epoch));
  if (state.code.striped) return refused(`copies: the erasure code ${state.code.name} cannot change`);
  if (replication === state.replication && writeQuorum === state.writeQuorum) return done;
  const members = state.nodes.all().filter(isMember).length;
  if (replication > members) return refused(`copies: found ${replication}, accepted: at most the ${members} members`);
  if (writeQuorum > replication) return refused(`writeQuorum: found ${writeQuorum}, accepted: at most ${replication}`);
  const former = state.partitions.reduce((least, each) => Math.min(least, quorumForCommit(state, each)), Infinity);
  state.copies = { replication, quorums: { ordered: writeQuorum, former }, progressMs: state.timeMs };
  state.membershipChangedMs = state.timeMs;
  state.changeMap(`${replication} copies are ordered`);
  return done;
}

/**
 * The holders that a commit must name. Its blocks may have been written by an older map, so a higher quorum is demanded
 * only when no upload can be that old any more.
 */
export function quorumForCommit(state: MetadataState, partition: Partition): number {
  const { copies, options } = state;
  if (copies === undefined) return options.writeQuorum;
  const current = quorumOf(copies, partition) ?? options.writeQuorum;
  const isRecent = state.timeMs - copies.progressMs < options.orphans.graceMs;
  return isRecent ? Math.min(current, copies.quorums.former) : current;
}

/** Judged again here, since an owner may have failed or lost blocks after the leader chose it. */
export function applyTrim(state: MetadataState, { partition: number, keep }: Trim): void {
  const partition = state.partition(number);
  if (partition === undefined || partition.joining.length > 0) return;
  const fit = partition.replicas.filter((node) => keep.includes(node) && mayKeep(state, partition, node, state.timeMs));
  if (fit.length !== state.replication || fit.length === partition.replicas.length) return;
  partition.trim(fit, state.timeMs);
  noteProgress(state);
  state.changeMap(`partitions go down to ${fit.length} copies`, partition);
}

export function mayKeep(state: MetadataState, partition: Partition, node: string, nowMs: number): boolean {
  return state.nodes.isUp(node) && partition.incompleteSince(node, nowMs) === undefined;
}

export function noteProgress(state: MetadataState): void {
  if (state.copies !== undefined) state.copies = { ...state.copies, progressMs: state.timeMs };
}
