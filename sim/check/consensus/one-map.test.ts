import { describe, expect, it } from 'vitest';
import { mapOf, orderedMapOf } from '../testdata/check-events.ts';
import { ABC, checkerFixture } from '../testdata/checker-fixture.ts';

describe('I7 one map', () => {
  it('catches two maps of one epoch', () => {
    const { map, verdict } = checkerFixture();
    map(100, 1, [ABC, ABC]);
    map(200, 1, [ABC, ['a', 'b', 'd']], 'metadata-1');
    expect(verdict('I7')).toContain('metadata-1 installed a map for epoch 1 that differs');
  });

  it('catches two maps of one epoch that differ only in a quorum', () => {
    const { install, verdict } = checkerFixture();
    for (const former of [1, 2]) install(100, orderedMapOf(1, [ABC], 3, { former, ordered: 2 }));
    expect(verdict('I7')).toContain('installed a map for epoch 1 that differs');
  });

  it('catches epochs that go back, but not after a restart', () => {
    const back = checkerFixture();
    back.map(100, 2, [ABC, ABC]);
    back.map(200, 1, [ABC, ABC]);
    expect(back.verdict('I7')).toBe('violated: 0.2 s: metadata-0 went back from epoch 2 to 1');
    const restarted = checkerFixture();
    restarted.map(100, 2, [ABC, ABC]);
    restarted.checker.nodeState('metadata-0', 'down', 150);
    restarted.map(200, 1, [ABC, ABC]);
    expect(restarted.finish().get('I7')?.verdict).toBe('held');
  });

  it('catches a process that installs a map other than that of its epoch', () => {
    const { checker, finish } = checkerFixture();
    checker.onEvent('m', { kind: 'epoch', map: mapOf(4, [['a', 'b']]), why: '' }, 0);
    const seen = (node: string, map: ReturnType<typeof mapOf>) =>
      checker.onEvent(node, { kind: 'map-seen', epoch: 4, via: 'push', map }, 1);
    seen('g', mapOf(4, [['a', 'b']]));
    expect(finish().get('I14')?.verdict).toBe('held');
    seen('h', mapOf(4, [['b', 'a']]));
    expect(finish().get('I14')?.detail).toMatch('h installed another map than that of epoch 4');
  });
});
