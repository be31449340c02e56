import { defineScenario } from 'evenkeel';
import { band, NO_SCRUB, SMALL, TRICKLE } from './shared/suite.ts';

const GATEWAY = 'cluster.settings.gateway';
const OUTAGE = { target: 'role:data', at: '1s', duration: '3s' };
const STALL = [{ kind: 'slow-disk', factor: 300, ...OUTAGE }];

/** After a long outage, a short one must again get short pauses. */
function crashesTwice(target: string) {
  return [
    { kind: 'crash', ...OUTAGE, target },
    { kind: 'crash', target, at: '9s', duration: '200ms' },
  ];
}

export default defineScenario({
  name: 'gate-recovered-service',
  question: 'Does the store refuse or delay requests for longer than before, once the cause is over?',
  hypothesis: 'Each variant has its safeguards let go during the warm-up, so that hardly a request is harmed after it.',
  duration: '12s',
  warmup: '8s',
  slowAbove: '500ms',
  fill: 'bulk',
  cluster: {
    ...SMALL,
    data: { count: 3 },
    gateways: { count: 1 },
    partitions: 8,
    settings: { ...NO_SCRUB, client: { deadlineMs: '1s' }, metadata: { heartbeatMs: 250 } },
  },
  traffic: { ...TRICKLE, rate: 40 },
  variants: {
    'read-only': { set: { faults: [{ kind: 'full-disk', freeBytes: 1e9, ...OUTAGE }] } },
    lease: {
      set: {
        faults: [{ kind: 'partition', other: 'role:metadata', ...OUTAGE }],
        'cluster.settings.metadata.leaseMs': '1s',
      },
    },
    'metadata-back-off': { set: { faults: crashesTwice('metadata-1') } },
    'gateway-back-off': {
      set: {
        faults: crashesTwice('gateway-1'),
        'cluster.settings.client': {
          deadlineMs: '1s',
          maxAttempts: 8,
          retryBudget: { kind: 'token-bucket', ratio: 1, burst: 50 },
        },
      },
    },
    'retry-budget': {
      set: {
        faults: [
          { kind: 'fast-errors', requests: 'block.read', ...OUTAGE },
          { kind: 'fast-errors', requests: 'block.read', target: 'data-1', at: '9s', duration: '1s' },
        ],
      },
    },
    'gateway-limits': {
      set: {
        faults: STALL,
        [GATEWAY]: {
          maxInFlight: 6,
          maxInFlightPerClient: 4,
          middleware: ['deadline', 'max-per-client', 'max-in-flight'],
        },
      },
    },
    'backend-limit': { set: { faults: STALL, [`${GATEWAY}.backendLimits`]: { maxRequests: 3, queueTimeoutMs: 50 } } },
    'node-limit': { set: { faults: STALL, 'cluster.settings.dataNode.maxInFlight': 3 } },
    // The delay keeps more requests open than the lowest limit admits.
    adaptive: {
      set: {
        faults: [
          { kind: 'delay', target: 'role:data', other: 'role:gateway', byMs: 100, at: 0 },
          { kind: 'delay', other: 'role:gateway', byMs: 300, ...OUTAGE },
        ],
        [GATEWAY]: {
          middleware: ['deadline', 'adaptive-concurrency'],
          adaptiveConcurrency: { initialLimit: 16, minLimit: 4, windowRequests: 4, smoothing: 0.5 },
        },
      },
    },
  },
  seeds: 1,
  gate: { harmedRequests: band(0, 4), attemptsPerRequest: band(12) },
});
