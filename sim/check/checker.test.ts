import { describe, expect, it } from 'vitest';
import { ABC, checkerFixture, crash } from './testdata/checker-fixture.ts';

describe('Checker', () => {
  it('judges nothing of a run without events', () => {
    const results = [...checkerFixture().finish().values()];
    expect(results.map(({ id }) => id)).toEqual([
      'I1',
      'I2',
      'I2-linearizable',
      'I3',
      'I4',
      'I5',
      'I5-disruption',
      'I6',
      'I6-fencing',
      'I7',
      'I8',
      'I8-zones',
      'I8-leftovers',
      'I8-answers',
      'I8-last-copy',
      'I9',
      'I9-restraint',
      'I10',
      'I11',
      'I11-found',
      'I12',
      'I13',
      'I14',
      'I15',
      'I16',
      'I16-blocks',
      'I18',
      'faults-fired',
    ]);
    expect(new Set(results.map(({ verdict }) => verdict))).toEqual(new Set(['not-judged']));
  });

  it('accepts a correct history', () => {
    const { checker, put, get, remove, map, finish } = checkerFixture({
      diskOf: () => ({ usedBytes: 5, reservedBytes: 5, capacityBytes: 10 }),
    });
    map(0, 1, [ABC, ABC]);
    put(100, 1, 11);
    get(200, 1, 11);
    put(300, 0, 12, { status: 'unknown' });
    get(400, 2, 12);
    get(450, 3, 13, { key: 'in flight' });
    put(500, 3, 13, { key: 'in flight', latencyMs: 200 });
    remove(600, 4);
    get(700, 0, 0, { missing: true });
    checker.onEvent(
      'gateway-0',
      { kind: 'attempt', op: 'read', backend: 'b', partition: 1, outcome: 'ok', latencyMs: 1, retry: false },
      700,
    );
    checker.disk('a', 800);
    checker.verifyReadBack('k', { generation: 0, checksum: 0 });
    checker.verifyReadBack('in flight', { generation: 3, checksum: 13 });
    const results = [
      ...finish({ faults: [crash], faultsPlanned: 1, balances: [{ what: 'messages', left: 3, right: 3 }] }).values(),
    ];
    expect(results.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    const held = results.filter(({ verdict }) => verdict === 'held').map(({ id }) => id);
    expect(held.join(' ')).toBe('I1 I2 I2-linearizable I6 I7 I8 I8-zones I8-answers I10 I11 I15 I16 I18 faults-fired');
  });
});

describe('checks that need facts from the harness', () => {
  it('catches a disk that is more than full', () => {
    const full = checkerFixture({ diskOf: () => ({ usedBytes: 11, reservedBytes: 0, capacityBytes: 10 }) });
    full.checker.disk('a', 100);
    expect(full.verdict('I10')).toBe('violated: 0.1 s: a holds 11 bytes; its capacity is 10');
  });

  it('catches counters that do not balance', () => {
    expect(
      checkerFixture().verdict('I18', { balances: [{ what: 'messages sent = delivered', left: 3, right: 2 }] }),
    ).toBe('violated: messages sent = delivered: 3 against 2');
  });

  it('catches faults that touched nothing or never started', () => {
    const idle = { ...crash, effects: 0 };
    expect(checkerFixture().verdict('faults-fired', { faults: [idle], faultsPlanned: 2 })).toBe(
      'violated: "crash b at 20 s" touched nothing; 1 of 2 faults never started',
    );
  });
});
