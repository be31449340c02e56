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

it('replays the onsets of a moment if they set the figure, also one that begins a little later', async () => {
  const spell = smallVariant({
    duration: '4s',
    cluster: { data: { count: 3, disk: { capacity: 100 * GB, seek: '10ms' } }, balancer: 'random' },
    traffic: { rate: 50, keys: { count: 20 } },
    faults: [{ kind: 'slow-disk', target: 'data-1', factor: 20, at: '62s', duration: '3s' }],
  });
  const traffic = await trafficOf('.', spell, 1);
  const moment = { atMs: 60_000, trafficAtMs: 0 };
  const [steadyMs = 0, onsetMs = 0] = [{ moment }, { moment, onsetMs: 10_000 }].map((focus) =>
    Number(replayLongTrial(trialOf(spell, 1), traffic, focus, {}).figures['worstP99Ms']?.value),
  );
  expect([steadyMs < 100, onsetMs > 200]).toEqual([true, true]);
});
