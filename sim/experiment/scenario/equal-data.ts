import { storedBytesOf } from '../cluster/stored-bytes.ts';
import { isLongRun } from '../real-size.ts';
import { redundancySchemeOf } from '../schema/cluster-code.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import type { ResolvedVariant } from './loaded-scenario.ts';

/**
 * Gives a variant of a long run the same users' data as the baseline. `cluster.stored` counts raw bytes or a share of
 * the disks, so a leaner code or a larger cluster would otherwise be compared on more data.
 */
export function withDataOf<Variant extends Pick<ResolvedVariant, 'scenario'>>(
  baseline: ClusterSpec,
  variant: Variant,
): Variant & Pick<ResolvedVariant, 'holdsBaselineData'> {
  const { scenario } = variant;
  if (!isLongRun(scenario)) return variant;
  const { cluster } = scenario;
  const ownBytes = storedBytesOf(cluster);
  const isShare = String(cluster.stored).endsWith('%');
  const baselineBytes = isShare ? storedBytesOf({ ...baseline, stored: cluster.stored }) : ownBytes;
  const stored = Math.round(
    (baselineBytes * redundancySchemeOf(cluster).overhead) / redundancySchemeOf(baseline).overhead,
  );
  if (Math.abs(stored - ownBytes) <= 1) return variant;
  return { ...variant, scenario: { ...scenario, cluster: { ...cluster, stored } }, holdsBaselineData: true };
}
