import { defineScenario } from 'evenkeel';
import { band, FIXED_LEADER, NO_FAILURES, SMALL, TRICKLE, workWithin } from './shared/suite.ts';

const LOSS = { kind: 'packet-loss', at: '1s' };

/** With one follower gone, every commit needs the lossy link. */
const RAFT_LOSS = [
  FIXED_LEADER,
  { kind: 'crash', target: 'metadata-2', at: '1s' },
  { ...LOSS, rate: 0.1, target: 'metadata-3', other: 'metadata-1' },
];

export default defineScenario({
  name: 'gate-network',
  question: 'Do lost messages cost more than before?',
  hypothesis: 'Raft and gateways make up for lost messages, and a client that was cut off carries on.',
  duration: '8s',
  warmup: '1s',
  fill: 'bulk',
  slowAbove: '200ms',
  cluster: { ...SMALL, metadata: { count: 3 } },
  traffic: TRICKLE,
  variants: {
    'raft-loss': { set: { faults: RAFT_LOSS } },
    // No next write reveals a lost entry in time, so a heartbeat must.
    'rare-writes': {
      set: { faults: RAFT_LOSS, duration: '90s', 'traffic.rate': 4, 'traffic.mix': { get: 0, put: 1 } },
    },
    'data-loss': {
      set: {
        faults: [FIXED_LEADER, { ...LOSS, rate: 0.05, target: 'role:data', other: 'role:gateway' }],
        'traffic.mix': { get: 1, put: 0 },
        // More than there are gateways: chance would decide whether their reports make a node suspect.
        'cluster.settings.metadata.suspicion.peers': 3,
      },
    },
    'client-cut-off': {
      set: { faults: [FIXED_LEADER, { kind: 'isolate', target: 'client-1', at: '2s', duration: '2s' }] },
    },
  },
  seeds: 2,
  gate: {
    ...workWithin(15),
    clientMessagesPerOp: band(5),
    harmedRequests: band(25, 20),
    availability: NO_FAILURES,
    elections: { kind: 'budget', max: 0 },
  },
});
