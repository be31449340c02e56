import { describe, expect, it } from 'vitest';
import { murmur3Word } from '../../hashes/hash.ts';
import { type Crowd, latenciesOf, quantile } from '../../testdata/crowd.ts';
import { meanTimeInSystem } from '../../testdata/supermarket.ts';

const tail = (name: string, crowd: Crowd, share: number) => quantile(latenciesOf(name, {}, crowd), share);

/**
 * Wydrowski et al. (NSDI ’24), figure 6: beyond what servers are allotted, weighted round robin runs into the timeout
 * of 5 s from 1.03 times the allotment on; Prequal does not up to 1.74 times, because it finds those whose machines
 * have time to spare. Here a quarter of the servers get what they are allotted and no more, the others 2.5 times that.
 */
describe('Prequal against weighted round robin, 99.9th percentile', () => {
  const crowd = (load: number): Crowd => ({
    clients: 10,
    servers: 16,
    replicas: 16,
    durationMs: 16_000,
    gapMs: 20 / (load * 16),
    work: (draw) => 40 * draw(),
    speedOf: (server) => (server % 4 === 0 ? 1 : 2.5),
  });

  it.each([
    { load: 0.75, timesOut: false },
    { load: 1.74, timesOut: true },
  ])('at $load times what is allotted', ({ load, timesOut }) => {
    const balanced = tail('prequal', crowd(load), 0.999);
    expect(balanced).toBeLessThan(500);
    expect(tail('smooth-weighted-round-robin', crowd(load), 0.999) > 5_000).toBe(timesOut);
  });
});

/**
 * Suresh et al. (NSDI ’15): a tail that is up to 3 times shorter. As in the paper's simulations of 150 clients and 50
 * servers, these are fast or slow at random, again every 500 ms, by a factor of 3, at 70 % of what they can do on
 * average; service takes 4 ms, exponentially distributed, and three servers can answer a request.
 */
it('C3 against the fewest requests in flight: the 99th percentile is 1.2 to 3 times shorter', () => {
  const crowd: Crowd = {
    clients: 150,
    servers: 50,
    replicas: 3,
    durationMs: 8_000,
    gapMs: 4 / (0.7 * 2 * 50),
    work: (draw) => -4 * Math.log(1 - draw()),
    speedOf: (server, nowMs) => (murmur3Word(server, Math.floor(nowMs / 500)) % 2 === 0 ? 1 : 3),
  };
  const times = tail('least-outstanding', crowd, 0.99) / tail('c3', crowd, 0.99);
  expect(times).toBeGreaterThan(1.2);
  expect(times).toBeLessThan(3);
});

const timeOf = (name: string, options: unknown, load: number) =>
  meanTimeInSystem(name, options, { servers: 100, load, customers: 150_000, seed: 2 });

describe('mean time in the system of 100 servers', () => {
  // Mitzenmacher, IEEE TPDS 12 (2001), simulated with 100 queues; for the shortest of all, an independent simulation.
  it.each([
    { name: 'power-of-d', options: { d: 2 }, load: 0.9, published: 2.6454 },
    { name: 'power-of-d', options: { d: 3 }, load: 0.9, published: 2.0614 },
    { name: 'power-of-d', options: { d: 5 }, load: 0.9, published: 1.6714 },
    { name: 'join-shortest-queue', options: {}, load: 0.7, published: 1.0002 },
    { name: 'join-shortest-queue', options: {}, load: 0.9, published: 1.0653 },
  ])('$name $options at load $load', ({ name, options, load, published }) => {
    expect(Math.abs(timeOf(name, options, load) / published - 1)).toBeLessThan(0.03);
  });

  it('join-idle-queue: no waiting at half load, and between one choice and all near load 1', () => {
    // Stolyar (2015): waiting vanishes below load 1/2 as servers get many.
    expect(Math.abs(timeOf('join-idle-queue', {}, 0.5) - 1)).toBeLessThan(0.01);
    const crowded = timeOf('join-idle-queue', {}, 0.95);
    expect(crowded).toBeGreaterThan(1.2);
    expect(crowded).toBeLessThan(1.4);
  });
});
