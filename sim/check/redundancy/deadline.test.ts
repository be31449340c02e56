import { describe, expect, it } from 'vitest';
import { ConvergenceDeadline } from './deadline.ts';

const CALM_MS = 100;
const written = () => new ConvergenceDeadline({ convergeWithinMs: 30, mostSuspectMs: 320 });
const unwritten = () => new ConvergenceDeadline({ convergeWithinMs: 30, stallMs: (bytes) => 20 + bytes });
const block = (id: string, sizeBytes = 0) => ({ id, sizeBytes });

function copy(deadline: ConvergenceDeadline, node: string, copied: ReturnType<typeof block>, atMs: number) {
  deadline.onCopied(node, copied);
  deadline.onStored(node, copied.id, atMs);
}

describe('a suspect node', () => {
  it('extends the deadline by the time for which it is held after the faults', () => {
    const deadline = written();
    deadline.onLiveness('a', true, 90);
    deadline.onLiveness('b', true, 120);
    deadline.onLiveness('a', false, 150);
    expect(deadline.dueMs(CALM_MS, 160)).toBe(190);
    deadline.onLiveness('b', false, 170);
    expect(deadline.dueMs(CALM_MS, 999)).toBe(200);
    expect([200, 201].map((nowMs) => deadline.needsOvertime(101, CALM_MS, nowMs))).toEqual([true, false]);
  });

  it('extends it by no more than the longest hold-down', () => {
    const deadline = written();
    deadline.onLiveness('a', true, 90);
    expect(deadline.dueMs(CALM_MS, 9_999)).toBe(450);
  });

  it('does not extend it while it is stopped', () => {
    const deadline = written();
    deadline.onProcess('a', false, 80);
    deadline.onLiveness('a', true, 90);
    expect(deadline.dueMs(CALM_MS, 999)).toBe(130);
  });
});

describe('progress', () => {
  it('does not move a written deadline', () => {
    const deadline = written();
    copy(deadline, 'a', block('x'), 129);
    expect(deadline.dueMs(CALM_MS, 130)).toBe(130);
    expect(deadline.needsOvertime(CALM_MS, CALM_MS, 130)).toBe(false);
  });

  it('moves an unwritten one by the time that the largest recent block may take', () => {
    const deadline = unwritten();
    copy(deadline, 'a', block('large', 50), 120);
    copy(deadline, 'b', block('small'), 125);
    expect(deadline.dueMs(CALM_MS, 130)).toBe(190);
    const isExtended = (nowMs: number) => deadline.isExtendedByProgress(CALM_MS, nowMs);
    expect([129, 130, 189, 190].map(isExtended)).toEqual([false, true, true, false]);
  });

  it('must be shown after the deadline, and the run waits for that', () => {
    const deadline = unwritten();
    copy(deadline, 'a', block('x'), 125);
    expect([130, 144, 145].map((nowMs) => deadline.needsOvertime(CALM_MS, CALM_MS, nowMs))).toEqual([
      true,
      true,
      false,
    ]);
    copy(deadline, 'a', block('y'), 135);
    expect(deadline.needsOvertime(CALM_MS, CALM_MS, 136)).toBe(false);
  });

  it('is neither a copy that is never stored, nor the write of a client', () => {
    const deadline = unwritten();
    deadline.onCopied('a', block('x'));
    deadline.onStored('a', 'y', 129);
    expect(deadline.dueMs(CALM_MS, 130)).toBe(130);
  });

  it('is no block that the node has got before, unless a fault came in between', () => {
    const deadline = unwritten();
    deadline.expectLastFault(CALM_MS);
    for (const atMs of [50, 115, 128]) copy(deadline, 'a', block('x'), atMs);
    expect(deadline.dueMs(CALM_MS, 130)).toBe(135);
    copy(deadline, 'b', block('x'), 129);
    expect(deadline.dueMs(CALM_MS, 130)).toBe(149);
  });
});
