import type { PlacementDefinition } from '../../algorithms/placements/placement.ts';
import type { NodeId } from '../../host.ts';
import type { PlacementSalt } from '../cluster/seeded-layout.ts';
import type { CallCapture } from './call-log.ts';
import { unwrapPluginMethod } from './pass.ts';
import type { PlacementCall } from './result.ts';

/**
 * Builds placements whose calls are recorded in the log. A `create` and all its `replicas` calls count as one entry.
 */
export function tappedPlacementFactory(
  definition: PlacementDefinition<unknown>,
  salt: PlacementSalt,
  log: CallCapture<PlacementCall>,
): PlacementDefinition<unknown>['create'] {
  const answers = new Map<number, readonly NodeId[]>();
  return (nodes, options, before) => {
    const entry = log.open((atMs) => ({
      algorithm: definition.name,
      options,
      atMs,
      salt,
      ...structuredClone({ nodes, before }),
      partitions: [],
    }));
    const inner = entry.run(() => definition.create(nodes, options, before), unwrapPluginMethod(definition, 'create'));
    const copied = new Set<number>();
    return {
      replicas(partition, count) {
        // A placement counts only once it is asked for replicas: metadata also builds placements just to validate
        // nodes.
        entry.takeEffect();
        const set = entry.run(() => inner.replicas(partition, count));
        const { copy } = entry;
        if (copy !== undefined && !copied.has(partition)) {
          const earlier = copy.atMs ? answers.get(partition) : undefined;
          copy.partitions.push({
            partition,
            nodes: [...set.nodes],
            ...(set.degraded && { degraded: set.degraded }),
            earlier,
          });
          copied.add(partition);
        }
        answers.set(partition, [...set.nodes]);
        return set;
      },
      ...(inner.table && { table: inner.table.bind(inner) }),
    };
  };
}
