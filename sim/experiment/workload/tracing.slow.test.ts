import { describe, expect, it } from 'vitest';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

const run = (changes: Parameters<typeof smallScenario>[0]) =>
  runTrial(trialOf(variantOf(smallScenario(changes), 'only'), 1));

describe('followed requests', async () => {
  const faults = [{ kind: 'slow-disk', target: 'data-2', at: '1s', duration: '1s', factor: 50 }] as const;
  const plain = await run({ faults: [...faults] });
  const followed = await run({ faults: [...faults], followRequests: 900 });
  const entries = followed.requests?.entries ?? [];

  it('change no event of the trial', () => {
    expect(plain.requests).toBeUndefined();
    expect(followed.fingerprint).toBe(plain.fingerprint);
    expect(followed.operations).toEqual(plain.operations);
  });

  it('hold the slowest answers, as clients timed them', () => {
    const gets = entries.filter(({ op, chosen }) => op === 'get' && chosen === 'slowest');
    const slowest = Math.max(...gets.map(({ latencyMs }) => latencyMs));
    expect(slowest).toBeCloseTo(followed.operations.find(({ op }) => op === 'get')?.latency.maxMs ?? 0, 0);
  });

  it('show where the time went: each span begins within the one that caused it, down to the disk', () => {
    for (const { op, spans, latencyMs } of entries)
      for (const { parent, fromMs, toMs } of spans) {
        const cause = spans[parent] ?? { fromMs: 0, toMs: latencyMs };
        const causeToMs = cause.toMs ?? latencyMs;
        expect(fromMs).toBeGreaterThanOrEqual(cause.fromMs);
        expect(fromMs).toBeLessThanOrEqual(causeToMs);
        // A put's last replica may still be writing after the quorum has answered, so only gets are checked.
        if (op === 'get') expect(toMs ?? fromMs).toBeLessThanOrEqual(causeToMs);
      }
    const slow = entries.reduce((a, b) => (b.op === 'get' && b.latencyMs > a.latencyMs ? b : a));
    const atDisk = slow.spans.find(({ what }) => what === 'disk read');
    expect(atDisk?.node).toBe('data-2');
    expect((atDisk?.toMs ?? 0) - (atDisk?.fromMs ?? 0)).toBeGreaterThan(0.8 * slow.latencyMs);
  });
});
