import { type CustomRebalancer, type PlannedMove, type RebalanceView, z } from 'evenkeel';
import { nearness } from './highest-score.ts';

/** The members, with their bytes above their share. Open moves count as done, or they would be planned again. */
function membersOf({ nodes, partitions }: RebalanceView) {
  const staying = nodes.filter(({ membership }) => membership !== 'draining');
  const members = new Map(staying.map((node) => [node.id, { ...node, excess: 0 }]));
  let total = 0;
  for (const { replicas, joining, leaving, bytes } of partitions)
    for (const owner of [...replicas, ...joining].filter((id) => id !== leaving)) {
      const member = members.get(owner);
      if (member) member.excess += bytes;
      total += bytes;
    }
  const weights = staying.reduce((sum, { weight }) => sum + weight, 0);
  for (const member of members.values()) member.excess -= (total * member.weight) / weights;
  return members;
}

function plan(view: RebalanceView, holdMs: number): PlannedMove[] {
  const members = membersOf(view);
  const moves = new Map<number, PlannedMove>();
  for (const draining of [true, false])
    for (const { number, replicas, joining, bytes, barredFrom, movedMs } of view.partitions)
      for (const from of replicas) {
        const source = members.get(from);
        if (joining.length > 0 || moves.has(number) || draining === members.has(from)) continue;
        // Neither node may cross its share, or replicas would move back and forth.
        if (source && (bytes === 0 || bytes > source.excess)) continue;
        const staying = replicas.filter((id) => id !== from).flatMap((id) => members.get(id) ?? []);
        const [to] = [...members.values()]
          .filter(({ id, accepts }) => accepts && !replicas.includes(id))
          .filter(({ id, excess }) => draining || (bytes <= -excess && id !== barredFrom))
          .sort((a, b) => nearness(a, staying) - nearness(b, staying) || a.excess - b.excess);
        if (to === undefined || (source && nearness(to, staying) > nearness(source, staying))) continue;
        const reason = draining
          ? ({ cause: 'drain', why: `${from} is leaving` } as const)
          : ({ cause: 'load', why: `${from} holds more than its share`, notBeforeMs: movedMs + holdMs } as const);
        moves.set(number, { partition: number, from, to: to.id, ...reason });
        if (source) source.excess -= bytes;
        to.excess += bytes;
      }
  return [...moves.values()];
}

export const fairShare: CustomRebalancer<{ holdMs: number }> = {
  name: 'fair-share',
  summary: 'Empties leaving nodes, then moves replicas from nodes above their share to those below.',
  source: 'the twin of fair-share.py and .go',
  complexity: 'O(partitions × nodes)',
  weakness: 'It ignores requests and free space, and moves data however small the gain.',
  options: z.strictObject({ holdMs: z.number().default(10_000) }),
  create: (_context, { holdMs }) => ({ plan: (view) => plan(view, holdMs) }),
};
