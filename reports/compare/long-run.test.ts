import { describe, expect, it } from 'vitest';
import { longRun } from '../../sim/experiment/long-run/testdata/runs.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { describedRun, type LongRecord } from './long-run-case.ts';
import { assumptions, fill, outcome, speed, whyStuck } from './long-run-sentences.ts';

async function recordOf(scenario: string, variant: string, seed: number): Promise<LongRecord> {
  const run = await longRun(scenario);
  const figures = Object.fromEntries(
    (['bytesMoved', 'timeToBalanceMs', 'timeToFullRedundancyMs'] as const).map(
      (name) => [name, { label: name, unit: 'count', better: 'lower', ...run[name] }] as const,
    ),
  );
  return { ...syntheticRecord(variant, seed, { buckets: 2, calm: true }), figures, longRun: run };
}

const healed = await recordOf('heal-a-terabyte.yaml', 'a', 1);
const stuck = await recordOf('drain-does-not-fit.yaml', 'a', 2);
const idle = await recordOf('full-beside-empty.yaml', 'b', 1);

describe('the answer of a long run', () => {
  it('gives bytes, time, bound, fill and assumptions by the names of the user', () => {
    expect(outcome(healed)).toContain('1.2 TB move and redundancy is back after 2.49 h');
    expect(speed(healed.longRun)[0]).toContain('transfers.perNode (4 at once on osd.0, 33.6 MB/s each)');
    expect(fill(healed.longRun)[0]).toMatch(/^It fits .* osd.0 on store1, ends at 30 %.* 0 of 8 disks end over 90 %/);
    expect(assumptions(healed.longRun)).toContain('9.6 TB on the disks, as 3 replicas of 50 GB');
  });

  it('names the limit where it does not fit', () => {
    const { obstacle } = stuck.longRun;
    expect(outcome(stuck)).toBe('With host store4 (2 disks) drained, it does not fit: 2.4 TB moved, 4 TB left');
    expect(obstacle && whyStuck(obstacle, stuck.longRun)).toContain('107 % full; the limit is capacity.noBackfill');
    expect(fill(stuck.longRun)[0]).not.toContain('fits');
  });

  it('describes the worst seed of the first variant that does anything', () => {
    expect(describedRun([idle, healed, stuck], ['b', 'a']) === stuck).toBe(true);
  });
});
