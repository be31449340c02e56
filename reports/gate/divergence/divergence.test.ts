import { describe, expect, it } from 'vitest';
import { firstDivergenceOf, type LoggedEvent } from './divergence.ts';

const attempt = (atMs: number, backend: string): LoggedEvent => ({
  atMs,
  node: 'gateway-1',
  event: { kind: 'attempt', backend, outcome: 'ok', latencyMs: 4.25 },
});
const decision = (atMs: number, chose: string): LoggedEvent => ({
  atMs,
  node: 'metadata-1',
  event: { kind: 'decision', by: 'repair', chose, rejected: [{ option: 'x', why: 'y' }] },
});

describe('two event logs of one trial', () => {
  const base = [attempt(-500, 'data-1'), attempt(1_200, 'data-2'), decision(3_000, 'data-4')];

  it('do not diverge if they are equal', () => {
    expect(firstDivergenceOf(base, [...base])).toBeUndefined();
  });

  it('diverge at the first event that differs, and at the first decision', () => {
    expect(
      firstDivergenceOf(base, [attempt(-500, 'data-1'), attempt(1_200, 'data-3'), decision(3_000, 'data-5')]),
    ).toEqual({
      event: 'at 1.2 s, gateway-1: attempt (backend data-3, was data-2; outcome ok; latencyMs 4.25)',
      decision: 'at 3 s, metadata-1: decision (by repair; chose data-5, was data-4)',
    });
  });

  it('diverge where something comes later; a decision that is the same at another time is the same', () => {
    expect(
      firstDivergenceOf(base, [attempt(-500, 'data-1'), attempt(1_200.5, 'data-2'), decision(3_001, 'data-4')]),
    ).toEqual({
      event: 'at 1.2 s, gateway-1: attempt (backend data-2; outcome ok; latencyMs 4.25), 0.5 ms later than it was',
      decision: '',
    });
  });

  it('diverge where another node does the same', () => {
    const other = { ...attempt(1_200, 'data-2'), node: 'gateway-2' };
    expect(firstDivergenceOf(base, [attempt(-500, 'data-1'), other])?.event).toBe(
      'at 1.2 s, gateway-2, was gateway-1: attempt (backend data-2; outcome ok; latencyMs 4.25)',
    );
  });

  it('diverge where one ends, or something else happens', () => {
    expect(firstDivergenceOf(base, base.slice(0, 1))?.event).toMatch(
      /^nothing more, where there was at 1\.2 s, gateway-1/,
    );
    expect(
      firstDivergenceOf(
        base,
        [base[0], base[2]].flatMap((event) => event ?? []),
      )?.event,
    ).toMatch(/^at 3 s, metadata-1: decision .*, where there was at 1\.2 s, gateway-1: attempt/);
  });
});
