import { countWithNoun, formatNumber } from '../../../../reports/answer/format.ts';
import { wrapText } from '../../../../reports/export/terminal.ts';
import { unsaltedId } from '../../../experiment/cluster/seeded-layout.ts';
import type { PlacedPartition, PlacementCall } from '../../../experiment/replay/result.ts';
import { redundancySchemeOf } from '../../../experiment/schema/cluster-code.ts';
import type { ClusterSpec } from '../../../experiment/schema/scenario-schema.ts';
import { effectOfPlacement } from '../effects.ts';
import { firstLinesIndented, nodeName, nodeTable } from './screen.ts';

const hasChanged = ({ nodes, earlier = nodes }: PlacedPartition) => nodes.some((id) => !earlier.includes(id));

export function summarizePlacement({ partitions }: PlacementCall): string {
  const changed = partitions[0]?.earlier === undefined ? '' : `, ${partitions.filter(hasChanged).length} anew`;
  return `placed ${countWithNoun(partitions.length, 'partition')}${changed}`;
}

/** Describes a placement's call. Nodes and partitions are named as in the report, without the seed's salt. */
export function describePlacementInFull(call: PlacementCall, cluster: ClusterSpec): string[] {
  const { salt, partitions, before } = call;
  const { nodes, limit, refused } = effectOfPlacement(call, redundancySchemeOf(cluster));
  const ids = (aliases: readonly string[]) => aliases.map((alias) => unsaltedId(alias, salt)).join(', ');
  const named = (partition: number) => `partition ${partition - salt.partitions}`;
  const describe = ({ partition, nodes: owners, earlier, degraded }: PlacedPartition) =>
    `${named(partition)}: ${ids(owners)}${earlier ? `; was ${ids(earlier)}` : ''}` +
    (degraded ? `; they share a ${degraded}` : '');
  const alias = nodes[0]?.id ?? '';
  const renamed = [
    ...(salt.ids === '' ? [] : [`${ids([alias])} as ${alias}`]),
    ...(salt.partitions === 0 ? [] : [`partition 0 as ${salt.partitions}`]),
  ];
  return [
    wrapText(
      `Given ${countWithNoun(nodes.length, 'node')}${before ? ' and its earlier table' : ''}` +
        (renamed.length === 0 ? '' : `. To vary the layout, this seed passes ${renamed.join(' and ')}`),
    ),
    nodeTable(nodes, ({ share }) => share, {
      node: ({ id }) => nodeName(ids([id]), cluster),
      'zone/rack': ({ zone, rack }) => `${zone}/${rack}`,
      weight: ({ weight }) => formatNumber(weight),
      // A failed call has placed only some partitions, so its counts would mislead.
      ...(call.failure === undefined && {
        replicas: ({ replicas }) => String(replicas),
        '× share': ({ share }) => share.toFixed(2),
        ...(partitions[0]?.earlier && { 'gained, lost': ({ gained, lost }) => `+${gained} −${lost}` }),
      }),
    }),
    ...firstLinesIndented(
      [...partitions.filter(hasChanged), ...partitions.filter((each) => !hasChanged(each))].map(describe),
      5,
    ),
    ...(limit && refused.length > 0
      ? [
          `${countWithNoun(refused.length, 'owner')} refused: ` +
            `a ${limit.level} holds at most ${countWithNoun(limit.maxShards, 'shard')} of a stripe`,
        ]
      : []),
    ...firstLinesIndented(
      refused.map(({ partition, id }) => `${named(partition)}: ${ids([id])}`),
      3,
    ),
  ];
}
