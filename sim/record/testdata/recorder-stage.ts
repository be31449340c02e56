import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { StoreEvent } from '../../store/events.ts';
import type { GaugeSource, NodeGauges } from '../cluster/gauges.ts';
import { checkRecord } from '../read.ts';
import { Recorder, type RecorderEndInput, type RecorderInput } from '../recorder.ts';
import type { RunRecord } from '../schema.ts';

export const NODES = ['data-0', 'data-1', 'data-2', 'data-3'];

const idle: NodeGauges = {
  state: 'up',
  cores: 2,
  cpuBusyMs: 0,
  diskParallelism: 1,
  diskBusyMs: 0,
  diskChannelMs: 0,
  cpuQueueMs: 0,
  cpuQueueMax: 0,
  diskQueueMs: 0,
  diskQueueMax: 0,
  bytesIn: 0,
  bytesOut: 0,
  usedBytes: 0,
  workDone: 0,
};

export class FakeGauges implements GaugeSource {
  readonly now = new Map<string, Partial<NodeGauges>>();
  read(node: string): NodeGauges {
    return { ...idle, ...this.now.get(node) };
  }
  storedBytes(node: string): number {
    return this.now.get(node)?.usedBytes ?? 0;
  }
}

export function input(change: Partial<RunRecord['scenario']> = {}, more: Partial<RecorderInput> = {}): RecorderInput {
  return {
    scenario: {
      name: 'test',
      question: 'does it count?',
      hypothesis: 'it counts',
      digest: 'd',
      durationMs: 10_000,
      warmupMs: 1_000,
      traffic: 'none',
      replication: 2,
      partitions: 4,
      slo: [],
      hotspot: { factor: 2, forMs: 1_000 },
      ...change,
    },
    variant: { name: 'plain', settings: {}, timeouts: [] },
    seed: 1,
    command: 'evenkeel run test',
    nodes: [
      { id: 'client-0', role: 'client', zone: 'a', rack: 'r', weight: 1 },
      { id: 'gateway-0', role: 'gateway', zone: 'a', rack: 'r', weight: 1 },
      ...NODES.map((id) => ({ id, role: 'data' as const, zone: 'a', rack: 'r', weight: 1 })),
    ],
    script: { planned: () => [], windows: () => [] },
    bucketWidthMs: 1_000,
    deadlineMs: 1_000,
    ...more,
  };
}

export const end = (change: Partial<RecorderEndInput> = {}): RecorderEndInput => ({
  faults: [],
  checks: [],
  fingerprint: 'f',
  events: 0,
  notices: [],
  unanswered: { clientEnded: 0, stillOpen: 0, byOp: {} },
  leastBytes: null,
  ...change,
});

export const served = (key = 'k', partition = 0): StoreEvent => ({
  kind: 'served',
  op: 'read',
  key,
  partition,
  sizeBytes: 10,
  ok: true,
});

export const operation = (change: Partial<Extract<StoreEvent, { kind: 'operation' }>> = {}): StoreEvent => ({
  kind: 'operation',
  op: 'get',
  key: 'k',
  status: 'ok',
  missing: false,
  startedMs: 0,
  latencyMs: 5,
  sizeBytes: 10,
  generation: 1,
  checksum: 1,
  attempts: 1,
  metadataAttempts: 1,
  error: '',
  ...change,
});

export const map = (
  epoch: number,
  replicas: readonly (readonly string[])[],
  readers: readonly string[] = [],
): StoreEvent => {
  const clusterMap: ClusterMap = {
    epoch,
    replication: 2,
    nodes: [],
    partitions: replicas.map((nodes) => ({ replicas: nodes, joining: [], readers })),
  };
  return { kind: 'epoch', map: clusterMap, why: 'test' };
};

/** A recorder, its gauges, and a way to play events at times with a tick a second. */
export function stage(recorderInput = input()) {
  const gauges = new FakeGauges();
  const recorder = new Recorder(recorderInput, gauges);
  const tickTo = (atMs: number) => {
    while (recorder.nextTickMs <= atMs) recorder.onTick(recorder.nextTickMs);
  };
  const at = (atMs: number, nodeId: string, event: StoreEvent) => {
    tickTo(atMs);
    recorder.onEvent(nodeId, event, atMs);
  };
  const finish = (change: Partial<RecorderEndInput> = {}) => {
    tickTo(10_000);
    const record = recorder.finish(end(change));
    checkRecord(record, 'record');
    return record;
  };
  return { gauges, recorder, at, tickTo, finish };
}
