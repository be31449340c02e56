import { expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runProbe, runTrial } from '../trial.ts';

const trial = trialOf(
  variantOf(
    smallScenario({
      warmup: '500ms',
      followRequests: 50,
      faults: [
        { kind: 'packet-loss', target: 'all', rate: 0.05, at: '200ms', duration: '1500ms' },
        { kind: 'crash', target: 'hottest', at: '1s', duration: '800ms' },
        { kind: 'crash', target: 'client-1', at: '2s', duration: '200ms' },
      ],
    }),
    'only',
  ),
  1,
);

it("gives the clients' figures of the full trial", async () => {
  const { figures, stoppedBy } = await runProbe(trial, [{ figure: 'availability', share: 0.5 }]);
  expect(stoppedBy).toBeUndefined();
  expect(figures['availability']?.value).toBeLessThan(1);
  expect((await runTrial(trial)).figures).toMatchObject(figures);
});

it('gives the series, the figures of each load and the harmed requests of the full trial', async () => {
  const load = { rate: 100, keys: { count: 50 }, mix: { get: 0.8, put: 0.2 } };
  const scenario = smallScenario({
    warmup: '500ms',
    traffic: { loads: { web: load, batch: load } },
    faults: [
      { kind: 'delay', target: 'data-2', byMs: 40, at: '1s', duration: '1s' },
      { kind: 'crash', target: 'client-1', at: '2s', duration: '200ms' },
    ],
    slo: { 'web.getP99Ms': { max: 50 }, worstP99Ms: { max: 50 } },
  });
  const ofLoads = trialOf(variantOf(scenario, 'only'), 1);
  const probe = await runProbe(ofLoads, []);
  const record = await runTrial(ofLoads);
  const slow = ({ harmed = [] }: typeof probe) =>
    harmed.flatMap(({ figure, requests }) => (figure.endsWith('Ms') ? { figure, requests } : []));
  expect(Object.keys(probe.figures)).toEqual(expect.arrayContaining(['batch.putP99Ms', 'worstP99Ms']));
  expect(record.figures).toMatchObject(probe.figures);
  expect(probe.operations.map(({ series }) => series)).toEqual(record.operations.map(({ series }) => series));
  expect(probe.sent?.groups.map(({ series }) => series)).toEqual(record.sent?.groups.map(({ series }) => series));
  expect(probe.sent?.unanswered).toEqual(record.sent?.unanswered);
  expect(slow(probe)).toHaveLength(2);
  expect(slow(probe)).toEqual(slow(record));
});

it('ends early only if the whole run would miss the limit too', async () => {
  const whole = await runProbe(trial, []);
  const medianMs = whole.figures['getP50Ms']?.value ?? 0;
  const until = (share: number, overMs: number) =>
    runProbe(trial, [{ figure: 'latency', share, slow: { op: 'get', overMs } }]);
  expect((await until(0.5, medianMs)).stoppedBy).toBeUndefined();
  const stopped = await until(0.01, medianMs);
  expect(stopped.stoppedBy).toBe('latency');
  expect(stopped.operations[0]?.requests).toBeLessThan((whole.operations[0]?.requests ?? 0) / 4);
});
