import { dataNodeConfigSchema } from '../../../store/datanode/config.ts';
import type { MetadataSettings } from '../../../store/metadata/config.ts';
import { layOutClusterNodes, roleAndConfigOf } from '../../cluster/components.ts';
import type { ClusterSpec, TrialScenario } from '../../schema/scenario-schema.ts';

/** The settings that the real store would give its metadata service. */
export function metadataSettingsOf(cluster: ClusterSpec): MetadataSettings {
  const nodes = layOutClusterNodes(cluster);
  for (const node of nodes) {
    const { role, config } = roleAndConfigOf(node, nodes, cluster);
    if (role === 'metadata') return config;
  }
  throw new Error('the cluster has no metadata node');
}

/**
 * A disk's backfill rate after a variant's transfer settings are applied; undefined if the cluster has no backfill
 * rate.
 */
export function diskBackfillRateOf(cluster: ClusterSpec): number | undefined {
  if (cluster.backfillRate === undefined) return undefined;
  const { perNode, bytesPerSecond } = metadataSettingsOf(cluster).transfers;
  return perNode * bytesPerSecond;
}

/**
 * The fill from which a data node, or metadata on its behalf, refuses the clients' blocks. An imported store's limits
 * only keep moves off a disk.
 */
export function readOnlyFillOf({ cluster, listing }: TrialScenario): number {
  const ofNodes = dataNodeConfigSchema.shape.readOnlyRatio.parse(cluster.settings.dataNode['readOnlyRatio']);
  return listing ? ofNodes : Math.min(ofNodes, metadataSettingsOf(cluster).capacity.readOnly);
}
