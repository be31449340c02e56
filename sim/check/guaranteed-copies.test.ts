import { describe, expect, it } from 'vitest';
import { NO_DAMAGE } from '../record/cluster/injected-damage.ts';
import type { CheckerConfig } from './checker-input.ts';
import { mapOf, orderedMapOf } from './testdata/check-events.ts';
import { ABC, checkerFixture } from './testdata/checker-fixture.ts';

type Staged = ReturnType<typeof checkerFixture>;

const RAISED = { former: 1, ordered: 2 };

/** One copy becomes three: in partition 1 at 1 s, and never in partition 0. Writes are reported within 5 s. */
function afterMoreCopies(change: Partial<CheckerConfig> = {}): Staged {
  const staged = checkerFixture({ writeQuorum: 1, writeLagMs: () => 5_000, ...change });
  staged.install(0, mapOf(1, [['a'], ['a']]));
  staged.put(100, 1, 11);
  staged.put(100, 2, 12, { key: '0' });
  staged.install(1_000, orderedMapOf(2, [['a'], ABC], 3, RAISED));
  return staged;
}

function renewLease({ checker }: Staged, nowMs: number): void {
  checker.onEvent('c', { kind: 'lease', untilMs: nowMs + 4_000 }, nowMs);
}

/** The verdict of I1 if the store reports a key as lost. */
function verdictOnLoss({ checker, finish }: Staged, key = 'k'): string | undefined {
  checker.onEvent('metadata-0', { kind: 'lost', id: key, partition: key === '0' ? 0 : 1 }, 30_000);
  checker.verifyReadBack(key, undefined, 'absent');
  return finish().get('I1')?.verdict;
}

describe('I1 after a change of the number of copies', () => {
  it.each([
    ['k', ['a'], 'violated'],
    ['k', ['a', 'b'], 'held'],
    ['0', ['a'], 'held'],
  ])('judges the loss of key %s with the disks of %j by the quorum of its partition', (key, destroyed, expected) => {
    const staged = afterMoreCopies();
    renewLease(staged, 7_000);
    for (const node of destroyed) staged.checker.diskDestroyed(node, 8_000);
    expect(verdictOnLoss(staged, key)).toBe(expected);
  });

  const written = { kind: 'block-accepted', id: 'k', partition: 1, generation: 1, checksum: 11, nodeEpoch: 1 } as const;
  const lags = (node: string) => ({ kind: 'replica', partition: 1, node, complete: false }) as const;

  it.each<[string, (staged: Staged) => void]>([
    ['an upload may have begun before the rise', (staged) => renewLease(staged, 5_000)],
    ['metadata has no leader', () => {}],
    [
      'a leader has just been elected',
      (staged) => {
        staged.checker.onEvent('metadata-1', { kind: 'election', term: 2, leader: 'metadata-1' }, 6_000);
        renewLease(staged, 7_000);
      },
    ],
    [
      'the new replicas lack blocks',
      (staged) => {
        for (const node of ['b', 'c']) staged.checker.onEvent('metadata-0', lags(node), 3_000);
        renewLease(staged, 7_000);
      },
    ],
    [
      'a gateway writes by an old map',
      (staged) => {
        renewLease(staged, 7_000);
        staged.checker.onEvent('a', { ...written, writerEpoch: 1 }, 7_500);
        renewLease(staged, 7_600);
      },
    ],
  ])('keeps the former quorum while %s', (_, script) => {
    const staged = afterMoreCopies();
    script(staged);
    staged.checker.diskDestroyed('a', 8_000);
    expect(verdictOnLoss(staged)).toBe('held');
  });

  it('takes no repair for a write by an old map', () => {
    const staged = afterMoreCopies();
    const copied = { kind: 'copied', transferId: 1, cause: 'repair', partition: 1, id: 'k', from: 'b' } as const;
    renewLease(staged, 7_000);
    staged.checker.diskDestroyed('a', 8_000);
    staged.checker.onEvent('a', { ...copied, sizeBytes: 1 }, 9_000);
    staged.checker.onEvent('a', { ...written, writerEpoch: 0 }, 9_001);
    expect(verdictOnLoss(staged)).toBe('violated');
  });

  it('still excuses a loss from before the rise', () => {
    const staged = afterMoreCopies();
    staged.checker.diskDestroyed('a', 2_000);
    renewLease(staged, 20_000);
    expect(verdictOnLoss(staged)).toBe('held');
  });

  it.each([
    ['before', 'held'],
    ['after', 'violated'],
  ])('judges a key that is lost to rot on one disk %s the rise', (when, expected) => {
    const block = { partition: 1, id: 'k', damaged: new Set(['a']), spared: new Set<string>() };
    const blocks = when === 'before' ? [block] : [];
    const staged = afterMoreCopies({ damage: { ...NO_DAMAGE, blocksIn: () => blocks } });
    renewLease(staged, 7_000);
    blocks[0] = block;
    expect(verdictOnLoss(staged)).toBe(expected);
  });

  it('follows a lower quorum at once', () => {
    const staged = checkerFixture();
    staged.map(0, 1, [ABC, ABC]);
    staged.put(100, 1, 11);
    staged.install(1_000, orderedMapOf(2, [ABC, ['a']], 1, { former: 2, ordered: 1 }));
    staged.checker.diskDestroyed('a', 1_001);
    expect(verdictOnLoss(staged)).toBe('held');
  });

  it('keeps the higher quorum of a partition that is not trimmed yet', () => {
    const staged = checkerFixture();
    staged.map(0, 1, [ABC, ABC]);
    staged.put(100, 1, 11);
    staged.install(1_000, orderedMapOf(2, [['a'], ABC], 1, { former: 2, ordered: 1 }));
    staged.checker.diskDestroyed('a', 1_001);
    expect(verdictOnLoss(staged)).toBe('violated');
  });
});
