import { sumOf } from '../../base/collections.ts';
import { disksOf } from '../../experiment/long-run/start/disks.ts';
import { metadataSettingsOf } from '../../experiment/long-run/start/settings.ts';
import { importedUsedBytes } from '../../experiment/real-size.ts';
import { redundancySchemeOf } from '../../experiment/schema/cluster-code.ts';
import type { ClusterSpec } from '../../experiment/schema/scenario-schema.ts';

const DOMAINS = ['zone', 'rack', 'host', 'id'] as const;

/**
 * Whether a resized cluster can hold the data of the listed one, with every disk under the fill at which it would take
 * no more moves. An ordinary run stores only the traffic's objects, so it cannot show that.
 */
export function holdsListedBytes(resized: ClusterSpec, listed: ClusterSpec): boolean {
  const listedBytes = importedUsedBytes(listed);
  const bytes = (listedBytes * redundancySchemeOf(resized).overhead) / redundancySchemeOf(listed).overhead;
  const { noBackfill } = metadataSettingsOf(resized).capacity;
  // If today's data cannot be spread over a kind of domain, the user's store does not keep copies apart there.
  return DOMAINS.filter((domain) => domain === 'id' || fitsApart(listed, listedBytes, domain, 1)).every((domain) =>
    fitsApart(resized, bytes, domain, noBackfill),
  );
}

/** Whether the bytes fit if the copies of each object are spread as evenly as possible over these failure domains. */
function fitsApart(cluster: ClusterSpec, bytes: number, domain: (typeof DOMAINS)[number], fill: number): boolean {
  const isLeaving = (id: string) => ['down', 'leaving'].includes(cluster.data.overrides[id]?.listed?.state ?? '');
  const serving = disksOf(cluster).filter(({ id, standby }) => !standby && !isLeaving(id));
  const domains = [...Map.groupBy(serving, (disk) => disk[domain] ?? disk.id).values()];
  const maxShare = Math.ceil(cluster.replication / domains.length) / cluster.replication;
  const shares = domains.map((disks) => {
    const roomBytes = sumOf(disks, ({ spec, otherBytes }) => Math.max(0, fill * spec.capacityBytes - otherBytes));
    return Math.min(maxShare, roomBytes / bytes);
  });
  // Thirds may add up to slightly less than 1.
  return sumOf(shares, (share) => share) > 1 - 1e-9;
}
