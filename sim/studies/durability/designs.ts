import { join, resolve } from 'node:path';
import { z } from 'zod';
import type { Code } from '../../algorithms/codes/code.ts';
import { domainLimitOf } from '../../algorithms/codes/domain-limit.ts';
import { fittedOptions } from '../../algorithms/placements/fitted-options.ts';
import type { PlacementNode } from '../../algorithms/placements/placement.ts';
import { createPlacement } from '../../algorithms/placements/registry.ts';
import { ownersWithinDomainLimit } from '../../algorithms/placements/shared/within-limit.ts';
import { UserError } from '../../base/errors.ts';
import { layOutClusterNodes } from '../../experiment/cluster/components.ts';
import { devicesToDataNodes } from '../../experiment/cluster/layout.ts';
import { withFreshPrograms } from '../../experiment/custom/fresh-programs.ts';
import { withPluginsLoaded } from '../../experiment/custom/load-plugins.ts';
import { expandOverrides } from '../../experiment/scenario/file/algorithm-list.ts';
import { overrides } from '../../experiment/scenario/file/override.ts';
import { parseJsonOrText } from '../../experiment/scenario/file/set-path.ts';
import { scenarioSchema } from '../../experiment/schema/scenario-schema.ts';
import { InputError } from '../../input/input-error.ts';
import { readCluster, type Topology } from '../../topology/read.ts';
import type { ListedStore } from '../what-if/listed-store.ts';
import type { Model } from './model.ts';
import { type PlacedPool, placedPools } from './pools.ts';

/** The data nodes of a design, and the fields of a scenario's `cluster` that produce them. */
export interface Hardware {
  readonly fields: object;
  readonly nodes: readonly PlacementNode[];
  /** The topology read from `--cluster`, with its devices in the order of `nodes`. */
  readonly topology?: Topology | undefined;
  /** The whole cluster, if `nodes` holds only the disks of one device class. */
  readonly whole?: Hardware;
}

const choiceSchema = z.object({ name: z.string(), options: z.record(z.string(), z.unknown()).default({}) });
type PlacementChoice = z.output<typeof choiceSchema> & { readonly label: string };

/** A repair takes a fixed time, or follows from the bytes on a node and the rate at which each peer copies them. */
export type Repair =
  | { readonly ms: number; readonly bytesPerS?: number }
  | { readonly bytes: number; readonly bytesPerS: number; readonly waitMs: number };

/** One way to build the cluster. Each design is a row in the answer's table. */
export interface Design {
  readonly hardware: Hardware;
  readonly partitions: number;
  readonly code: Code;
  readonly placement: PlacementChoice;
  /**
   * The imported cluster's own pools. They replace `partitions`, `code` and `placement`; `code` is then the largest
   * pool's.
   */
  readonly pools?: readonly PlacedPool[] | undefined;
  /** The listed store, whose rule replaces `partitions` and `placement`. */
  readonly store?: ListedStore | undefined;
  readonly repair: Repair;
  /** The age of all drives at the start of the year; null if the failure rate does not depend on age. */
  readonly ageYears: number | null;
}

const clusterSchema = z.object({ cluster: scenarioSchema.shape.cluster });

export function uniformHardware(count: number, zones: number, racksPerZone: number): Hardware {
  return hardwareOf({ zones: Array.from({ length: zones }, (_, i) => `z${i + 1}`), racksPerZone, data: { count } });
}

interface DiskSelection {
  readonly class?: string | undefined;
  readonly hasCode: boolean;
  /** True to use the cluster's own pools, if the file says how they are placed. */
  readonly byPool: boolean;
}

/**
 * Reads the disks and pools of `--cluster`. Without pools, replicas stay within a device class, so only one class is
 * read: the one that the user named, or else the one that holds most data.
 */
export async function importedHardware(root: string, file: string, wanted: DiskSelection) {
  const read = async (choice: Parameters<typeof readCluster>[1]): Promise<Hardware & { topology: Topology }> => {
    const topology = await readCluster(resolve(root, file), choice).catch((error: unknown) => {
      throw error instanceof InputError ? new UserError(`--cluster: ${error.about(file)}`) : error;
    });
    const { zones, data } = devicesToDataNodes(topology.devices, { each: 'disk' });
    return { ...hardwareOf({ zones, data }), topology };
  };
  const whole = await read({ byPool: true, hasCode: wanted.hasCode });
  const within = (hardware: Hardware) =>
    hardware.nodes.length < whole.nodes.length ? { ...hardware, whole } : hardware;
  if (wanted.byPool && whole.topology.pools.length > 0) {
    const hardware = wanted.class === undefined ? whole : await read(wanted);
    const pools = placedPools(hardware.topology);
    if (pools.placed.length > 0) return { hardware: within(hardware), pools };
  }
  return { hardware: within(await read({ ...wanted, byPool: false, oneClass: { named: [], setting: '--class' } })) };
}

function hardwareOf(fields: object): Hardware {
  // Only the nodes matter here, since each design sets its own redundancy.
  const { cluster } = clusterSchema.parse({ cluster: fields });
  const nodes = layOutClusterNodes(cluster)
    .filter(({ role }) => role === 'data')
    .map(({ id, weight, zone, rack }) => ({ id, weight, zone, rack, host: cluster.data.overrides[id]?.host ?? id }));
  return { fields, nodes };
}

/** Parses a list of placements, in the syntax of `compare --placements`. */
export function parsePlacements(list: string, root: string): readonly PlacementChoice[] {
  const [variants] = expandOverrides(overrides('--placements', { placements: parseJsonOrText(list) }), root);
  const { data } = z.record(z.string(), z.object({ placement: choiceSchema })).safeParse(variants?.value);
  if (data === undefined) throw new UserError(`--placements: found ${list}; accepted: options as a JSON object`);
  return Object.entries(data).map(([label, { placement }]) => ({ label, ...placement }));
}

/** Writes a design as the `cluster` section of a scenario. */
export function clusterOf({ hardware, partitions, code, placement: { name, options } }: Design): object {
  const size = fittedOptions(name, { partitions, replicas: code.width, layout: 0 });
  return {
    ...hardware.fields,
    partitions,
    ...(code.striped ? { code: code.name } : { replication: code.width, writeQuorum: Math.floor(code.width / 2) + 1 }),
    placement: { name, options: { ...size, ...options } },
  };
}

/** The distinct replica sets that the design's placement gives. @throws AlgorithmError if it refuses the nodes. */
export async function replicaSets(design: Design, root: string): Promise<Model['sets']> {
  const { nodes } = design.hardware;
  const raw = await withPluginsLoaded({ cluster: clusterOf(design) }, join(root, 'durability'), root, '--placements');
  const { name, options } = clusterSchema.parse(raw).cluster.placement;
  const placedSets = withFreshPrograms({ placement: { name } }, () => {
    const placement = createPlacement(name, options, nodes);
    return Array.from({ length: design.partitions }, (_, at) => placement.replicas(at, design.code.width).nodes);
  });
  const positions = new Map(nodes.map(({ id }, position) => [id, position]));
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const limit = domainLimitOf(design.code, nodes);
  const sets = new Map<string, readonly number[]>();
  for (const [partition, placed] of placedSets.entries()) {
    const owners = limit ? ownersWithinDomainLimit(limit, byId, partition, placed) : placed;
    const set = owners.map((id) => positions.get(id) ?? 0);
    sets.set(set.sort((a, b) => a - b).join(), set);
  }
  return [...sets.values()];
}
