import { describe, expect, it } from 'vitest';
import { input, operation, stage } from './testdata/recorder-stage.ts';

describe('results of client operations', () => {
  it('counts operations by kind, outcome, bucket of their end and phase of their call, and cuts warm-up', () => {
    const { at, finish } = stage(
      input(
        {},
        { script: { planned: () => [{ name: 'crash data-1', startMs: 4_000, endMs: 6_000 }], windows: () => [] } },
      ),
    );
    at(500, 'client-0', operation({ latencyMs: 100 }));
    at(1_500, 'client-0', operation({ latencyMs: 20 }));
    at(1_600, 'client-0', operation({ op: 'put', latencyMs: 40, attempts: 3 }));
    at(6_500, 'client-0', operation({ status: 'failed', latencyMs: 1_000, error: 'timeout' }));
    at(6_600, 'client-0', operation({ op: 'put', status: 'unknown', latencyMs: 10 }));
    const record = finish();
    const [all, get, put] = record.operations;
    expect(all).toMatchObject({ op: 'all', requests: 4, ok: 2, failed: 1, unknown: 1 });
    expect(get).toMatchObject({ op: 'get', requests: 2, ok: 1, failed: 1, unknown: 0 });
    expect(put).toMatchObject({ op: 'put', requests: 2, ok: 1, failed: 0, unknown: 1 });
    expect(all?.series.requests).toEqual([1, 2, 0, 0, 0, 0, 2, 0, 0, 0]);
    expect(all?.series.failed[6]).toBe(1);
    expect(all?.series.maxMs.slice(0, 3)).toEqual([100, 40, null]);
    expect(all?.latency).toMatchObject({ count: 2, maxMs: 40 });
    expect(record.phases.map(({ name, requests, failed }) => `${name}: ${requests}, ${failed} failed`)).toEqual([
      'warm-up: 1, 0 failed',
      'before: 2, 0 failed',
      'during crash data-1: 1, 1 failed',
      'after crash data-1: 1, 0 failed',
    ]);
    expect(record.figures['availability']?.value).toBe(0.5);
    expect(record.figures['attemptsPerRequest']?.value).toBe(6 / 4);
    expect(record.figures['goodputPerS']?.value).toBeCloseTo(2 / 9, 5);
  });

  it('counts the reads that sent no request to metadata', () => {
    const { at, finish } = stage();
    at(1_100, 'client-0', operation({ metadataAttempts: 0 }));
    at(1_200, 'client-0', operation({ op: 'head', metadataAttempts: 1 }));
    at(1_300, 'client-0', operation({ op: 'put', metadataAttempts: 1 }));
    expect(finish().figures['remembered']?.value).toBe(0.5);
  });

  it('leaves out what was called after the run, and counts what ended after it only in the totals', () => {
    const { at, finish } = stage();
    at(10_005, 'client-0', operation({ latencyMs: 10 }));
    at(10_500, 'client-0', operation({ latencyMs: 10 }));
    const record = finish();
    expect(record.operations[0]?.requests).toBe(1);
    expect(record.operations[0]?.series.requests.at(-1)).toBe(0);
  });

  it('takes buckets with few answers together for the worst p99', () => {
    const { at, finish } = stage();
    for (let atMs = 1_025; atMs < 10_000; atMs += 25) {
      at(atMs, 'client-0', operation({ latencyMs: atMs === 3_500 ? 500 : 10 }));
    }
    const record = finish();
    expect(record.operations[0]?.series.p99Ms[3]).toBeCloseTo(500, -1);
    expect(record.figures['worstP99Ms']?.value).toBeCloseTo(10, 0);
  });

  it('counts requests without an answer as unknown, by cause', () => {
    const { at, finish } = stage();
    for (let i = 0; i < 6; i++) at(2_000 + i, 'client-0', operation());
    const record = finish({ unanswered: { clientEnded: 3, stillOpen: 1, byOp: { put: 2 } } });
    expect(record.operations.map(({ op, requests, ok, unknown }) => [op, requests, ok, unknown])).toEqual([
      ['all', 10, 6, 4],
      ['get', 6, 6, 0],
      ['put', 2, 0, 2],
    ]);
    expect(record.figures['availability']?.value).toBe(0.6);
    expect(record.figures['unknown']?.value).toBe(4);
    expect(record.notices).toMatchObject([
      { kind: 'unanswered', facts: { requests: 3, cause: 'client-ended' } },
      { kind: 'unanswered', facts: { requests: 1, cause: 'still-open' } },
    ]);
  });

  it('keeps retries of warm-up out of the attempts per operation', () => {
    const { at, finish } = stage();
    const retry = {
      kind: 'attempt',
      op: 'read',
      backend: 'data-0',
      partition: 0,
      outcome: 'ok',
      latencyMs: 10,
      retry: true,
    } as const;
    at(950, 'gateway-0', retry);
    at(1_100, 'gateway-0', retry);
    // Called in warm-up, ended after it: its retry counts, and so must it.
    at(1_110, 'client-0', operation({ latencyMs: 300 }));
    at(1_500, 'client-0', operation());
    expect(finish().figures['attemptsPerRequest']?.value).toBe(3 / 2);
  });
});
