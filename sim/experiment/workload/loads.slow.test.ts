import { describe, expect, it } from 'vitest';
import type { RunRecord } from '../../record/schema.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';

const run = (changes: Partial<ScenarioInput>): Promise<RunRecord> =>
  runTrial(trialOf(variantOf(smallScenario({ duration: '2s', ...changes }), 'only'), 1));

describe('several loads at once', () => {
  const users = { rate: 100, keys: { count: 60 }, sizes: { kind: 'fixed', bytes: '8KiB' } } as const;

  it('have separate figures: a noisy neighbour delays the others', async () => {
    const scans = { ...users, rate: 350, sizes: { kind: 'fixed', bytes: '1MiB' } } as const;
    const alone = await run({ traffic: { loads: { users } } });
    const crowded = await run({ traffic: { loads: { users, scans } } });
    const p99 = ({ figures }: RunRecord, name: string) => figures[name]?.value ?? 0;
    expect(p99(alone, 'users.getP99Ms')).toBe(p99(alone, 'getP99Ms'));
    expect(p99(crowded, 'users.getP99Ms')).toBeGreaterThan(1.5 * p99(alone, 'users.getP99Ms'));
    expect(crowded.figures['users.availability']).toMatchObject({ label: 'Availability (users)', value: 1 });
    const goodput = p99(crowded, 'users.goodputPerS') + p99(crowded, 'scans.goodputPerS');
    expect(goodput).toBeCloseTo(p99(crowded, 'goodputPerS'), 3);
  });
});

describe('a herd', () => {
  it('retries all failed requests soon after the store recovers', async () => {
    const traffic = { rate: 200, keys: { count: 60 } };
    const script = {
      duration: '4s',
      cluster: { data: { count: 6 }, partitions: 32, settings: { client: { deadlineMs: 300, gatewayTimeoutMs: 200 } } },
      faults: [{ kind: 'isolate', target: 'role:gateway', at: '1s', duration: '1500ms' }],
    };
    const calm = await run({ ...script, traffic });
    const herd = await run({ ...script, traffic: { ...traffic, herd: '200ms' } });
    /** Operations that ended in the half second after the heal, and in the one after that. */
    const afterHeal = ({ operations, buckets }: RunRecord) =>
      [2_500, 3_000].map((fromMs) => {
        const from = fromMs / buckets.widthMs;
        const until = (fromMs + 500) / buckets.widthMs;
        return (operations[0]?.series.requests.slice(from, until) ?? []).reduce((sum, count) => sum + count, 0);
      });
    const [calmFirst = 0, calmNext = 0] = afterHeal(calm);
    const [first = 0, next = 0] = afterHeal(herd);
    expect(first).toBeGreaterThan(2 * calmFirst);
    expect(next).toBeLessThan(1.3 * calmNext);
  });
});

describe('a closed loop', () => {
  it('obeys the interactive response time law: users = throughput × (think time + latency)', async () => {
    const arrivals = { kind: 'closed-loop', users: 60, thinkTime: '50ms' } as const;
    const record = await run({ duration: '6s', warmup: '1s', traffic: { arrivals, keys: { count: 60 } } });
    const [all] = record.operations;
    const perMs = (all?.requests ?? 0) / 5_000;
    expect(perMs * (50 + (all?.latency.meanMs ?? 0))).toBeCloseTo(60, -0.5);
    expect(record.notices).toContainEqual({ kind: 'closed-loop', severity: 'decisive', facts: {} });
  });
});

describe('puts of ranges', () => {
  it('make data nodes read the blocks at their ends, and pass the checks', async () => {
    const cluster = { data: { count: 6 }, partitions: 32, settings: { client: { blockBytes: 2_000 } } };
    const traffic = { rate: 30, keys: { count: 8 }, sizes: { kind: 'fixed', bytes: '8KiB' } } as const;
    const whole = await run({ cluster, traffic: { ...traffic, mix: { get: 1, put: 1 } } });
    const ranged = await run({ cluster, traffic: { ...traffic, mix: { get: 1, putRange: 1 } } });
    expect(ranged.checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    expect(ranged.figures['availability']?.value).toBe(1);
    expect(ranged.figures['putP50Ms']?.value).toBeGreaterThan(whole.figures['putP50Ms']?.value ?? Infinity);
  });
});

describe('multipart uploads', () => {
  it('are a put for each block, and pass the checks although their parts disappear', async () => {
    const { checks, operations } = await run({
      cluster: { data: { count: 4 }, partitions: 16, settings: { client: { blockBytes: 2_000, parallelBlocks: 2 } } },
      warmup: 0,
      traffic: { rate: 10, keys: { count: 4 }, sizes: { kind: 'fixed', bytes: 5_000 }, mix: { putMultipart: 1 } },
    });
    const requests = (name: string) => operations.find(({ op }) => op === name)?.requests ?? 0;
    expect(checks.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    expect(requests('put') / requests('all')).toBeCloseTo(3 / 4, 1);
  });
});

it('lets the users of a closed loop begin late', async () => {
  const arrivals = { kind: 'closed-loop', users: 5, thinkTime: '20ms' } as const;
  const { operations, buckets } = await run({ traffic: { arrivals, keys: { count: 20 }, at: '1s' } });
  expect(operations[0]?.series.requests.findIndex((count) => (count ?? 0) > 0)).toBe(1_000 / buckets.widthMs);
});
