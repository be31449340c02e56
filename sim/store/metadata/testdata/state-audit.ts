import { quorumOf } from '../../../algorithms/cluster-map.ts';
import { blockDigest } from '../../messages/block-digest.ts';
import type { Partition } from '../state/partition.ts';
import type { MetadataState } from '../state/state.ts';
import { nodes } from './random-commands.ts';

/** For tests: compares what the state maintains with each change with the same computed from scratch. */

/** Differences between the reference counts and a recount. */
export function faultsInReferences(state: MetadataState): string[] {
  const wrong: string[] = [];
  const counted = new Map<string, number>();
  for (const { blocks } of state.objects.versions()) {
    for (const { id, partition } of blocks)
      counted.set(`${partition}/${id}`, (counted.get(`${partition}/${id}`) ?? 0) + 1);
  }
  for (const { number, blocks, shared } of state.partitions) {
    for (const id of blocks.keys()) {
      const count = counted.get(`${number}/${id}`) ?? 0;
      if (count !== 1 + (shared.get(id) ?? 0))
        wrong.push(`${id}: ${count} references, kept ${1 + (shared.get(id) ?? 0)}`);
      counted.delete(`${number}/${id}`);
    }
    for (const id of shared.keys()) if (!blocks.has(id)) wrong.push(`${id} is shared and not committed`);
  }
  for (const block of counted.keys()) wrong.push(`${block} is referred to and not there`);
  for (const { key, generation, pendingBlocks } of state.objects.tombstones.values()) {
    let waiting = 0;
    for (const { garbage } of state.partitions) {
      for (const one of garbage.values()) if (one.key === key && one.generation === generation) waiting += 1;
    }
    if (waiting !== pendingBlocks)
      wrong.push(`tombstone of ${key}: ${waiting} blocks are garbage, ${pendingBlocks} expected`);
  }
  return wrong;
}

/** Widths and quorums that do not fit the last order, or differ from those by which gateways write. */
export function faultsInCopies(state: MetadataState): string[] {
  const { map, options, partitions, replication, writeQuorum } = state;
  const wrong: string[] = [];
  const offWidth = partitions.filter(({ replicas }) => replicas.length !== replication).map(({ number }) => number);
  const listed = state.offWidth().map(({ number }) => number);
  if (offWidth.join() !== listed.join()) wrong.push(`off width: ${offWidth.join()}, listed: ${listed.join()}`);
  for (const partition of partitions) {
    const { number, replicas } = partition;
    const quorum = state.quorumIn(partition);
    const entry = map.partitions[number];
    if (quorum > replicas.length || (replicas.length === replication && quorum !== writeQuorum))
      wrong.push(`quorum ${quorum} of ${replicas.length}, ordered: ${writeQuorum} of ${replication}`);
    if (entry === undefined || (quorumOf(map, entry) ?? options.writeQuorum) !== quorum)
      wrong.push(`the map gives partition ${number} another quorum than ${quorum}`);
  }
  return wrong;
}

/** The violated invariants of a partition. */
export function faultsInPartition(partition: Partition): string[] {
  const { blocks, missing, lost, garbage, dropping } = partition;
  const holders = partition.holders();
  const wrong: string[] = [];
  if (new Set(holders).size !== holders.length) wrong.push(`holds twice: ${holders.join(', ')}`);
  for (const node of dropping) if (holders.includes(node)) wrong.push(`${node} drops what it holds`);
  for (const [node, ids] of missing) {
    if (!holders.includes(node)) wrong.push(`${node} lacks blocks and is no holder`);
    if (ids.size === 0) wrong.push(`${node} lacks nothing`);
    for (const id of ids.keys()) if (!blocks.has(id)) wrong.push(`${node} lacks ${id}, which is not committed`);
  }
  for (const id of lost) if (!blocks.has(id)) wrong.push(`${id} is lost and not committed`);
  for (const id of garbage.keys()) if (blocks.has(id)) wrong.push(`${id} is garbage and committed`);
  let bytes = 0;
  for (const block of blocks.values()) bytes += block.sizeBytes;
  for (const node of nodes) {
    let digest = 0;
    for (const { id, checksum } of [...blocks.values(), ...garbage.values()]) {
      if (holders.includes(node) && !partition.lacks(node, id)) digest ^= blockDigest(id, checksum);
    }
    if (digest >>> 0 !== partition.expectedDigest(node))
      wrong.push(`digest of ${node}: ${partition.expectedDigest(node)}`);
  }
  if (bytes !== partition.bytes) wrong.push(`${partition.bytes} bytes, should be ${bytes}`);
  return wrong;
}
