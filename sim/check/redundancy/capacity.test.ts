import { describe, expect, it } from 'vitest';
import { operation, verdictLine } from '../testdata/check-events.ts';
import { CapacityCheck } from './capacity.ts';

describe('I10 capacity', () => {
  it('holds while used and reserved space fit', () => {
    const check = new CapacityCheck();
    check.onDisk('a', { usedBytes: 100, reservedBytes: 150, capacityBytes: 250 }, 1_000);
    expect(verdictLine(check)).toBe('held: the fullest disk was 40 % full');
  });

  it('catches space that is reserved twice, before it is written', () => {
    const check = new CapacityCheck();
    check.onDisk('a', { usedBytes: 100, reservedBytes: 151, capacityBytes: 250 }, 1_000, 'copied');
    expect(verdictLine(check)).toBe(
      'violated: 1 s: a holds 100 bytes and has promised room for 151 more; its capacity is 250',
    );
  });

  it('catches a delete that is refused for lack of space, and no other failure', () => {
    const check = new CapacityCheck();
    check.onDelete(operation({ op: 'delete', status: 'failed', error: 'timeout' }), 'client-1', 1_000);
    check.onDelete(operation({ op: 'delete', generation: 9 }), 'client-1', 1_000);
    expect(verdictLine(check)).toContain('held');
    check.onDelete(operation({ op: 'delete', status: 'failed', error: 'no-space' }), 'client-1', 1_000);
    expect(verdictLine(check)).toBe('violated: 1 s: a delete of k was refused for lack of space (no-space)');
  });
});
