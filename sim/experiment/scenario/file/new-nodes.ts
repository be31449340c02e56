import { isObject } from '../../../input/fields.ts';
import { MAX_DISKS } from '../../../topology/too-large.ts';
import { newNodeLike, withOverride } from '../../cluster/layout.ts';
import type { ClusterSource } from '../../cluster/source.ts';
import { scenarioSchema } from '../../schema/scenario-schema.ts';
import { valueAt, withSetting } from './set-path.ts';

const NODES = 'cluster.data.overrides';

/**
 * Describes the data nodes that an unvalidated scenario has beyond its imported ones, on standby or by a higher count.
 * They are like the listed nodes, except for what is written about them.
 */
export function withNodesBeyondImport(raw: unknown, source: ClusterSource | undefined): unknown {
  const nodes = valueAt(raw, NODES);
  // A variant may have replaced the imported nodes.
  if (!source || !isObject(nodes) || valueAt(nodes, 'data-1.name') === undefined) return raw;
  const listed = Object.keys(source.nodes).length;
  const { count, standby, weight } = scenarioSchema.shape.cluster.shape.data.safeParse(valueAt(raw, 'cluster.data'))
    .data ?? { count: 0, standby: 0 };
  // Invalid input is ignored here; validating the whole scenario reports it later.
  if (count + standby <= listed || count + standby > 2 * MAX_DISKS) return raw;
  const capacity = valueAt(source.written, 'disk.capacity');
  const added = Array.from({ length: count + standby - listed }, (_, position) => {
    const id = `data-${listed + position + 1}`;
    const own = isObject(nodes[id]) ? nodes[id] : {};
    const { disk, ...place } = newNodeLike(source.usualNode, position, { weight, ...own });
    return [id, withOverride({ ...place, disk: { capacity: capacity ?? disk.capacity } }, own)] as const;
  });
  return withSetting(raw, { path: NODES, value: { ...nodes, ...Object.fromEntries(added) } });
}
