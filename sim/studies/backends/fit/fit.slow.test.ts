import { describe, expect, it } from 'vitest';
import { mixPair, toUnit } from '../../../traffic/hash.ts';
import { readProxyLog } from '../log/read-log.ts';
import { mockLog } from '../testdata/mock-log.ts';
import { scratchFile } from '../testdata/scratch-file.ts';
import { findOutagesAndErrors } from './failures.ts';
import { fitBackends } from './fit.ts';
import type { Visit } from './visits.ts';

const fitOf = async (log: string) => fitBackends(await readProxyLog('.', scratchFile('a.log', log)), 'round-robin');
const near = (ms: number) => expect.toSatisfy((found: number) => Math.abs(found - ms) < 1_000, `${ms} ± 1000`);
const period = { fromMs: near(15_000), untilMs: near(27_000) };
const visit = (atMs: number, outcome: Visit['outcome'], tookMs = 0): Visit => ({
  backend: 'a',
  atMs,
  tookMs,
  outcome,
  status: outcome === 'answered' ? 200 : 500,
  isRetried: false,
  request: { atMs, target: '/', client: 0, sentBytes: 0, attempts: [] },
});

describe('the fit', () => {
  it.each([
    { slots: 1, perS: 25 },
    { slots: 2, floorMs: 99 },
    { slots: 4, perS: 110, floorMs: 0, seconds: 35 },
  ])('tells a slow period from the queue that outlasts it: %o', async (mock) => {
    const { backends } = await fitOf(mockLog({ ...mock, slowFactor: 3 }));
    expect(backends.map(({ slow }) => slow)).toEqual([[], [{ ...period, factor: expect.closeTo(3, 0) }], [], []]);
    for (const { slots, service } of backends) {
      expect(slots).toBe(mock.slots);
      expect(Math.abs(service.meanMs - 100)).toBeLessThan(10);
    }
  });

  it('finds weights, and claims no queue where there is none', async () => {
    const { backends } = await fitOf(mockLog({ round: [0, 1, 0, 2], slots: 50, seconds: 15 }));
    expect(backends).toMatchObject([2, 1, 1].map((weight) => ({ weight, hasQueued: false, slow: [], absences: [] })));
  });

  it('sees that the proxy neither retried errors nor left their backend out', async () => {
    const { backends, rules } = await fitOf(mockLog({ fails: true, perS: 30, seconds: 30 }));
    expect(rules).toEqual({ timeoutMs: 60_000, retries: false, tries: Infinity, failTimeoutMs: 0 });
    expect(backends[1]).toMatchObject({ outages: [{ ...period, share: 1 }], errors: [] });
  });

  it('takes no steady share of errors for outages', () => {
    const visits = Array.from({ length: 5_000 }, (_, atMs): Visit => {
      const outcome = toUnit(mixPair(1, atMs)) < 0.05 ? 'failed' : 'answered';
      return visit(atMs, outcome, 1);
    });
    expect(findOutagesAndErrors(visits, [], 5_000)).toMatchObject({
      outages: [],
      errors: [{ share: expect.closeTo(0.05, 1) }],
    });
  });

  it('ends an outage midway between the last failed attempt and the next success', () => {
    const visits = [visit(0, 'answered'), visit(20, 'failed'), visit(30, 'failed'), visit(40, 'answered')];
    const { outages } = findOutagesAndErrors(visits, [{ fromMs: 20, untilMs: 30, failedMs: 20 }], 60);
    expect(outages).toEqual([{ fromMs: 20, untilMs: 35, share: 1, afterMs: 0 }]);
  });
});
