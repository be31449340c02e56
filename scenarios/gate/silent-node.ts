import { defineScenario } from 'evenkeel';
import { band, NO_FAILURES, NO_SCRUB, SMALL, silences, TRICKLE, workWithin } from './shared/suite.ts';

const OUTAGE = { target: 'data-2', at: '2s', duration: '7s' };

export default defineScenario({
  name: 'gate-silent-node',
  question: 'Does a data node that stops answering harm more requests than before?',
  hypothesis: 'Reads go on to other nodes, metadata takes the silent one out, and it catches up when it is back.',
  duration: '12s',
  warmup: '1s',
  fill: 'bulk',
  slowAbove: '200ms',
  cluster: {
    ...SMALL,
    balancer: 'round-robin',
    // With frequent beats and reports, it matters little where between two of them the outage begins.
    settings: { ...NO_SCRUB, metadata: { heartbeatMs: 250 }, gateway: { reportEveryMs: 250 } },
  },
  traffic: TRICKLE,
  variants: {
    ...silences(OUTAGE),
    'cut-from-gateways': { set: { faults: [{ kind: 'partition', other: 'role:gateway', ...OUTAGE }] } },
    coded: { ...silences(OUTAGE).hang, code: '4+2' },
  },
  seeds: 2,
  gate: {
    ...workWithin(15),
    // Shows retries that gateways leave to clients.
    clientMessagesPerOp: band(1),
    harmedRequests: band(25, 6),
    availability: NO_FAILURES,
    allP99Ms: band(20),
    timeToFullRedundancyMs: band(20),
  },
});
