import type { NodeId } from '../../host.ts';

/**
 * Names of members. A member is a disk, not a machine: a node that has lost its disk returns under a new name, and the
 * old name is never used again. `metadata-2` is an initial member; `metadata-2~5.27` began on the same node in its
 * fifth incarnation.
 */
const mark = '~';

export function addressOf(member: NodeId): NodeId {
  const end = member.indexOf(mark);
  return end < 0 ? member : member.slice(0, end);
}

/**
 * The name under which a node with an empty disk asks to join. `generation` is higher than that of any earlier member
 * on this node.
 */
export function joiningName(address: NodeId, generation: number): NodeId {
  return `${address}${mark}${generation}`;
}

/** Whether `member` replaced `other` on the same node. `other` has then lost its disk and will not return. */
export function supersedes(member: NodeId, other: NodeId): boolean {
  return addressOf(member) === addressOf(other) && generationOf(member) > generationOf(other);
}

/** Orders the successive members of one node; 0 for an initial member. */
export function generationOf(member: NodeId): number {
  const end = member.indexOf(mark);
  return end < 0 ? 0 : Number(member.slice(end + 1));
}
