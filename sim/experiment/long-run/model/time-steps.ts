import { SECOND_MS } from '../../../base/units.ts';
import type { InitialClusterState } from '../start/start.ts';

/** Planning costs more with more replicas, so a plan is reused for one transfer's duration per this many replicas. */
const REPLICAS_PER_PLAN_LIFE = 1_536;
/**
 * Transfers that end close together are batched. The batch interval grows with the number of replicas, up to this share
 * of a transfer's duration at `FULL_BATCH_REPLICAS`.
 */
const MAX_BATCH_SHARE = 0.25;
const FULL_BATCH_REPLICAS = 30_000;

/** A plan with too few moves for all disks is kept only for this share of that interval. */
const SHORT_PLAN_SHARE = 0.1;

/** How coarsely a cluster is played, by the time that one transfer takes at this pace. */
export function timeStepsOf({ settings, sizes, disks }: InitialClusterState, paceBytesPerS = Infinity) {
  const replicas = settings.partitions * settings.replication;
  const fastest = Math.max(...disks.map(({ spec }) => spec.bandwidthBytesPerS));
  const transferMs =
    (SECOND_MS * sizes.meanBytes) / Math.min(settings.transfers.bytesPerSecond, paceBytesPerS, fastest);
  const batchMs = transferMs * MAX_BATCH_SHARE * Math.min(1, replicas / FULL_BATCH_REPLICAS);
  const lifeMs = (transferMs * replicas) / REPLICAS_PER_PLAN_LIFE;
  return {
    transferMs,
    batchMs,
    replanEveryMs: settings.replanEveryMs ?? lifeMs,
    replanShortEveryMs: settings.replanEveryMs ?? Math.min(lifeMs, Math.max(SECOND_MS, SHORT_PLAN_SHARE * batchMs)),
  };
}
