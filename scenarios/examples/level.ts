import type { CustomRebalancer, NodeId, PlannedMove } from 'evenkeel';

/** A rebalancer with one bug, which sim/docs/guides/own-algorithm.md finds in three commands. */
export const level: CustomRebalancer = {
  name: 'level',
  summary: 'Moves replicas from the fullest node to the emptiest.',
  source: 'an example',
  complexity: 'O(partitions × nodes)',
  weakness: 'Has a bug, and ignores zones.',
  create: () => ({
    plan({ nodes, partitions }) {
      const held = new Map(nodes.map(({ id, usedBytes }) => [id, usedBytes]));
      const bytesOn = (id: NodeId) => held.get(id) ?? 0;
      const emptiestFirst = (ids: readonly NodeId[]) => [...ids].sort((a, b) => bytesOn(a) - bytesOn(b));
      const takers = nodes.filter(({ accepts }) => accepts).map(({ id }) => id);
      const moves: PlannedMove[] = [];
      for (const { number, replicas, joining, barredFrom, bytes } of partitions) {
        const from = emptiestFirst(replicas).at(-1);
        const to = emptiestFirst(takers).find((id) => !replicas.includes(id) && id !== barredFrom);
        if (!from || !to || joining.length > 0 || bytes === 0 || bytesOn(from) - bytesOn(to) < 2 * bytes) continue;
        moves.push({ partition: number, from, to, cause: 'load', why: `${from} is fuller than ${to}` });
        held.set(from, bytesOn(from) - bytes).set(to, bytesOn(to) + bytes);
      }
      return moves;
    },
  }),
};
