import { median, sumSimple } from 'simple-statistics';
import type { Buckets } from '../buckets.ts';
import { roundValue } from '../round.ts';
import { type FaultRecord, type HotspotCause, NODE_STATES, type NodeRecord } from '../schema.ts';
import { causeOfNode, causeOfPartition, type Evidence } from './cause.ts';
import type { NodeWork, WorkItem } from './node-work.ts';
import { type BucketSpan, type Comparer, peerComparer, sumOver } from './peers.ts';

const DEVICE_FAULTS = ['slow-disk', 'slow-cpu', 'disk-stalls', 'iops-limit', 'disk-bandwidth-limit'];
const DOWN = NODE_STATES.indexOf('down');
const ONSET_MS = 2_000;
const TYPICAL_BYTES = 65_536;

interface FinishedRun {
  /** The data nodes. */
  readonly nodes: readonly NodeRecord[];
  readonly work: ReadonlyMap<string, NodeWork>;
  readonly faults: readonly FaultRecord[];
  readonly buckets: Buckets;
  readonly rangeLength: number | undefined;
}

/** Gathers the evidence about the hotspots of a finished run. */
export function diagnosisOf({ nodes, work, faults, buckets, rangeLength }: FinishedRun) {
  const busy = peerComparer(nodes, ({ series }) => series.utilisation);
  const stored = peerComparer(nodes, ({ series }) => series.storedBytes);
  const clientMs = peerComparer(nodes, ({ id }) => work.get(id)?.clientMs ?? []);
  const copyMs = peerComparer(nodes, ({ id }) => work.get(id)?.copyMs ?? []);
  const diskReadMs = peerComparer(nodes, ({ id }) => work.get(id)?.diskReadMs ?? []);
  const missMs = peerComparer(nodes, ({ id }) => work.get(id)?.missMs ?? []);
  const readMs = ({ id }: NodeRecord) => work.get(id)?.workMs('read', TYPICAL_BYTES) ?? 1;
  const sampledRequests = (some: readonly NodeRecord[], span: BucketSpan, partition?: number): WorkItem[] =>
    some.flatMap(({ id }) => work.get(id)?.sampledRequests(span, partition) ?? []);
  const evidenceOf = (node: NodeRecord, span: BucketSpan): Evidence => {
    const others = nodes.filter((other) => other !== node);
    const compared = (compare: Comparer, unit = 1) => {
      const { own, peers } = compare(node, span);
      return { own: own / unit, peers: (peers ?? 0) / unit };
    };
    const bytes = compared(stored);
    // More reads than its peers get are another cause, so the misses of those do not count as cold.
    const reads = compared(diskReadMs, buckets.widthMs);
    const misses = compared(missMs, buckets.widthMs);
    const isDuring = ({ startMs, endMs }: FaultRecord) =>
      startMs < buckets.startMs(span.to) && (endMs ?? Infinity) > buckets.startMs(span.from);
    return {
      busyShare: busy(node, span).own,
      clientWork: compared(clientMs, buckets.widthMs),
      copyWork: compared(copyMs, buckets.widthMs),
      coldWork: Math.min(reads.own, reads.peers) * (misses.own / reads.own - misses.peers / reads.peers) || 0,
      dataRatio: bytes.own / Math.max(1, bytes.peers),
      readTimeRatio: others.length === 0 ? 1 : readMs(node) / median(others.map(readMs)),
      hasDeviceFault: faults.some(
        (fault) => DEVICE_FAULTS.includes(fault.kind) && fault.targets.includes(node.id) && isDuring(fault),
      ),
      items: sampledRequests([node], span),
      peersItems: () => sampledRequests(others, span),
    };
  };
  return {
    sampledRequests,
    /**
     * Whether most of the nodes' work in a span goes to misses that they did not have before the first of them stopped.
     */
    hasColdCaches(span: BucketSpan): boolean {
      const total = (series: 'missMs' | 'diskReadMs' | 'clientMs', within: BucketSpan) =>
        sumSimple(Array.from(work.values(), (each) => sumOver(each[series], within)));
      const stops = nodes.map(({ series }) => series.state.indexOf(DOWN)).filter((i) => i >= 0 && i < span.to);
      if (stops.length === 0) return false;
      const start = { from: 0, to: Math.min(...stops) };
      const usualMs = (total('diskReadMs', span) * total('missMs', start)) / total('diskReadMs', start);
      return total('missMs', span) - usualMs > total('clientMs', span) / 2;
    },
    diagnosePartition: (partition: number, span: BucketSpan): HotspotCause =>
      causeOfPartition(sampledRequests(nodes, span, partition), rangeLength),
    diagnoseNode(node: NodeRecord, span: BucketSpan, isSaturated: boolean) {
      const { own, peers } = busy(node, span);
      const overall = causeOfNode(evidenceOf(node, span), rangeLength);
      // A node that has collapsed works off a backlog and answers nothing. Its cause shows at the onset.
      const onset = { from: span.from, to: Math.min(span.to, span.from + Math.ceil(ONSET_MS / buckets.widthMs)) };
      return {
        cause: overall.kind === 'unknown' ? causeOfNode(evidenceOf(node, onset), rangeLength) : overall,
        busy: { share: roundValue(own), peersShare: roundValue(peers ?? 0), isSaturated },
      };
    },
  };
}
