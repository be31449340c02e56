import { describe, expect, it } from 'vitest';
import { balancerOf, picksOf, REQUEST, tableOf } from '../../testdata/test-backends.ts';

describe('power of d', () => {
  it('considers all backends if there are at most d', () => {
    const table = tableOf([1, 1, 1]);
    table.forEach((backend, place) => {
      backend.inFlight = 3 - place;
    });
    expect(new Set(picksOf(balancerOf('power-of-d', { d: 8 }, table), table, 50))).toEqual(new Set([2]));
  });
});

describe('join the shortest queue', () => {
  it('draws between equals, whatever their weight', () => {
    const table = tableOf([1, 9, 1, 1]);
    for (const place of [0, 1, 3]) {
      const backend = table[place];
      if (backend !== undefined) backend.inFlight = 4;
    }
    const crowd = table[2];
    if (crowd !== undefined) crowd.inFlight = 5;
    const counts = [0, 0, 0, 0];
    for (const place of picksOf(balancerOf('join-shortest-queue', {}, table), table, 9000))
      counts[place] = (counts[place] ?? 0) + 1;
    expect(counts[2]).toBe(0);
    for (const place of [0, 1, 3]) expect(Math.abs((counts[place] ?? 0) - 3000)).toBeLessThan(200);
  });
});

describe('join the idle queue', () => {
  it('picks the backend that has been idle longest, then at random', () => {
    const table = tableOf([1, 1, 1]);
    const balancer = balancerOf('join-idle-queue', {}, table);
    const send = () => {
      const backend = table[balancer.pick(table, REQUEST).index];
      if (backend !== undefined) backend.inFlight++;
      return backend?.index;
    };
    const finish = (place: number) => {
      const backend = table[place];
      if (backend === undefined) return;
      backend.inFlight--;
      balancer.onDone(backend, 'ok', 1);
    };
    expect([send(), send(), send()]).toEqual([0, 1, 2]);
    for (const place of [2, 0, 1]) finish(place);
    expect([send(), send(), send()]).toEqual([2, 0, 1]);
    // No backend is idle, so each is drawn at times.
    expect(new Set(Array.from({ length: 50 }, () => balancer.pick(table, REQUEST).index)).size).toBe(3);
  });

  it('does not count a backend as idle while it serves another gateway', () => {
    const table = tableOf([1, 1]);
    const [first, second] = table;
    if (first === undefined || second === undefined) throw new Error('no table');
    const balancer = balancerOf('join-idle-queue', {}, table);
    balancer.pick(table, REQUEST);
    balancer.pick(table, REQUEST);
    balancer.onFeedback?.(first, { kind: 'answer', inFlight: 2, serviceMs: 1 });
    balancer.onDone(first, 'ok', 1);
    balancer.onFeedback?.(second, { kind: 'answer', inFlight: 0, serviceMs: 1 });
    balancer.onDone(second, 'ok', 1);
    expect(balancer.pick(table, REQUEST)).toBe(second);
  });
});
