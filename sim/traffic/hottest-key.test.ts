import { describe, expect, it } from 'vitest';
import { openTraffic } from './open.ts';
import { trafficSchema } from './schema.ts';
import { drain, testStreams } from './testdata/traffic.ts';

async function requestsOf(fields: object) {
  const spec = trafficSchema.parse({ rate: 50, keys: { count: 20 }, mix: { get: 9, put: 1 }, ...fields });
  const plan = await openTraffic(spec, { durationMs: 30_000 });
  return plan.loads(testStreams('hot')).flatMap(({ source }) => drain(source));
}

describe('hottestKeyFactor', () => {
  it.each([2, 3])('%i multiplies the gets of the most read key, and changes nothing else', async (factor) => {
    const before = await requestsOf({});
    const after = await requestsOf({ hottestKeyFactor: factor });
    const gets = (all: typeof before, of: unknown) => all.filter(({ op, key }) => op === 'get' && key === of).length;
    const [hottest] = [...new Set(before.map(({ key }) => key))].sort((a, b) => gets(before, b) - gets(before, a));
    const others = (all: typeof before) => all.filter(({ op, key }) => op !== 'get' || key !== hottest);
    expect(gets(after, hottest) / gets(before, hottest) / factor).toBeCloseTo(1, 1);
    expect(others(after)).toEqual(others(before));
    expect(after.every(({ atMs }, i) => atMs <= (after[i + 1]?.atMs ?? 30_000))).toBe(true);
  });

  it('is refused where nothing is read', async () => {
    await expect(requestsOf({ hottestKeyFactor: 2, mix: { put: 1 } })).rejects.toThrow('no gets');
  });
});
