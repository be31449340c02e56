import type { ClusterMap } from '../../algorithms/cluster-map.ts';
import type { CheckResult, FaultRecord } from '../../record/schema.ts';
import type { StoreEvent } from '../../store/events.ts';
import { Checker } from '../checker.ts';
import type { CheckerConfig, FinishedRunFacts } from '../checker-input.ts';

type Operation = Extract<StoreEvent, { kind: 'operation' }>;

export const crash: FaultRecord = {
  kind: 'crash',
  line: 'crash b at 20 s',
  targets: ['b'],
  startMs: 20_000,
  endMs: 30_000,
  effects: 3,
};

/** A checker over two partitions on nodes a, b, c with N = 3 and W = 2. Keys "0…" are in partition 0, others in 1. */
export function checkerFixture(change: Partial<CheckerConfig> = {}) {
  const checker = new Checker({
    writeQuorum: 2,
    convergeWithinMs: 60_000,
    blocksOf: (key) => [{ id: key, partition: key.startsWith('0') ? 0 : 1, sizeBytes: 1 }],
    ...change,
  });
  const base: Operation = {
    kind: 'operation',
    op: 'get',
    key: 'k',
    status: 'ok',
    missing: false,
    startedMs: 0,
    latencyMs: 10,
    sizeBytes: 1,
    generation: 0,
    checksum: 0,
    attempts: 1,
    metadataAttempts: 1,
    error: '',
  };
  const operation = (nowMs: number, event: Partial<Operation>) =>
    checker.onEvent('client-0', { ...base, ...event }, nowMs);
  const put = (nowMs: number, generation: number, checksum: number, more: Partial<Operation> = {}) =>
    operation(nowMs, { op: 'put', generation, checksum, ...more });
  const get = (nowMs: number, generation: number, checksum: number, more: Partial<Operation> = {}) =>
    operation(nowMs, { op: 'get', generation, checksum, ...more });
  const remove = (nowMs: number, generation: number, more: Partial<Operation> = {}) =>
    operation(nowMs, { op: 'delete', generation, ...more });
  const map = (nowMs: number, epoch: number, partitions: readonly (readonly string[])[], node = 'metadata-0') =>
    checker.onEvent(
      node,
      {
        kind: 'epoch',
        why: 'test',
        map: {
          epoch,
          replication: 3,
          nodes: ['a', 'b', 'c', 'd'].map((id) => ({
            id,
            zone: 'z',
            rack: 'r',
            host: id,
            weight: 1,
            liveness: 'up',
            membership: 'active',
            gray: false,
            fullness: 'ok',
          })),
          partitions: partitions.map((replicas) => ({ replicas, joining: [] })),
        },
      },
      nowMs,
    );
  const install = (nowMs: number, installed: ClusterMap) =>
    checker.onEvent('metadata-0', { kind: 'epoch', why: 'test', map: installed }, nowMs);
  const finish = (facts: Partial<FinishedRunFacts> = {}): Map<string, CheckResult> => {
    const all = {
      nowMs: 200_000,
      faults: [],
      faultsPlanned: 0,
      trafficEndedMs: 0,
      sent: 10,
      answered: 10,
      balances: [],
      services: { gateways: ['gateway-0'], metadata: ['metadata-0', 'metadata-1', 'metadata-2'] },
      ...facts,
    };
    return new Map(checker.finish(all).map((result) => [result.id, result]));
  };
  const verdict = (id: string, facts: Partial<FinishedRunFacts> = {}) => {
    const result = finish(facts).get(id);
    return `${result?.verdict}: ${result?.detail}`;
  };
  return { checker, operation, put, get, remove, map, install, finish, verdict };
}

export const ABC = ['a', 'b', 'c'];
