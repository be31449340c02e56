// @module-tag full
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sharedData } from '../../testdata/shared-data.ts';
import { longRun, RATE, TB } from './testdata/runs.ts';

describe('ready questions on real listings', () => {
  it.for([
    ['rack-loss', 'small-24', /^host0\d \(4 disks\) lost/, 15, 23],
    ['rack-loss', 'racks-104', /^rack\d \(\d+ disks\) lost/, 165, 210],
    ['drain', 'small-24', /^osd\.\d+ drained/, 2, 8],
    ['noon-expansion', 'racks-104', /^6 disks added/, 40, 50],
  ] as const)('%s on %s', async ([question, cluster, event, minTb, maxTb], context) => {
    const file = resolve(sharedData(context, `ceph-what-if/${cluster}/osd-df-tree.json.gz`));
    const run = await longRun(question, { 'cluster.import': file });
    expect(run.events[0]?.what).toMatch(event);
    expect([run.obstacle, run.crowded, run.assumed.unmatched]).toEqual([undefined, 0, []]);
    expect(run.bytesMoved.value).toBeGreaterThan(minTb * TB);
    expect(run.bytesMoved.value).toBeLessThan(maxTb * TB);
  });

  it('a lost host of 388 TB takes days at evenkeel’s speed, and nearly fills hundreds of disks', async (context) => {
    const file = resolve(sharedData(context, 'ceph-what-if/real-876/osd-df-tree.json.gz'));
    const run = await longRun('rack-loss', {
      'cluster.import': file,
      'faults.0.target': 'host32',
      'cluster.settings.metadata.transfers': {},
    });
    expect(run.disks).toHaveLength(797);
    expect(Number(run.bytesMoved.value) / TB).toBeCloseTo(388, -1);
    expect(Number(run.timeToFullRedundancyMs.value) / ((1_000 * 388 * TB) / (32 * RATE))).toBeCloseTo(1, 1);
    expect(run.nearlyFullDisks.value).toBeGreaterThan(200);
  });
});
