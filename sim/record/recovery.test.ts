import { describe, expect, it } from 'vitest';
import { input, operation, stage } from './testdata/recorder-stage.ts';

describe('recovery', () => {
  it('times the recovery of p99 after the last fault', () => {
    const fault = {
      kind: 'crash',
      line: 'crash data-1',
      targets: ['data-1'],
      startMs: 3_000,
      endMs: 4_500,
      effects: 1,
    };
    const { at, finish } = stage(
      input(
        {},
        { script: { planned: () => [{ name: 'crash data-1', startMs: 3_000, endMs: 4_500 }], windows: () => [] } },
      ),
    );
    for (let atMs = 1_050; atMs < 10_000; atMs += 50) {
      at(atMs, 'client-0', operation({ latencyMs: atMs > 3_050 && atMs < 7_000 ? 40 : 10 }));
    }
    expect(finish({ faults: [fault] }).figures['timeToRecoverMs']?.value).toBe(2_500);
  });

  const fault = { kind: 'crash', line: 'crash all', targets: [], startMs: 3_000, endMs: 4_000, effects: 1 };
  const planned = {
    script: { planned: () => [{ name: 'crash all', startMs: 3_000, endMs: 4_000 }], windows: () => [] },
  };
  /** A request every 5 ms, answered with `status`. */
  const recovered = (latencyMs: (atMs: number) => number, failed: (atMs: number) => boolean) => {
    const { at, finish } = stage(input({}, planned));
    for (let atMs = 1_005; atMs < 10_000; atMs += 5) {
      at(atMs, 'client-0', operation({ latencyMs: latencyMs(atMs), status: failed(atMs) ? 'failed' : 'ok' }));
    }
    return finish({ faults: [fault] }).figures['timeToRecoverMs']?.value;
  };
  const even = () => 10;

  it('is not reached while everything fails', () => {
    expect(recovered(even, (atMs) => atMs >= 3_000 && atMs < 6_000)).toBe(2_000);
    expect(recovered(even, (atMs) => atMs >= 3_000)).toBe(6_000);
  });

  it('is not reached while more fails than before', () => {
    expect(recovered(even, (atMs) => atMs >= 3_000 && atMs < 7_000 && atMs % 50 === 0)).toBe(3_000);
    expect(recovered(even, (atMs) => atMs % 50 === 0)).toBe(0);
  });

  it('is not reached by a good moment of a store that is down again at the end', () => {
    const returns = (untilMs: number) => (atMs: number) => atMs >= 3_000 && (atMs < 5_000 || atMs >= untilMs);
    expect(recovered(even, returns(8_500))).toBe(6_000);
    expect(recovered(even, returns(10_000))).toBe(1_000);
  });

  it('needs three whole buckets', () => {
    expect(
      recovered(
        (atMs) => (atMs > 3_050 && atMs < 7_000 ? 40 : 10),
        () => false,
      ),
    ).toBe(3_000);
    expect(
      recovered(
        (atMs) => (atMs > 3_050 && atMs < 8_000 ? 40 : 10),
        () => false,
      ),
    ).toBe(6_000);
  });

  it('needs at least one answer', () => {
    const { at, finish } = stage(input({}, planned));
    for (let atMs = 1_050; atMs < 3_000; atMs += 50) at(atMs, 'client-0', operation());
    expect(finish({ faults: [fault] }).figures['timeToRecoverMs']?.value).toBe(6_000);
  });

  it('does not take the slowest of a few answers for their p99', () => {
    const slow = (atMs: number) => (atMs % 1_000 === 500 ? 40 : 10);
    const { at, finish } = stage(input({}, { ...planned, bucketWidthMs: 100 }));
    for (let atMs = 1_005; atMs < 10_000; atMs += 5) at(atMs, 'client-0', operation({ latencyMs: slow(atMs) }));
    const { figures } = finish({ faults: [fault] });
    expect(figures['timeToRecoverMs']?.value).toBeLessThanOrEqual(100);
  });
});
