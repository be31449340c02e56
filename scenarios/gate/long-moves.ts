import { defineScenario } from 'evenkeel';
import { band, NO_FAILURES, TERABYTES, TRICKLE } from './shared/suite.ts';

export default defineScenario({
  name: 'gate-long-moves',
  question: 'Does a join or a drain of terabytes move more than before, or take longer?',
  hypothesis: 'The moves keep all their slots busy for hours, and end with the data evenly spread.',
  duration: '1s',
  cluster: TERABYTES,
  traffic: TRICKLE,
  variants: {
    join: {
      set: { 'cluster.data.standby': 2, faults: [{ kind: 'add-nodes', target: ['data-13', 'data-14'], at: '1s' }] },
    },
    drain: { set: { 'cluster.data.disk.kind': 'nvme', faults: [{ kind: 'drain', target: 'data-2', at: '1s' }] } },
  },
  // The layout is fixed, and flows draw next to nothing.
  seeds: 1,
  gate: { timeToBalanceMs: band(12), bytesMoved: band(3), ownedPeakToMean: band(5), worstAvailability: NO_FAILURES },
});
