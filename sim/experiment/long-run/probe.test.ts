import { expect, it } from 'vitest';
import { trialOf } from '../../testdata/trials.ts';
import { trafficOf } from '../trial.ts';
import { playUntilMissed, replayLongTrial } from './probe.ts';
import { GB, MB, smallVariant } from './testdata/made-up.ts';

/** A disk with eight replicas of 1 GB is wiped, and refilled by one transfer at a time. */
const variant = smallVariant({
  duration: '4s',
  cluster: {
    data: { count: 3, disk: { capacity: 100 * GB } },
    balancer: 'random',
    settings: { metadata: { transfers: { repairs: 1 } } },
  },
  faults: [{ kind: 'wipe-disk', target: 'data-1', at: '1s', duration: '1s' }],
  slo: { lostPartitions: { max: 0 }, bytesMoved: { max: 7 * GB } },
});
const plan = await trafficOf('.', variant, 1);

it('stops at the first objective that the moves miss', () => {
  expect(playUntilMissed(trialOf(variant, 1), plan, {})).toMatchObject({
    stoppedBy: 'bytesMoved',
    figures: { bytesMoved: { value: 8 * GB, unit: 'bytes' } },
  });
});

it('replays the moves at the rate that it is given', () => {
  const { figures } = replayLongTrial(trialOf(variant, 1), plan, { transferBytesPerS: 5 * MB }, {});
  expect(figures['balanceCopyingMs']?.value).toBeCloseTo(1_600_000, 0);
});
