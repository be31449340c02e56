import { mapValues } from '../../base/collections.ts';
import { isObject } from '../../input/fields.ts';
import { type DiskPresetSource, diskPresetOf } from './disks.ts';

/** A value that switches off a limit of time, latency or count, being far above anything that the store reaches. */
export const EFFECTIVELY_UNLIMITED = 1e9;

/** The assumed ratio of a real disk's bandwidth to its backfill rate. The default disk has the same ratio. */
const DISK_HEADROOM = 2.5;
export const DEFAULT_DISK_BYTES_PER_S = 150e6;

type PacedNode = DiskPresetSource & {
  readonly name?: string | undefined;
  readonly disk?: { readonly bandwidthPerS?: number | undefined } | undefined;
  readonly listed?: { readonly disks?: number | undefined } | undefined;
};

interface Paced {
  readonly backfillRate?: number | undefined;
  readonly data: PacedNode & { readonly overrides: Readonly<Record<string, PacedNode>> };
  readonly settings: { readonly metadata: Readonly<Record<string, unknown>> };
}

/**
 * The bandwidth that an imported cluster's disks need to reach its backfill rate; listings give no bandwidth. Undefined
 * if the default disk suffices, if all disks have presets, or if the cluster is not imported.
 */
export function impliedDiskBandwidth({ backfillRate = 0, data }: Paced): number | undefined {
  const nodes = Object.values(data.overrides);
  if (nodes.every((node) => diskPresetOf(data, node) !== undefined)) return undefined;
  const isImported = nodes.some(({ name }) => name !== undefined);
  const bytesPerS = DISK_HEADROOM * backfillRate;
  return isImported && bytesPerS > DEFAULT_DISK_BYTES_PER_S ? bytesPerS : undefined;
}

/**
 * Derives transfer limits from `backfillRate`, where the scenario does not set them. The rate is what the user's store
 * achieves beside its clients, so evenkeel's own throttles must not slow it a second time.
 */
export function withBackfillRate<Cluster extends Paced>(cluster: Cluster): Cluster {
  const { backfillRate: bytesPerSecond, data, settings } = cluster;
  const { transfers: written = {} } = settings.metadata;
  if (bytesPerSecond === undefined || !isObject(written)) return cluster;
  const paced = {
    repairs: EFFECTIVELY_UNLIMITED,
    moves: EFFECTIVELY_UNLIMITED,
    clientP99LimitMs: EFFECTIVELY_UNLIMITED,
    perNode: 1,
    bytesPerSecond,
  };
  const bandwidthPerS = data.disk?.bandwidthPerS === undefined ? impliedDiskBandwidth(cluster) : undefined;
  return {
    ...cluster,
    ...(bandwidthPerS !== undefined && { data: withBandwidth(data, bandwidthPerS) }),
    settings: { ...settings, metadata: { ...settings.metadata, transfers: { ...paced, ...written } } },
  };
}

/**
 * Sets the bandwidth of disks without a preset. If some disks have one, the bandwidth is set per node, since a value on
 * the group would override their presets.
 */
function withBandwidth(data: Paced['data'], bandwidthPerS: number): Paced['data'] {
  const isNamed = (node: PacedNode) => diskPresetOf(data, node) !== undefined;
  const raised = <Node extends PacedNode>(node: Node) => ({
    ...node,
    disk: { ...node.disk, bandwidthPerS: node.disk?.bandwidthPerS ?? bandwidthPerS * (node.listed?.disks ?? 1) },
  });
  if (!Object.values(data.overrides).some(isNamed)) return raised(data);
  const overrides = mapValues(data.overrides, (node) => (isNamed(node) ? node : raised(node)));
  return { ...data, overrides };
}
