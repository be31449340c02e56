import { describe, expect, it } from 'vitest';
import { TimeBuckets } from '../buckets.ts';
import type { EndedOperation } from '../operations.ts';
import { coarseQuantileMs, countLatencies } from '../schema.ts';
import { ClientHarmTracker } from './client-harm.ts';

type Outcome = Partial<EndedOperation> & { readonly load?: string };
type Run = Partial<ConstructorParameters<typeof ClientHarmTracker>[0]>;

/** Sends a get every 10 ms, which succeeds in 5 ms unless `outcomeOf` says otherwise. Null skips the request. */
function play(outcomeOf: (sentMs: number) => Outcome | null, run: Run = {}) {
  const { durationMs = 10_000 } = run;
  const defaults = { durationMs, warmupMs: 1_000, slo: [], loads: [], isClosedLoop: false, disturbedAtMs: 3_000 };
  const harm = new ClientHarmTracker({ ...defaults, ...run }, new TimeBuckets(durationMs));
  const requests = Array.from({ length: durationMs / 10 }, (_, i) => 10 * i).flatMap((sentMs) => {
    const outcome = outcomeOf(sentMs);
    const ended = { op: 'get', status: 'ok', latencyMs: 5, ...outcome } as const;
    return outcome === null ? [] : { ended, nowMs: sentMs + ended.latencyMs };
  });
  for (const { ended, nowMs } of requests.sort((a, b) => a.nowMs - b.nowMs)) {
    harm.onOperation(ended, nowMs);
    if (ended.load !== undefined) harm.onLoadOperation(ended.load, ended, nowMs);
  }
  return harm;
}

const isDuringFault = (sentMs: number) => sentMs >= 3_000 && sentMs < 5_000;
const FAILED: Outcome = { status: 'failed' };
const stalled = (sentMs: number): Outcome => (isDuringFault(sentMs) ? { latencyMs: 5_000 - sentMs } : {});

describe('harmed requests', () => {
  it.each([10_000, 200_000])('are the same in a run of %i ms, as is the outage', (durationMs) => {
    const values = play(stalled, { durationMs, slowAboveMs: 500 }).figureValues(0);
    expect(values).toEqual({ harmedRequests: { value: 150 }, outageMs: { value: 2_000 } });
  });

  it('include lost and unanswered requests, but not the warm-up', () => {
    const harm = play((ms) => (ms < 1_500 ? FAILED : {}), { slowAboveMs: 500 });
    expect(harm.figureValues(7).harmedRequests.value).toBe(57);
  });

  it('need a limit on the tail', () => {
    const harmedWith = (figure: string, run?: Run) =>
      play(stalled, { slo: [{ figure, max: 1_000 }], ...run }).figureValues(0).harmedRequests.value;
    expect(['getP50Ms', 'putP99Ms', 'getP99Ms', 'allP99Ms'].map((name) => harmedWith(name))).toEqual([
      null,
      0,
      100,
      100,
    ]);
    expect(harmedWith('getP99Ms', { slowAboveMs: 500 })).toBe(150);
  });

  it('are counted for each load by its own limit', () => {
    const slo = [
      { figure: 'getP99Ms', max: 10 },
      { figure: 'web.getP99Ms', max: 1_000 },
    ];
    const harm = play((ms) => (ms % 20 ? { load: 'batch' } : { load: 'web', ...stalled(ms) }), {
      slo,
      loads: ['web', 'batch'],
    });
    expect(harm.figureValues(0, 'web')).toEqual({ harmedRequests: { value: 50 }, outageMs: { value: 2_000 } });
    expect(harm.figureValues(0, 'batch')).toEqual({ harmedRequests: { value: 0 }, outageMs: { value: 0 } });
    expect(harm.figureValues(0)).toEqual({ harmedRequests: { value: 50 }, outageMs: { value: 0 } });
  });

  it('stand in the bucket in which they were sent, and leave the calm before the disturbance alone', () => {
    const [group] = play((ms) => (ms === 2_990 ? { latencyMs: 1_000 } : {})).finish().sent?.groups ?? [];
    expect(group?.series.latencies.findIndex((bucket) => countLatencies(bucket, 900) === 1)).toBe(2_950 / 50);
    expect(countLatencies(group?.after.latencies ?? [], 1_000)).toBe(0);
    expect(coarseQuantileMs([group?.before.latencies ?? []], 1)).toBe(5);
  });
});

describe('an outage', () => {
  const thin = (outcome: (ms: number) => Outcome) => (ms: number) => (ms % 500 === 0 ? outcome(ms) : null);
  it.each<[string, (sentMs: number) => Outcome | null, number]>([
    ['fast errors', (ms) => (isDuringFault(ms) ? FAILED : {}), 2_000],
    ['errors with a success in fifty', (ms) => (isDuringFault(ms) && ms % 500 !== 250 ? FAILED : {}), 2_000],
    [
      'two outages with a short recovery',
      (ms) => (isDuringFault(ms) || isDuringFault(ms - 2_080) ? FAILED : {}),
      2_000,
    ],
    ['a few errors in thin traffic', thin((ms) => (isDuringFault(ms) ? FAILED : {})), 0],
    [
      'reads that find no metadata',
      thin((ms) => (isDuringFault(ms) ? { ...FAILED, error: 'metadata-unavailable' } : {})),
      1_510,
    ],
    [
      'timeouts that successes overtake',
      thin((ms) => (ms % 2_000 ? { ...FAILED, error: 'timeout', latencyMs: 5_000 } : {})),
      0,
    ],
    ['four timeouts', thin((ms) => (isDuringFault(ms) ? { ...FAILED, error: 'timeout' } : {})), 0],
    ['five timeouts', thin((ms) => (ms >= 3_000 && ms <= 5_000 ? { ...FAILED, error: 'timeout' } : {})), 2_010],
    ['failed writes, while no read is sent', (ms) => (isDuringFault(ms) ? { ...FAILED, op: 'put' } : {}), 0],
    ['failed writes in traffic without reads', (ms) => ({ op: 'put', ...(isDuringFault(ms) && FAILED) }), 2_000],
    ['a third of the requests succeeding', (ms) => (ms % 30 ? FAILED : {}), 0],
    ['a pause of the traffic', (ms) => (isDuringFault(ms) ? null : {}), 0],
    ['a long queue that is served', (ms) => ({ latencyMs: 5 + ms }), 0],
    ['large objects', (ms) => (isDuringFault(ms) ? { latencyMs: 800 } : null), 0],
    ['one slow request in thin traffic', thin((ms) => (ms === 3_000 ? { latencyMs: 400 } : {})), 0],
  ])('is measured under %s', (_, outcome, value) => {
    expect(play(outcome).figureValues(0).outageMs).toEqual({ value });
  });

  it.each([
    ['lasts as long as the store is down', isDuringFault, [2_700, 4_900], 2_200],
    ['does not include the errors long before or after', () => true, [3_400, 3_600], 200],
    ['needs a request that notices', () => false, [3_000, 5_000], 0],
  ])('in thin traffic %s', (_, fails, [fromMs = 0, toMs = 0], value) => {
    const harm = play(
      thin((ms) => (fails(ms) ? FAILED : {})),
      { durationMs: 7_000 },
    );
    harm.setStoreDown(true, fromMs);
    harm.setStoreDown(false, toMs);
    expect(harm.figureValues(0).outageMs).toEqual({ value });
  });

  it('shows in a closed loop, which sends nothing meanwhile', () => {
    const harm = play((ms) => (ms > 3_000 && ms < 5_000 ? null : stalled(ms)), { isClosedLoop: true });
    harm.setStoreDown(true, 3_000);
    harm.setStoreDown(false, 5_000);
    expect(harm.finish().outage).toEqual({ fromMs: 3_000, toMs: 5_000, ok: 0 });
  });

  it('is a lower bound if it outlasts the traffic', () => {
    const harm = play((ms) => (ms >= 8_000 ? { ...FAILED, latencyMs: 5_000 } : {}));
    expect(harm.figureValues(0).outageMs).toMatchObject({ value: 2_000, atLeast: true });
  });
});
