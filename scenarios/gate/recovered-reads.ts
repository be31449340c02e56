import { defineScenario } from 'evenkeel';
import { band, NO_FAILURES, NO_SCRUB, SMALL, TRICKLE } from './shared/suite.ts';

const GATEWAY = 'cluster.settings.gateway';
const METADATA = 'cluster.settings.metadata';

/** The second time shows a safeguard that works only once, or holds on ever longer. */
function twice(fault: object) {
  return ['1s', '12s'].map((at) => ({ ...fault, target: 'data-2', at, duration: '2s' }));
}

const ERRORS = twice({ kind: 'fast-errors', requests: 'block.read' });

export default defineScenario({
  name: 'gate-recovered-reads',
  question: 'Does a node that was left out get its reads back later than before?',
  hypothesis: 'Each variant has one safeguard. The requests are uneven for as long as that holds on.',
  duration: '24s',
  fill: 'bulk',
  cluster: {
    ...SMALL,
    data: { count: 3 },
    gateways: { count: 1 },
    partitions: 8,
    balancer: 'smooth-weighted-round-robin',
    settings: {
      ...NO_SCRUB,
      gateway: { passiveHealth: { maxFails: 0 }, reportEveryMs: 250 },
      metadata: { heartbeatMs: 250 },
    },
  },
  traffic: { ...TRICKLE, mix: { get: 1 } },
  variants: {
    breaker: { set: { faults: ERRORS, [`${GATEWAY}.circuitBreaker`]: { openMs: '1s' } } },
    ejection: { set: { faults: ERRORS, [`${GATEWAY}.outlierEjection`]: { intervalMs: 250, baseEjectionMs: '2s' } } },
    'passive-health': {
      set: { faults: ERRORS, [`${GATEWAY}.passiveHealth`]: { maxFails: 1, failTimeoutMs: '3s', countErrors: true } },
    },
    'slow-start': {
      set: {
        faults: ERRORS,
        [`${GATEWAY}.outlierEjection`]: { intervalMs: 250, baseEjectionMs: '2s' },
        [`${GATEWAY}.slowStart`]: { windowMs: '3s' },
      },
    },
    gray: {
      set: {
        faults: twice({ kind: 'delay', byMs: 50 }),
        [`${METADATA}.gray`]: { leastAttempts: 2, holdMs: '2s' },
      },
    },
    suspicion: {
      set: {
        faults: twice({ kind: 'partition', other: 'role:gateway' }),
        [`${GATEWAY}.attemptTimeoutMs`]: 100,
        [`${METADATA}.suspicion`]: { peers: 1, windowMs: '1s', holdMs: '2s' },
      },
    },
    flapping: {
      set: {
        faults: twice({ kind: 'partition', other: 'role:metadata' }),
        'cluster.settings.dataNode.metadataTimeoutMs': 200,
        [METADATA]: { heartbeatMs: 250, suspectAfterMs: 750, leaseMs: '1s', downAfterMs: '1s', flapHoldMs: '2s' },
      },
    },
  },
  // A node that is still left out does not feel the second fault.
  checks: { idleFaults: true },
  seeds: 1,
  gate: { peakToMean: band(5), availability: NO_FAILURES },
});
