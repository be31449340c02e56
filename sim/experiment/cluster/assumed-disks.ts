import { UserError } from '../../base/errors.ts';
import { formatExactBytes } from '../../base/units.ts';
import { ASSUMED_ROOM } from '../../topology/rules.ts';
import type { ClusterSpec } from '../schema/scenario-schema.ts';
import { mergeMachineSpec } from './machines.ts';

type SizedCluster = Pick<ClusterSpec, 'stored' | 'data'>;

export const DEFAULT_DISK_BYTES = mergeMachineSpec('data').disk.capacityBytes;

/** These rebalancers go by how full disks are, so an assumed size would decide what they move. */
const FOLLOW_FILL: readonly unknown[] = ['threshold', 'watermarks', 'container-balancer', 'goals'];

export function hasWrittenDiskSize({ data }: SizedCluster): boolean {
  return [data, ...Object.values(data.overrides)].some(({ disk }) => disk?.capacity !== undefined);
}

/**
 * The size that a long run gives its disks if none is written and the default is too small for `stored`. It is so
 * ample that no disk fills up, and their usage therefore means nothing.
 */
export function assumedDiskBytes(cluster: SizedCluster): number | undefined {
  const { stored, data } = cluster;
  if (typeof stored !== 'number' || stored <= data.count * DEFAULT_DISK_BYTES || hasWrittenDiskSize(cluster)) return;
  return Number(((ASSUMED_ROOM * stored) / data.count).toPrecision(2));
}

/** @throws UserError if an assumed size of disks would decide the outcome of these variants. */
export function checkAssumedDiskSizes(
  file: string,
  variants: readonly { readonly name: string; readonly scenario: { readonly cluster: ClusterSpec } }[],
): void {
  const refusal = (why: string) =>
    new UserError(`${file}: cluster.data.disk.capacity: missing, but ${why}; accepted: a size such as 16TiB`);
  if (variants.every(({ scenario }) => assumedDiskBytes(scenario.cluster) === undefined)) return;
  for (const { name, scenario } of variants) {
    const { cluster } = scenario;
    if (hasWrittenDiskSize(cluster)) throw refusal(`the variant ${name} has one, so all need it`);
    if (typeof cluster.stored !== 'number') continue;
    if (assumedDiskBytes(cluster) === undefined)
      throw refusal(
        `the default, ${formatExactBytes(DEFAULT_DISK_BYTES)}, holds the data of ${name} and not of all variants`,
      );
    if (FOLLOW_FILL.includes(cluster.rebalancer.name))
      throw refusal(`the rebalancer ${cluster.rebalancer.name} goes by how full the disks are`);
  }
}
