import type { AdminState } from '../../../store/messages/admin.ts';

/** The nodes that had left, and whose copies metadata has adopted since. The map still says that they have left. */
export function nodesNeededAgain({ map, nodes }: Pick<AdminState, 'map' | 'nodes'>): string[] {
  const left = new Set(map.nodes.filter(({ membership }) => membership === 'left').map(({ id }) => id));
  return nodes.filter(({ node, membership }) => left.has(node) && membership !== 'left').map(({ node }) => node);
}

export function describeNeededAgain(node: string): string {
  return (
    `${node} had left, but is needed again: its disk may hold blocks that the other nodes lack. ` +
    'Keep it running, and in the cluster file with drain: true, until it has left again'
  );
}
