import { expect, it } from 'vitest';
import { sumOf } from '../../base/collections.ts';
import { type Delivery, summariseSteps } from './steps.ts';

function delivery(eventMs: number, to: string, startMs: number, from = 'a'): Delivery {
  const bytesBySource = new Map([[from, 10]]);
  return { eventMs, to, cause: 'repair', startMs, endMs: startMs + 1, bytes: 10, transfers: 1, bytesBySource };
}

it('keeps the totals and the last byte of each receiver, however many transfers a step has', () => {
  const all = Array.from({ length: 30_000 }, (_, i) => delivery(0, `to-${i % 50}`, i, `from-${i % 101}`));
  const { arrivals = [], sources = [], ...step } = summariseSteps(all)[0] ?? {};
  expect(step).toEqual({ atMs: 0, endMs: 30_000, bytes: 300_000 });
  expect(arrivals).toHaveLength(50);
  expect(arrivals[7]).toMatchObject({ to: 'to-7', startMs: 7, endMs: 29_958, bytes: 6_000, transfers: 600 });
  expect([sources.length, sumOf(sources, ({ bytes }) => bytes)]).toEqual([101, 300_000]);
});

it('names the disks of only the largest of many steps', () => {
  const small = Array.from({ length: 30 }, (_, i) => delivery(i, 'b', i));
  const steps = summariseSteps([...small, delivery(29, 'c', 40)]);
  expect(steps.map(({ atMs }) => atMs)).toEqual([...small.keys()]);
  expect(steps.at(-2)).toMatchObject({ bytes: 10, arrivals: [{ to: '', bytes: 10 }], sources: [] });
  expect(steps.at(-1)?.arrivals.map(({ to }) => to)).toEqual(['b', 'c']);
});
