import { findAlgorithm, parseOptions } from '../../algorithms/algorithm.ts';
import { fittedOptions } from '../../algorithms/placements/fitted-options.ts';
import type { PlacementDefinition, PlacementNode } from '../../algorithms/placements/placement.ts';
import { createPlacement, placements } from '../../algorithms/placements/registry.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { layOutClusterNodes } from './components.ts';

type Definition = PlacementDefinition<unknown>;

/** Per-seed changes to the two inputs that a placement can hash: node ids and partition numbers. */
export interface PlacementSalt {
  /** Digits inserted before each node's number, which keeps the order of the ids: data-7 becomes data-0007. */
  readonly ids: string;
  /** An offset that is added to each partition's number. */
  readonly partitions: number;
}

/** Layouts repeat after this many seeds, so that the salted partition numbers stay small. */
const MAX_LAYOUTS = 1024;
const MAX_LEADING_ZEROS = 128;
const MAX_PROBED_PARTITIONS = 64;
const NO_SALT: PlacementSalt = { ids: '', partitions: 0 };
const LEVELS = ['zone', 'rack', 'host', 'id'] as const;
/** The placements that assign partitions round robin from partition 0; their partition numbers are not salted. */
const ROUND_ROBIN_PLACEMENTS = ['modulo', 'kafka', 'directory'];

/**
 * Sizes the scenario's placement for its store, and salts it for one seed. Which node a hash favours is luck, so a
 * comparison must sample layouts as it samples traffic. Seed 1 keeps the unsalted layout, as do all seeds under
 * `cluster.layout: fixed`.
 *
 * @param tap - Wraps the placement inside the salt, so that it sees the salted input.
 */
export function withSaltedPlacement<Scenario extends { readonly cluster: ClusterSpec }>(
  scenario: Scenario,
  seed: number,
  tap?: (definition: Definition, salt: PlacementSalt) => Definition['create'],
): Scenario {
  const layout = scenario.cluster.layout === 'fixed' ? 0 : (seed + MAX_LAYOUTS - 1) % MAX_LAYOUTS;
  const cluster = withFittedPlacement(scenario.cluster, layout);
  const isOwn = layout === 0;
  if (isOwn && tap === undefined) return { ...scenario, cluster };
  const definition = findAlgorithm('placement', placements, cluster.placement.name);
  const saltOf = typeof cluster.placement.name === 'string' ? shippedSalt : customSalt;
  const salt = isOwn ? NO_SALT : saltOf(layout, definition, cluster);
  const name = saltedPlacement(tap ? { ...definition, create: tap(definition, salt) } : definition, salt);
  return { ...scenario, cluster: { ...cluster, placement: { ...cluster.placement, name } } };
}

/**
 * Sizes the placement's default options for the cluster. Only trials do this, since changing the options of a live
 * cluster would move its data.
 */
function withFittedPlacement(cluster: ClusterSpec, layout: number): ClusterSpec {
  const { placement, partitions, replication } = cluster;
  const fitted = fittedOptions(placement.name, { partitions, replicas: replication, layout });
  return { ...cluster, placement: { ...placement, options: { ...fitted, ...placement.options } } };
}

function shippedSalt(layout: number, definition: Definition, cluster: ClusterSpec): PlacementSalt {
  return {
    ids: namesNodes(definition, cluster) ? '' : `${layout}000`,
    partitions: ROUND_ROBIN_PLACEMENTS.includes(definition.name) ? 0 : layout * cluster.partitions,
  };
}

/**
 * Custom code may give ids and partition numbers a meaning, so it gets the smallest salt that varies its layout.
 * Leading zeros change an id's hash but not its number. Partition numbers are salted only if that is not enough.
 */
function customSalt(layout: number, definition: Definition, cluster: ClusterSpec): PlacementSalt {
  if (namesNodes(definition, cluster)) return NO_SALT;
  const ids = (each: number) => ({ ids: '0'.repeat(each % MAX_LEADING_ZEROS) });
  const partitions = (each: number) => ({ partitions: each * cluster.partitions });
  const byIds = levelsVariedBy(ids, definition, cluster);
  const needsPartitions = levelsVariedBy(partitions, definition, cluster).some((level) => !byIds.includes(level));
  return { ...NO_SALT, ...(byIds.length > 0 && ids(layout)), ...(needsPartitions && partitions(layout)) };
}

/** Whether the placement refers to specific nodes by id, in its options or in its code. */
function namesNodes(definition: Definition, { placement }: ClusterSpec): boolean {
  const options = JSON.stringify(parseOptions('placement', definition, placement.options));
  return 'namesNodes' in definition || /data-\d/.test(options);
}

/**
 * The levels (zone, rack, host, node) at which a salt changes which replicas are placed together. Merely swapping whole
 * nodes does not count.
 */
function levelsVariedBy(
  salt: (layout: number) => Partial<PlacementSalt>,
  definition: Definition,
  cluster: ClusterSpec,
) {
  try {
    const samples = [1, MAX_LAYOUTS - 1].map((layout) =>
      sampleOwners(saltedPlacement(definition, { ...NO_SALT, ...salt(layout) }), cluster),
    );
    return LEVELS.filter((level) => {
      const domains = samples.map((owners) => owners.map((node) => node[level]));
      const [first, last] = domains.map((names) => names.map((name) => names.indexOf(name)).join());
      return first !== last;
    });
  } catch {
    // A placement that fails on salted input gets no salt. If it also fails on the real input, the trial reports that.
    return [];
  }
}

function sampleOwners(definition: Definition, cluster: ClusterSpec): PlacementNode[] {
  const nodes = layOutClusterNodes(cluster)
    .filter(({ role }) => role === 'data')
    .map(({ id, weight, zone, rack }) => ({ id, weight, zone, rack, host: cluster.data.overrides[id]?.host ?? id }));
  const placement = createPlacement(definition, cluster.placement.options, nodes);
  const length = Math.min(cluster.partitions, MAX_PROBED_PARTITIONS);
  return Array.from({ length }, (_, partition) => placement.replicas(partition, cluster.replication).nodes)
    .flat()
    .flatMap((owner) => nodes.find(({ id }) => id === owner) ?? []);
}

/** Turns a salted node id back into the real id. */
export function unsaltedId(alias: string, { ids }: PlacementSalt): string {
  return alias.replace(/\d+$/, (number) => (number.startsWith(ids) && number.slice(ids.length)) || number);
}

function saltedPlacement(definition: Definition, salt: PlacementSalt): Definition {
  const aliasOf = (node: PlacementNode): PlacementNode => {
    const id = node.id.replace(/\d+$/, (number) => `${salt.ids}${number}`);
    return { ...node, id, host: node.host === node.id ? id : node.host };
  };
  const create: Definition['create'] = (nodes, options, before) => {
    try {
      return definition.create(nodes.map(aliasOf), options, before);
    } catch (error) {
      // Repeats the call with the real ids, so that the error message names the real nodes.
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
