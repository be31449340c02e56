import { describe, expect, it } from 'vitest';
import { type DiskReadFailureSeverity, NO_DAMAGE } from './injected-damage.ts';
import { ReportedLossVerifier } from './loss-verifier.ts';
import { ActualReplicaState } from './replica-truth.ts';

/** One partition, which x, y and z own in place of the replaced nodes. */
function stage(dataShards = 1) {
  const truth = new ActualReplicaState();
  const partitions = [{ replicas: ['x', 'y', 'z'], joining: [], readers: [] }];
  truth.setMap({ epoch: 1, replication: 3, dataShards, nodes: [], partitions });
  const losses = new ReportedLossVerifier(truth);
  const report = (id: string, positions: Record<string, number>) => {
    const holders = Object.entries(positions).map(([node, position]) => ({ node, position }));
    losses.onReport({ kind: 'lost', partition: 0, id, holders, heldBy: Object.keys(positions) });
  };
  const state = () => {
    expect(truth.withLostData).toBe(truth.lost);
    return ['whole', 'unavailable', 'lost'][truth.unavailable + truth.lost];
  };
  return { losses, report, state };
}

const failing = (severity: DiskReadFailureSeverity) => ({ ...NO_DAMAGE, failingDisks: new Map([['a', severity]]) });
const rotten = (id: string) => ({
  ...NO_DAMAGE,
  blockAt: (partition: number, asked: string) =>
    asked === id ? { partition, id, damaged: new Set(['a']), spared: new Set<string>() } : undefined,
});

describe('a block that metadata reports as lost', () => {
  it.each<[string, string, (losses: ReportedLossVerifier) => void]>([
    ['lost', 'crashes for good', (losses) => losses.setDead('a', true)],
    ['lost', 'loses its disk', (losses) => losses.onDiskDestroyed('a')],
    ['lost', 'never reads again', (losses) => losses.setDamage(failing('for-good'))],
    ['lost', 'has rot in it', (losses) => losses.setDamage(rotten('b1'), 0)],
    ['unavailable', 'has rot in another block', (losses) => losses.setDamage(rotten('b2'), 0)],
    ['unavailable', 'fails reads for a while', (losses) => losses.setDamage(failing('always'))],
    ['unavailable', 'outlives another disk', (losses) => losses.onDiskDestroyed('b')],
  ])('is %s if its holder %s, before or after the report', (expected, _, fault) => {
    const before = stage();
    const after = stage();
    fault(before.losses);
    for (const { report } of [before, after]) report('b1', { a: 0 });
    expect(after.state()).toBe('unavailable');
    fault(after.losses);
    expect([before.state(), after.state()]).toEqual([expected, expected]);
  });

  it('needs k distinct shards', () => {
    const { losses, report, state } = stage(2);
    report('b1', { a: 0, b: 0, c: 1 });
    expect(state()).toBe('unavailable');
    losses.setDead('c', true);
    expect(state()).toBe('lost');
    losses.setDead('c', false);
    expect(state()).toBe('unavailable');
  });

  it('is intact on a new disk that metadata knows of', () => {
    const { losses, report, state } = stage();
    losses.onDiskDestroyed('a');
    losses.onRegistered('a', 'new');
    report('b1', { a: 0 });
    expect(state()).toBe('unavailable');
  });

  it('keeps its partition lost while other blocks are intact', () => {
    const { losses, report, state } = stage();
    losses.setDead('a', true);
    report('b1', { a: 0 });
    report('b2', { b: 0 });
    report('b3', { b: 0 });
    expect(state()).toBe('lost');
    losses.onRegistered('c', 'same');
    expect(state()).toBe('lost');
    expect(losses.notices().map(({ facts }) => facts)).toEqual([
      { blocks: 1, isRetracted: false },
      { blocks: 2, isRetracted: false, intactIn: 1 },
    ]);
    losses.onRegistered('a', 'same');
    expect(state()).toBe('unavailable');
    losses.onRegistered('b', 'same');
    expect(state()).toBe('whole');
  });
});
