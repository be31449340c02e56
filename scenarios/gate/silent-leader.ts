import { defineScenario } from 'evenkeel';
import { band, FIXED_LEADER, NO_FAILURES, NO_SCRUB, SMALL, silences, TRICKLE, workWithin } from './shared/suite.ts';

const OUTAGE = { target: 'metadata-1', at: '2s', duration: '3s' };

// After a hang, metadata sends either 2 or 7 kB per operation, by chance. No band can judge that.
const { metadataWireBytesPerOp: _, ...WORK } = workWithin(15);

export default defineScenario({
  name: 'gate-silent-leader',
  question: 'Does a leader of metadata that stops answering harm more requests than before?',
  hypothesis: 'The others elect a leader, and callers turn to it after one time-out.',
  duration: '7s',
  warmup: '1s',
  fill: 'bulk',
  slowAbove: '200ms',
  cluster: {
    ...SMALL,
    metadata: { count: 3 },
    // Even a second election ends within a caller's time-out, so their random length does not show.
    settings: { ...NO_SCRUB, metadata: { raft: { tickMs: 20, heartbeatTicks: 3 } } },
  },
  traffic: TRICKLE,
  variants: {
    ...silences(OUTAGE, FIXED_LEADER),
    'cut-from-members': {
      set: { faults: [FIXED_LEADER, { kind: 'partition', other: ['metadata-2', 'metadata-3'], ...OUTAGE }] },
    },
  },
  seeds: 2,
  gate: {
    ...WORK,
    harmedRequests: band(25, 12),
    availability: NO_FAILURES,
    // A leader that steps down causes no time-out, so there the election does show.
    allP99Ms: band(20, 400),
    outageMs: band(25, 400),
  },
});
