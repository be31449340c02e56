import { describe, expect, it } from 'vitest';
import { GeneratedPlan } from '../generated.ts';
import type { TrafficRequest } from '../request.ts';
import { generatedSchema } from '../schema.ts';
import { drain, testStreams } from '../testdata/traffic.ts';

function planOf(keys: object, more: object = {}): GeneratedPlan {
  const spec = generatedSchema.parse({
    rate: 1_000,
    keys: { count: 400, popularity: { kind: 'uniform' }, ...keys },
    ...more,
  });
  return new GeneratedPlan(spec, 10_000, 7);
}

const play = (plan: GeneratedPlan) => drain(plan.source(testStreams('a')));

/** The key that most of the requests of some time are for, and its share of them. */
function hottest(requests: readonly TrafficRequest[], fromMs: number, untilMs: number): readonly [string, number] {
  const counts = new Map<string, number>();
  const some = requests.filter(({ atMs }) => atMs >= fromMs && atMs < untilMs);
  for (const { key } of some) counts.set(key, (counts.get(key) ?? 0) + 1);
  const [[key, count] = ['', 0]] = [...counts].sort((a, b) => b[1] - a[1]);
  return [key, count / some.length];
}

describe('popularity that moves', () => {
  it('makes another key hot every so often, with the same share', () => {
    const all = play(planOf({}, { phases: [{ kind: 'hot-key', at: 0, share: 0.3, moveEvery: '2s' }] }));
    const hot = [0, 2, 4, 6, 8].map((second) => hottest(all, second * 1_000, second * 1_000 + 2_000));
    expect(new Set(hot.map(([key]) => key)).size).toBe(5);
    for (const [, share] of hot) expect(Math.abs(share - 0.3)).toBeLessThan(0.05);
  });

  it('drifts: a hot set is replaced key by key', () => {
    const plan = planOf({ popularity: { kind: 'hot-set', keys: 0.1, share: 1 }, drift: 100 });
    const all = play(plan);
    const metIn = (fromMs: number) =>
      new Set(all.filter(({ atMs }) => atMs >= fromMs && atMs < fromMs + 100).map(({ key }) => key));
    const keys = [...plan.keySpace].map(({ key }) => key);
    // 40 keys are hot at a time; after 20 steps half of them are others, after 40 all.
    expect(new Set(keys.slice(0, 40))).toEqual(new Set([...metIn(0), ...keys.slice(0, 40)]));
    expect(new Set(keys.slice(20, 60))).toEqual(new Set([...metIn(2_000), ...keys.slice(20, 60)]));
    expect([...metIn(4_000)].some((key) => metIn(0).has(key))).toBe(false);
  });
});

describe('inserts', () => {
  const news = () => planOf({ popularity: { kind: 'latest' } }, { mix: { get: 0.9, insert: 0.1 } });

  it('put new keys, each once', () => {
    const plan = news();
    const known = new Set([...plan.keySpace].map(({ key }) => key));
    const puts = play(plan).filter(({ op }) => op === 'put');
    expect(puts.length).toBeGreaterThan(800);
    for (const { key } of puts) {
      expect(known.has(key)).toBe(false);
      known.add(key);
    }
  });

  it('are read by `latest`, once they had time to be stored', () => {
    const putAtMs = new Map<string, number>();
    let read = 0;
    for (const { op, key, atMs } of play(news())) {
      const bornMs = putAtMs.get(key);
      if (op === 'put') putAtMs.set(key, atMs);
      else if (bornMs !== undefined) {
        read += 1;
        expect(atMs - bornMs).toBeGreaterThanOrEqual(1_000);
      }
    }
    expect(read).toBeGreaterThan(2_000);
  });

  it('start from the same keys each time that the traffic is played', () => {
    const plan = news();
    expect(play(plan)).toEqual(play(plan));
  });
});
