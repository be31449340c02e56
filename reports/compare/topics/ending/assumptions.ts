import type { RunRecord } from '../../../../sim/record/schema.ts';
import { defineFindings, type Finding } from '../../../answer/findings.ts';
import {
  countWithNoun,
  formatBytes,
  formatMs,
  formatNumber,
  formatShortList,
  shorten,
} from '../../../answer/format.ts';
import { formatRunMoment } from '../../../answer/messages/hotspot.ts';
import type { Model } from '../../../run/view.ts';
import { type DescribedRun, textOfRun } from '../described-run.ts';

const MAX_DISK_KINDS = 6;

type Facts = DescribedRun & { readonly model: Model };

const finding = defineFindings({
  'closest-call': {
    label: 'harm',
    section: 'waits',
    format: (run: Facts) => textOfRun(describeLowestRedundancy(run.model, run.record), run),
  },
  placement: {
    label: 'doubt',
    format: (run: Facts) => textOfRun(describePlacementWarnings(run.model, run.record), run),
  },
  assumptions: { label: 'doubt', format: (run: Facts) => textOfRun(describeAssumptions(run.model), run) },
});

/** How close a long run came to a loss, and what its model took for granted. */
export function findModelDetails(run: Facts, seeds: number): Finding[] {
  return [
    finding('closest-call', { ...run, worstOf: seeds }),
    finding('placement', run),
    finding('assumptions', { ...run, trial: { ...run.trial, seed: null } }),
  ];
}

function describeLowestRedundancy(model: Model, { scenario }: RunRecord): string[] {
  const { outages, assumed, closestCall = outages?.closestCall } = model;
  if (closestCall === undefined) return [];
  const { atMs, forMs, shardsLeft, partitions, down, copies } = closestCall;
  const [k = 1, m] = assumed.code.split('+').map(Number);
  const left =
    m === undefined ? `${shardsLeft} of ${copies ?? k} copies` : `${shardsLeft} of ${k + m} shards (a read needs ${k})`;
  const when = formatRunMoment({ atMs });
  const some = `${formatNumber(partitions, 6)} of ${countWithNoun(scenario.partitions, 'partition')}`;
  const cause = down && `, with ${shorten(down, 120)} away`;
  const time = closestCall.isLasting ? 'and some stay so' : `for up to ${formatMs(forMs)}`;
  return [`The closest call is ${when}${cause}: ${some} are down to ${left}, ${time}`];
}

/** Warns of too many replicas on one host, and of disks that start with another fill than the user's file lists. */
function describePlacementWarnings({ assumed, crowded: all }: Model, { crowding }: RunRecord): string[] {
  const { unmatched } = assumed;
  // Newer records have `crowding`, which the validity warnings report, so only older records need this warning.
  const crowded = crowding === undefined ? all : 0;
  const some = formatShortList(
    unmatched.map((name) => shorten(name)),
    5,
  );
  return [
    crowded > 0 && `${countWithNoun(crowded, 'partition')} ended with too many replicas on one host`,
    unmatched.length > 0 && `Keeping replicas apart gives ${some} another fill at the start than your file has`,
  ].filter((sentence) => sentence !== false);
}

function describeAssumptions({ assumed, outages }: Model): string {
  const { storedBytes, code, replicaBytes, linkBytesPerS, uplinkBytesPerS } = assumed;
  const moved = assumed.movedBlockBytes;
  const sizes = new Set(moved ? [formatBytes(moved.least), formatBytes(moved.most)] : []);
  const form = code.includes('+') ? `${code} shards` : countWithNoun(Number(code), 'replica');
  const largest = assumed.largestReplicaBytes
    ? ` on average, and up to ${formatBytes(assumed.largestReplicaBytes)}`
    : '';
  const uplinks = uplinkBytesPerS === undefined ? '' : `, rack uplinks of ${formatByteRate(uplinkBytesPerS)}`;
  const own = assumed.listing ? '; evenkeel’s throttles (--backfill-rate sets yours)' : '';
  const pace = assumed.backfillRate ? `; a disk copies ${formatByteRate(assumed.backfillRate)} (--backfill-rate)` : own;
  return (
    `Assumed: ${formatBytes(storedBytes)} on the disks, as ${form} of ${formatBytes(replicaBytes)} ` +
    `a partition${largest}; ` +
    `${describeDisks(assumed)}, host links of ${formatByteRate(linkBytesPerS)}${uplinks}${pace}` +
    (assumed.blockBytes ? `; blocks of ${formatBytes(assumed.blockBytes)} on average (cluster.meanBlockBytes)` : '') +
    (moved ? `, but missed writes in their own size, so ${[...sizes].join(' to ')}` : '') +
    (outages ? `; ${describeOutageAssumptions(outages)}` : '')
  );
}

function describeDisks({ diskBytesPerS, diskKinds = [] }: Model['assumed']): string {
  const hasCache = diskKinds.some(({ cacheBytes }) => cacheBytes !== undefined);
  if (diskKinds.length < 2 && !hasCache) return `disks of ${formatByteRate(diskBytesPerS)}`;
  const kinds = diskKinds.map(({ count, bytesPerS, seekMs, queueDepth, cacheBytes }) => {
    const traits = [
      `${formatMs(seekMs)} a seek`,
      ...(queueDepth > 1 ? [`${queueDepth} at once`] : []),
      ...(cacheBytes === undefined ? [] : [`${formatBytes(cacheBytes)} of cache`]),
    ];
    return `${countWithNoun(count, 'disk')} of ${formatByteRate(bytesPerS)} (${traits.join(', ')})`;
  });
  const caches = hasCache ? ', with warm caches that only the traffic’s objects fill' : '';
  return `${formatShortList(kinds, MAX_DISK_KINDS)}${caches}`;
}

function formatByteRate(bytes: number): string {
  return `${formatBytes(bytes)}/s`;
}

function describeOutageAssumptions({ replaceAfterMs }: NonNullable<Model['outages']>): string {
  return (
    `repair begins after ${formatMs(replaceAfterMs)} down (cluster.replaceAfterMs); ` +
    'a machine that returns has its data, and gets back what was rebuilt elsewhere'
  );
}
