import type { ClusterNode } from '../../experiment/cluster/components.ts';
import { LeaderEventMerger } from '../../experiment/observation/leader-reports.ts';
import type { NodeId } from '../../host.ts';
import type { GaugeSource, NodeGauges } from '../../record/cluster/gauges.ts';
import { Recorder } from '../../record/recorder.ts';
import { type FaultRecord, faultLineWithoutTimes, type RunRecord } from '../../record/schema.ts';
import type { ClusterLog } from './live-cluster.ts';

/**
 * The part of a record that a live trial can fill. It has no checks, no fingerprint and no busy times, so it is never
 * written as one.
 */
export type LiveRecord = Pick<
  RunRecord,
  'figures' | 'operations' | 'phases' | 'nodes' | 'faults' | 'epochs' | 'scenario' | 'durability'
>;

/**
 * Plays the reports of all processes to the simulator's recorder in order of time, so that both worlds compute figures
 * alike.
 */
export function liveRecord(
  { simulated, expectedRequests }: { readonly simulated: RunRecord; readonly expectedRequests: number },
  nodes: readonly ClusterNode[],
  { batches, states }: ClusterLog,
  originMs: number,
  faults: readonly FaultRecord[],
): LiveRecord {
  const entries = [
    ...states,
    ...batches,
    ...batches.flatMap(({ node, events }) => events.map(([atMs, event]) => ({ node, atMs, event }))),
  ].sort((a, b) => a.atMs - b.atMs);
  const gauges = new StoredBytes();
  const recorder = new Recorder(
    {
      ...simulated,
      nodes: nodes.map(({ standby, ...node }) => ({
        ...node,
        loadWeight: simulated.nodes.find(({ id }) => id === node.id)?.loadWeight ?? node.weight,
        ...(standby && { fromMs: Number.POSITIVE_INFINITY }),
      })),
      expectedRequests,
      script: {
        planned: () => faults.map((fault) => ({ ...fault, name: faultLineWithoutTimes(fault) })),
        windows: () => faults,
      },
      bucketWidthMs: simulated.buckets.widthMs,
      deadlineMs: Math.max(...(simulated.variant.timeouts ?? []).map(({ ms }) => ms)),
    },
    gauges,
  );
  let atMs = 0;
  const reports = new LeaderEventMerger((node, event) => {
    if (atMs > 0 || event.kind === 'epoch') recorder.onEvent(node, event, atMs);
  });
  for (const entry of entries) {
    const { node } = entry;
    atMs = Math.max(0, entry.atMs - originMs);
    recorder.onTick(atMs);
    if ('storedBytes' in entry) gauges.stored.set(node, entry.storedBytes);
    else if ('event' in entry) reports.onEvent(node, entry.event);
    else if (entry.state === 'lost') recorder.diskDestroyed(node, atMs);
    else {
      gauges.states.set(node, entry.state);
      recorder.nodeState(node, entry.state, atMs, entry.mayRestart);
    }
  }
  // The trial has waited for the outcome of every request.
  const unanswered = { clientEnded: 0, stillOpen: 0, byOp: { put: 0, delete: 0 } };
  const isDone = recorder.timeline.isAtRest(atMs) && recorder.replicas.underReplicated === 0;
  const workLeft = isDone ? undefined : ({ kind: 'possible', why: 'the cluster had not come to rest' } as const);
  const unknown = { checks: [], fingerprint: '', events: 0, notices: [], leastBytes: null };
  return recorder.finish({ faults, unanswered, workLeft, ...unknown });
}

/** Live figures need only one gauge: stored bytes. */
class StoredBytes implements GaugeSource {
  readonly stored = new Map<NodeId, number>();
  readonly states = new Map<NodeId, NodeGauges['state']>();

  storedBytes(node: NodeId): number {
    return this.stored.get(node) ?? 0;
  }

  read(node: NodeId): NodeGauges {
    return {
      state: this.states.get(node) ?? 'down',
      usedBytes: this.storedBytes(node),
      bytesIn: 0,
      bytesOut: 0,
      cores: 1,
      cpuBusyMs: 0,
      cpuQueueMs: 0,
      cpuQueueMax: 0,
      workDone: 0,
      diskParallelism: 1,
      diskBusyMs: 0,
      diskChannelMs: 0,
      diskQueueMs: 0,
      diskQueueMax: 0,
    };
  }
}
