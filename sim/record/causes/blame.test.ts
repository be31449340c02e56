import { expect, it } from 'vitest';
import type { OperationEndEvent } from '../operations.ts';
import { type BadAttempt, findBlamedStep } from './blame.ts';

const operation = (latencyMs: number, error = '', metadataMs = 0): OperationEndEvent => ({
  kind: 'operation',
  op: 'get',
  key: 'k',
  status: error === '' ? 'ok' : 'failed',
  missing: false,
  startedMs: 0,
  latencyMs,
  sizeBytes: 0,
  generation: 0,
  checksum: 0,
  attempts: 1,
  metadataAttempts: 1,
  metadataMs,
  error,
});

const at = (node: string, how: BadAttempt['how'], fromMs: number, toMs: number): BadAttempt => ({
  role: node.startsWith('data') ? 'data' : 'gateway',
  how,
  node,
  gateway: node.startsWith('data') ? 'gateway-1' : node,
  fromMs,
  toMs,
});

it.each<[string, OperationEndEvent, BadAttempt[], string]>([
  [
    'the node that timed out, not the one that served',
    operation(1_050),
    [at('data-1', 'timeout', 0, 1_000), at('data-2', 'slow', 1_000, 1_050)],
    'data slow data-1',
  ],
  [
    'metadata, though replicas side by side add up to more',
    operation(100, '', 60),
    [1, 2, 3].map((n) => at(`data-${n}`, 'slow', 0, 30)),
    'metadata slow',
  ],
  [
    'the slow node that left no time for the commit',
    operation(5_000, 'commit-unanswered', 10),
    [at('data-1', 'slow', 0, 4_990)],
    'data timeout data-1',
  ],
  [
    'metadata, though a dead replica refused the write',
    operation(5_000, 'commit-unanswered', 4_990),
    [at('data-1', 'error', 0, 1)],
    'metadata timeout',
  ],
  ['the error whose retry was slow', operation(120), [at('gateway-1', 'error', 0, 1)], 'gateway error gateway-1'],
  ['the node that shed it', operation(2, 'overloaded'), [at('data-3', 'error', 0, 1)], 'data overloaded data-3'],
  [
    'the gateway that held it',
    { ...operation(200), slowestGateway: 'gateway-2', gatewayMs: 199 },
    [at('data-1', 'slow', 170, 199)],
    'gateway slow gateway-2',
  ],
  [
    'the node for which the gateway waited',
    { ...operation(200), slowestGateway: 'gateway-2', gatewayMs: 199 },
    [at('data-1', 'slow', 5, 199)],
    'data slow data-1',
  ],
  [
    'the node for which a silent gateway waited',
    operation(100, 'timeout'),
    [at('gateway-1', 'timeout', 0, 100), at('data-1', 'slow', 1, 100)],
    'data timeout data-1',
  ],
  [
    'the silent gateway, though another waited for a node',
    operation(100, 'timeout'),
    [at('gateway-2', 'timeout', 0, 100), at('data-1', 'slow', 1, 100)],
    'gateway timeout gateway-2',
  ],
  [
    'the silent gateway that left its node little time',
    operation(100, 'timeout'),
    [at('gateway-1', 'timeout', 0, 100), at('data-1', 'slow', 80, 100)],
    'gateway timeout gateway-1',
  ],
  ['the gateway that shed it', operation(2, 'overloaded'), [], 'gateway overloaded'],
  ['no node for time that no step took', operation(100, '', 5), [at('data-1', 'slow', 0, 20)], 'none slow'],
])('blames %s', (_, event, setbacks, expected) => {
  const { role, how, node } = findBlamedStep(event, setbacks);
  expect(`${role} ${how} ${node}`.trim()).toBe(expected);
});
