import { MAX_CODE_WIDTH } from '../../../algorithms/codes/code.ts';
import { type CommandOf, type CommandResult, done, refused, type Trim } from './commands.ts';
import { isMember } from './node-table.ts';
import type { Partition } from './partition.ts';
import { type MetadataState, staleEpoch } from './state.ts';

export function applySetReplication(state: MetadataState, command: CommandOf<'replication.set'>): CommandResult {
  const { replication, writeQuorum } = command;
  const fault = faultInOrder(state, command);
  if (fault !== undefined) return refused(fault);
  if (replication === state.replication && writeQuorum === state.writeQuorum) return done;
  const former = state.partitions.reduce((least, each) => Math.min(least, state.quorumIn(each)), Infinity);
  state.copies = { replication, quorums: { ordered: writeQuorum, former } };
  for (const partition of state.partitions) followOrder(state, partition);
  state.membershipChangedMs = state.timeMs;
  state.changeMap(`${replication} copies are ordered`);
  return done;
}

/** Why the state cannot take an order; undefined if it can. */
export function faultInOrder(state: MetadataState, command: CommandOf<'replication.set'>): string | undefined {
  const { replication, writeQuorum, epoch } = command;
  if (!state.created) return 'there is no map yet';
  if (epoch !== 'any' && epoch !== state.map.epoch) return staleEpoch(state, epoch);
  if (state.code.striped)
    return (
      `copies: the erasure code ${state.code.name} cannot change in a running store; ` +
      'to compare the two end states, give a scenario two variants, each with its own cluster.code'
    );
  if (replication > MAX_CODE_WIDTH) return `copies: found ${replication}, accepted: at most ${MAX_CODE_WIDTH}`;
  const members = state.nodes.all().filter(isMember).length;
  if (replication > members) return `copies: found ${replication}, accepted: at most the ${members} members`;
  if (writeQuorum > replication) return `writeQuorum: found ${writeQuorum}, accepted: at most copies, ${replication}`;
  return undefined;
}

/** A partition takes the ordered quorum when it has exactly the ordered number of owners, and no sooner. */
export function followOrder(state: MetadataState, partition: Partition): void {
  if (partition.replicas.length !== state.replication) return;
  state.onWidthReached(partition);
  if (state.quorumIn(partition) === state.writeQuorum) return;
  partition.quorum = { current: state.writeQuorum, sinceMs: state.timeMs, before: quorumForCommit(state, partition) };
}

/**
 * The holders that a commit must name. Its blocks may have been written by an older map, so a higher quorum is demanded
 * only when no upload can be that old any more.
 */
export function quorumForCommit({ options, timeMs }: MetadataState, { quorum }: Partition): number {
  if (quorum === undefined) return options.writeQuorum;
  return timeMs - quorum.sinceMs < options.orphans.graceMs ? Math.min(quorum.before, quorum.current) : quorum.current;
}

/** Judged again here, since an owner may have failed or lost blocks after the leader chose it. */
export function applyTrim(state: MetadataState, { partition: number, keep }: Trim): void {
  const partition = state.partition(number);
  if (partition === undefined || partition.joining.length > 0) return;
  const fit = partition.replicas.filter((node) => keep.includes(node) && mayKeep(state, partition, node, state.timeMs));
  if (fit.length !== state.replication || fit.length === partition.replicas.length) return;
  partition.trim(fit, state.timeMs);
  followOrder(state, partition);
  state.changeMap(`partitions go down to ${fit.length} copies`, partition);
}

export function mayKeep(state: MetadataState, partition: Partition, node: string, nowMs: number): boolean {
  return state.nodes.isUp(node) && partition.incompleteSince(node, nowMs) === undefined;
}
