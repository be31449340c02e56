import { findAlgorithm, parseOptions } from '../../algorithms/algorithm.ts';
import type { PlacementDefinition, PlacementNode } from '../../algorithms/placements/placement.ts';
import { createPlacement, placements } from '../../algorithms/placements/registry.ts';
import type { ClusterSpec } from '../scenario.ts';
import { layOut } from './components.ts';

type Definition = PlacementDefinition<unknown>;

/** Changes the two inputs that a placement can hash. 0 leaves an input as it is. */
interface Salt {
  /** Written before the number of each node, which keeps the order of the ids: data-7 becomes data-120007. */
  readonly ids: number;
  /** Added to each partition's number. */
  readonly partitions: number;
}

/** Layouts repeat after so many seeds, so that the numbers of partitions stay small. */
const MAX_LAYOUTS = 1024;
const MAX_PROBED_PARTITIONS = 32;
/** These placements deal partitions out in turn, and are meant to start at 0. */
const DEALT_IN_TURN = ['modulo', 'kafka', 'directory'];

/**
 * The scenario with the layout of one seed. Which node a hash favours is luck, so a comparison must sample it like the
 * traffic. Seed 1 has the placement's own layout, as every seed has under `cluster.layout: fixed`.
 */
export function withSeededLayout<Scenario extends { readonly cluster: ClusterSpec }>(
  scenario: Scenario,
  seed: number,
): Scenario {
  const { cluster } = scenario;
  const layout = (seed + MAX_LAYOUTS - 1) % MAX_LAYOUTS;
  if (cluster.layout === 'fixed' || layout === 0) return scenario;
  const definition = findAlgorithm('placement', placements, cluster.placement.name);
  const saltOf = (input: keyof Salt) => (isHashed(input, definition, cluster) ? layout : 0);
  const name = salted(definition, { ids: saltOf('ids'), partitions: saltOf('partitions') * cluster.partitions });
  return { ...scenario, cluster: { ...cluster, placement: { ...cluster.placement, name } } };
}

/** Whether the input is only a source of chance. One that has a meaning, as the index of a table has, must stay. */
function isHashed(input: keyof Salt, definition: Definition, cluster: ClusterSpec): boolean {
  const { name, options } = cluster.placement;
  if (input === 'ids' && /data-\d/.test(JSON.stringify(parseOptions('placement', definition, options)))) return false;
  if (typeof name === 'string') return input === 'ids' || !DEALT_IN_TURN.includes(name);
  const step = input === 'ids' ? 1 : cluster.partitions;
  try {
    const [first, last] = [1, MAX_LAYOUTS - 1].map((layout) =>
      sampleOwners(salted(definition, { ids: 0, partitions: 0, [input]: layout * step }), cluster),
    );
    return first !== last;
  } catch {
    // It needs the real input. If it fails with that too, the trial reports it.
    return false;
  }
}

function sampleOwners(definition: Definition, cluster: ClusterSpec): string {
  const nodes = layOut(cluster)
    .filter(({ role }) => role === 'data')
    .map(({ id, weight, zone, rack }) => ({ id, weight, zone, rack, host: cluster.data.overrides[id]?.host ?? id }));
  const placement = createPlacement(definition, cluster.placement.options, nodes);
  const length = Math.min(cluster.partitions, MAX_PROBED_PARTITIONS);
  return Array.from({ length }, (_, partition) => placement.replicas(partition, cluster.replication).nodes).join();
}

function salted(definition: Definition, salt: Salt): Definition {
  const aliasOf = (node: PlacementNode): PlacementNode => {
    const id = salt.ids === 0 ? node.id : node.id.replace(/\d+$/, (number) => `${salt.ids}000${number}`);
    return { ...node, id, host: node.host === node.id ? id : node.host };
  };
  const create: Definition['create'] = (nodes, options, before) => {
    try {
      return definition.create(nodes.map(aliasOf), options, before);
    } catch (error) {
      // A refusal should name the real nodes.
      definition.create(nodes, options);
      throw error;
    }
  };
  return {
    ...definition,
    name: `seeded-${definition.name}`,
    create(nodes, options, before) {
      const placement = create(nodes, options, before);
      const realIds = new Map(nodes.map((node) => [aliasOf(node).id, node.id]));
      return {
        replicas(partition, count) {
          const owners = placement.replicas(partition + salt.partitions, count);
          return { ...owners, nodes: owners.nodes.map((alias) => realIds.get(alias) ?? alias) };
        },
        ...(placement.table && { table: placement.table.bind(placement) }),
      };
    },
  };
}
