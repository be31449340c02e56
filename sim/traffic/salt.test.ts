import { expect, it } from 'vitest';
import { openTraffic } from './open.ts';
import { previewStream } from './preview-stream.ts';
import type { TrafficRequest } from './request.ts';
import { trafficSchema } from './schema.ts';

const keys = { count: 100, names: 'sequential' };

async function played(input: object) {
  const plan = await openTraffic(trafficSchema.parse({ keys, ...input }), { durationMs: 1_000 });
  const requests: TrafficRequest[] = [];
  for (const { source } of plan.loads(previewStream))
    for (let next = source.next(); next !== undefined; next = source.next()) requests.push({ ...next });
  return { plan, requests, stored: Array.from(plan.keySpace, ({ key }) => key) };
}

it('salts stored keys, requests and the sources of copies alike, and changes nothing else', async () => {
  const load = { rate: 300, mix: { get: 1, copy: 1 } };
  const [plain, { requests, stored }] = await Promise.all([played(load), played({ ...load, salt: 12 })]);
  expect(new Set(stored.map((key) => key.slice(0, 3))).size).toBe(12);
  expect(stored).toEqual(expect.arrayContaining(requests.flatMap(({ key, detail }) => [key, detail?.from ?? key])));
  expect(requests.map(({ atMs, key }) => [atMs, key.slice(3)])).toEqual(
    plain.requests.map(({ atMs, key }) => [atMs, key]),
  );
});

it('lists under every prefix, and expects those lists', async () => {
  const { plan, requests } = await played({ rate: 100, arrivals: { kind: 'constant' }, mix: { listNext: 1 }, salt: 3 });
  expect(requests.slice(0, 3).map(({ key }) => key)).toEqual(['0/object/', '1/object/', '2/object/']);
  expect(requests.every(({ key, detail }) => detail?.next?.after.startsWith(key))).toBe(true);
  expect(plan.expectedRequests).toBeCloseTo(300, -1);
});

it('refuses lists in a closed loop', async () => {
  const arrivals = { kind: 'closed-loop', users: 2, thinkTime: 10 };
  await expect(played({ arrivals, mix: { list: 1 }, salt: 3 })).rejects.toThrow('traffic.salt: found a closed loop');
});

it('numbers sequential keys by rank, unless their popularity is scrambled', async () => {
  const { stored } = await played({ rate: 9 });
  const scrambled = await played({ rate: 9, keys: { ...keys, popularity: { kind: 'scrambled-zipf' } } });
  expect(scrambled.stored).not.toEqual(stored);
  expect(scrambled.stored.toSorted()).toEqual(stored);
});

it('refuses a key that has no room for the salt', async () => {
  const long = { ...keys, prefix: 'ä'.repeat(507) };
  await expect(played({ rate: 9, keys: long, salt: 3 })).rejects.toThrow('found a key of 1024 bytes');
});
