import type { NodeId } from '../../host.ts';
import { AlgorithmError, findAlgorithm, parseOptions, registryOf } from '../algorithm.ts';
import { anchorHash } from './anchor.ts';
import { binomialHash } from './binomial.ts';
import { cassandra } from './cassandra/cassandra.ts';
import { copysets } from './copysets/copysets.ts';
import { crush } from './crush/crush.ts';
import { directory } from './directory/directory.ts';
import { dxHash } from './dx.ts';
import { flipHash } from './flip.ts';
import { hashSlots } from './hash-slots/hash-slots.ts';
import { jumpHash } from './jump.ts';
import { jumpBackHash } from './jump-back.ts';
import { kafka } from './kafka.ts';
import { ketama } from './ketama.ts';
import { maglev } from './maglev.ts';
import { mementoHash } from './memento.ts';
import { modulo } from './modulo.ts';
import { multiProbe } from './multi-probe/multi-probe.ts';
import type { Placement, PlacementDefinition, PlacementNode, PlacementTable } from './placement.ts';
import { powerHash } from './power.ts';
import { randomSlicing } from './random-slicing/random-slicing.ts';
import { ranges } from './ranges.ts';
import { rendezvous } from './rendezvous.ts';
import { ring } from './ring.ts';
import { compareIds } from './shared/hash-ring.ts';
import { swiftRing } from './swift-ring/swift-ring.ts';
import { tieredReplication } from './tiered-replication/tiered-replication.ts';
import { weightedRendezvous } from './weighted-rendezvous.ts';

export const placements: ReadonlyMap<string, PlacementDefinition<unknown>> = registryOf<PlacementDefinition<unknown>>([
  modulo,
  kafka,
  ring,
  ketama,
  cassandra,
  multiProbe,
  rendezvous,
  weightedRendezvous,
  ranges,
  maglev,
  jumpHash,
  jumpBackHash,
  binomialHash,
  powerHash,
  flipHash,
  anchorHash,
  dxHash,
  mementoHash,
  crush,
  randomSlicing,
  hashSlots,
  directory,
  swiftRing,
  copysets,
  tieredReplication,
]);

/**
 * Creates the placement of a set of nodes from a name or a custom definition.
 *
 * @param options - As in the scenario; undefined for the defaults.
 * @param before - The table of the placement before (`Placement.table`), of the same choice and options. Without it, a
 * stateful placement is that of a cluster whose nodes all joined at once.
 * @throws AlgorithmError for an unknown name, a refused option, an empty set, a duplicate id or a weight that is not a
 * finite number above 0.
 */
export function createPlacement(
  choice: string | PlacementDefinition<unknown>,
  options: unknown,
  nodes: readonly PlacementNode[],
  before?: PlacementTable,
): Placement {
  const definition = findAlgorithm('placement', placements, choice);
  const parsed = parseOptions('placement', definition, options);
  return definition.create(inOrder(definition.name, nodes), parsed, before);
}

/** Sorts by id, so that the input order does not matter. */
function inOrder(algorithm: string, nodes: readonly PlacementNode[]): readonly PlacementNode[] {
  const about = { family: 'placement', algorithm };
  if (nodes.length === 0)
    throw new AlgorithmError({ ...about, path: 'nodes', found: nodes.length, accepted: 'at least one' });
  const ordered = [...nodes].sort(compareIds);
  let previous: NodeId | undefined;
  for (const { id, weight } of ordered) {
    if (id === previous) throw new AlgorithmError({ ...about, path: 'nodes: id', found: id, accepted: 'each id once' });
    previous = id;
    if (!(weight > 0 && weight < Number.POSITIVE_INFINITY)) {
      throw new AlgorithmError({
        ...about,
        path: `node ${id}: weight`,
        found: weight,
        accepted: 'a finite number above 0',
      });
    }
  }
  return ordered;
}
