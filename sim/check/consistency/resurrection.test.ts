import { describe, expect, it } from 'vitest';
import type { OperationEndEvent } from '../../record/operations.ts';
import { Checker } from '../checker.ts';
import { operation } from '../testdata/check-events.ts';

function stage() {
  const checker = new Checker({ writeQuorum: 2, convergeWithinMs: 1, blocksOf: () => [] });
  const report = (nowMs: number, change: Partial<OperationEndEvent>) =>
    checker.onEvent('client-1', operation(change), nowMs);
  const verdict = (id: string) => {
    const services = { gateways: ['g'], metadata: ['m'] };
    const none = { nowMs: 9_000, faults: [], faultsPlanned: 0, trafficEndedMs: 0, sent: 0, answered: 0, balances: [] };
    const result = checker.finish({ ...none, services }).find((check) => check.id === id);
    return `${result?.verdict}: ${result?.detail}`;
  };
  report(100, { op: 'put', generation: 1, checksum: 11 });
  report(200, { op: 'delete', generation: 2 });
  return { checker, report, verdict };
}

describe('I16 no resurrection', () => {
  it('holds where a deleted key stays away, or is put or copied again', () => {
    const { checker, report, verdict } = stage();
    report(300, { missing: true });
    report(400, { op: 'copy', generation: 3 });
    report(500, { generation: 3, checksum: 12 });
    report(600, { op: 'delete', generation: 4 });
    checker.verifyReadBack('k', { generation: 0, checksum: 0 });
    expect(verdict('I16')).toBe('held: 2 reads of deleted keys');
  });

  it('catches a deleted key that a read, a head or the read-back finds', () => {
    for (const op of ['get', 'head'] as const) {
      const { report, verdict } = stage();
      report(300, { op, generation: 1, checksum: op === 'get' ? 11 : 0 });
      expect(verdict('I16')).toBe(
        `violated: 0.3 s: a ${op} of k gave generation 1, which generation 2 had deleted at 0.2 s`,
      );
    }
    const { checker, verdict } = stage();
    checker.verifyReadBack('k', { generation: 1, checksum: 11 });
    expect(verdict('I16')).toBe(
      'violated: a read-back of k gave generation 1, which generation 2 had deleted at 0.2 s',
    );
  });
});

describe('copies', () => {
  it('have the content that the first read returns', () => {
    const right = stage();
    right.report(300, { op: 'copy', generation: 3 });
    right.report(400, { generation: 3, checksum: 12 });
    right.report(500, { generation: 3, checksum: 12 });
    right.checker.verifyReadBack('k', { generation: 3, checksum: 12 });
    expect(right.verdict('I11')).toContain('held: 1 bodies; 1 not judged');
    expect(right.verdict('I1')).toContain('held');
    const wrong = stage();
    wrong.report(300, { op: 'copy', generation: 3 });
    wrong.report(400, { generation: 3, checksum: 12 });
    wrong.report(500, { generation: 3, checksum: 13 });
    expect(wrong.verdict('I11')).toContain('gave bytes with checksum 13; written was 12');
  });

  it('in doubt may have left anything', () => {
    const { report, verdict } = stage();
    report(300, { op: 'copy', status: 'unknown' });
    report(400, { generation: 3, checksum: 99 });
    expect(verdict('I11')).toContain('held');
    expect(verdict('I2-linearizable')).toContain('held');
  });

  it('of nothing say nothing of the new key', () => {
    const { report, verdict } = stage();
    report(300, { op: 'copy', missing: true });
    report(400, { missing: true });
    expect(verdict('I2-linearizable')).toContain('held');
  });
});

describe('conditions', () => {
  it('catch a conditional write that succeeded or was refused against what the key held', () => {
    for (const [change, says] of [
      [
        { op: 'put', generation: 3, checksum: 12, condition: { kind: 'if-generation', generation: 1 } },
        'a write of generation 3 on condition of generation 1',
      ],
      [{ op: 'put', condition: { kind: 'if-absent' } }, 'a write refused because absence did not hold'],
    ] as const) {
      const { report, verdict } = stage();
      report(300, change);
      expect(verdict('I2-linearizable')).toContain(says);
    }
    const right = stage();
    right.report(300, { op: 'put', generation: 3, checksum: 12, condition: { kind: 'if-absent' } });
    right.report(400, { op: 'put', condition: { kind: 'if-absent' } });
    right.report(500, { op: 'delete', generation: 5, condition: { kind: 'if-generation', generation: 3 } });
    expect(right.verdict('I2-linearizable')).toContain('held');
  });
});

describe('bounded staleness', () => {
  it('lets a read be as old as it may, and no older', () => {
    const run = (staleWithinMs: number) => {
      const checker = new Checker({ writeQuorum: 2, convergeWithinMs: 1, blocksOf: () => [], staleWithinMs });
      const report = (nowMs: number, change: Partial<OperationEndEvent>) =>
        checker.onEvent('client-1', operation(change), nowMs);
      report(100, { op: 'put', generation: 1, checksum: 11 });
      report(1_000, { op: 'put', generation: 2, checksum: 12 });
      report(1_500, { generation: 1, checksum: 11 });
      const services = { gateways: ['g'], metadata: ['m'] };
      const none = {
        nowMs: 9_000,
        faults: [],
        faultsPlanned: 0,
        trafficEndedMs: 0,
        sent: 0,
        answered: 0,
        balances: [],
      };
      return checker
        .finish({ ...none, services })
        .filter(({ verdict }) => verdict === 'violated')
        .map(({ id }) => id);
    };
    expect(run(0)).toEqual(['I2', 'I2-linearizable']);
    expect(run(400)).toEqual(['I2', 'I2-linearizable']);
    expect(run(600)).toEqual([]);
  });
});
