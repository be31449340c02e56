import { describe, expect, it } from 'vitest';
import type { FaultRecord } from '../../record/schema.ts';
import { verdictLine } from '../testdata/check-events.ts';
import { BlockResurrectionCheck } from './revival.ts';

/** Node a holds `held`, has removed x, and starts again at 9 s with `found` on its disk. */
function restart(
  found: readonly string[],
  meanwhile: (check: BlockResurrectionCheck) => void = () => {},
  held: string[] = [],
  faults: readonly FaultRecord[] = [],
) {
  const blocks = new Map([['a', held]]);
  const check = new BlockResurrectionCheck((node) => blocks.get(node) ?? []);
  check.onStarted('a');
  check.onServing('a', 1_000);
  check.onRemoved('a', 'x');
  meanwhile(check);
  check.onEnded('a');
  blocks.set('a', [...found]);
  check.onStarted('a');
  check.onServing('a', 9_000);
  check.close(faults);
  return verdictLine(check);
}

describe('I16 blocks', () => {
  it('holds if removed blocks are still gone after a restart', () => {
    expect(restart(['y'])).toBe('held: 1 removed blocks were still gone after a start');
  });

  it('catches a removed block that is back', () => {
    expect(restart(['y', 'x'])).toBe('violated: 9 s: a started and holds block x again, which it had removed');
  });

  it('looks once, when the node serves: later blocks may have been copied there', () => {
    const blocks: string[] = [];
    const check = new BlockResurrectionCheck(() => blocks);
    check.onStarted('a');
    check.onServing('a', 1_000);
    check.onRemoved('a', 'x');
    blocks.push('x');
    check.onServing('a', 2_000);
    expect(verdictLine(check)).toContain('not-judged');
  });

  it('allows blocks that were stored again, even if only just before the crash', () => {
    expect(restart(['x'], (check) => check.onAccepted('a', 'x'))).toContain('not-judged');
    expect(restart(['x'], undefined, ['x'])).toContain('not-judged');
  });

  it('forgets the oldest removals of a long run, and still catches a recent one', () => {
    const removeMany = (check: BlockResurrectionCheck) => {
      for (let i = 0; i < 250_000; i++) check.onRemoved('a', `b${i}`);
    };
    expect(restart(['x', 'b0', 'b50000'], removeMany)).toMatch(/^violated: [^;]*holds block b50000 again[^;]*$/);
  });

  it('ignores nodes with corrupted data, and other disks', () => {
    expect(restart(['x'], (check) => check.onCorrupted('a'))).toContain('not-judged');
    expect(restart(['x'], (check) => check.onDestroyed('a'))).toContain('not-judged');
  });

  it('does not blame a node whose disk lied about its syncs', () => {
    const lie = (target: string): FaultRecord => {
      return { kind: 'lying-sync', line: '', targets: [target], startMs: 500, endMs: 8_000, effects: 1 };
    };
    expect(restart(['x'], undefined, [], [lie('a')])).toContain('held');
    expect(restart(['x'], undefined, [], [lie('b')])).toContain('violated');
  });
});
