import { defineScenario } from 'evenkeel';
import { band, FIXED_LEADER, NO_FAILURES, SMALL, silences, TRICKLE, workWithin } from './shared/suite.ts';

const OUTAGE = { target: 'metadata-3', at: '2s', duration: '4s' };

export default defineScenario({
  name: 'gate-silent-member',
  question: 'Does a follower of metadata that stops answering harm more requests than before?',
  hypothesis: 'Readers leave it out, and it does not depose the leader when it is back.',
  duration: '8s',
  warmup: '1s',
  fill: 'bulk',
  slowAbove: '200ms',
  cluster: { ...SMALL, metadata: { count: 3 }, client: { reads: 'any' } },
  traffic: TRICKLE,
  variants: {
    ...silences(OUTAGE, FIXED_LEADER),
    'cut-from-leader': { set: { faults: [FIXED_LEADER, { kind: 'partition', other: 'metadata-1', ...OUTAGE }] } },
  },
  seeds: 2,
  gate: {
    ...workWithin(15),
    // What a hung member is sent when it wakes up ranges from 8 to 13 kB per operation.
    metadataWireBytesPerOp: band(40),
    harmedRequests: band(25, 5),
    availability: NO_FAILURES,
    allP99Ms: band(20),
    elections: { kind: 'budget', max: 0 },
  },
});
