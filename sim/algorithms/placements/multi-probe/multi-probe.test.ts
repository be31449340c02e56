import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { hashText } from '../../hashes/hash64.ts';
import { siphash24 } from '../../hashes/siphash24.ts';
import { splitMix64 } from '../../hashes/splitmix64.ts';
import { Word64 } from '../../hashes/word64.ts';
import { vectors } from '../../testdata/vectors.ts';
import { word64 } from '../../testdata/word64.ts';
import { ProbeRing } from './probe-ring.ts';

const owner_shard_number = z.array(z.number());
const recorded = vectors(
  'multiprobe.json',
  z.object({
    compat_6000: z.object({ probes: z.number(), owner_shard_number }),
    cases: z.array(z.object({ nodes: z.number(), probes: z.number(), owner_shard_number })),
  }),
);

const [zero, ofPoint, ofStep] = [0n, 1n, 2n].map((key) => siphash24(word64(key), new Word64()));
const point = new Word64();
const step = new Word64();

/** The owners of keys among shards, all of one name with a number, as in go-mpchash. */
function owners(nodes: number, probes: number, keys: readonly string[]): number[] {
  if (zero === undefined || ofPoint === undefined || ofStep === undefined) throw new Error('no hash function');
  const points = Array.from({ length: nodes }, (_, i) => ({
    point: hashText(`shard-${i + 1}`, zero, new Word64()),
    place: i + 1,
  }));
  const ring = new ProbeRing(points, probes);
  return keys.map((key) => {
    hashText(key, ofPoint, point);
    hashText(key, ofStep, step);
    for (let probe = 0; probe < probes; probe++) {
      ring.probe(probe, point);
      point.add(step.high, step.low);
    }
    return ring.nearest();
  });
}

describe('recorded from go-mpchash', () => {
  it('its own table of 6,000 shards by 21 probes', () => {
    const { probes, owner_shard_number: expected } = recorded.compat_6000;
    const keys = expected.map((_, i) => `shard-${i + 1}`);
    expect(owners(6000, probes, keys)).toEqual(expected);
  });

  it('200 keys among up to 1,000 shards by one and two probes', () => {
    for (const { nodes, probes, owner_shard_number: expected } of recorded.cases) {
      const keys = expected.map((_, i) => `key-${i}`);
      expect(owners(nodes, probes, keys), `${nodes} shards, ${probes} probes`).toEqual(expected);
    }
  });
});

describe('the distance from a probe to a point', () => {
  const ring = new ProbeRing(
    [
      { point: new Word64(10, 5), place: 0 },
      { point: new Word64(100, 0), place: 1 },
    ],
    2,
  );
  const nearest = (...probes: readonly (readonly [number, number])[]) => {
    probes.forEach(([high, low], i) => {
      ring.probe(i, new Word64(high, low));
    });
    return [ring.nearest(), ring.nearest()];
  };

  it('counts all 64 bits', () => {
    expect(nearest([99, 0], [9, 6])).toEqual([0, 1]);
    expect(nearest([99, 2], [9, 6])).toEqual([1, 0]);
    expect(nearest([99, 1], [9, 7])).toEqual([0, 1]);
  });

  it('is that of the first probe where two are equal, and a full circle for a probe on the point', () => {
    expect(nearest([99, 0], [9, 5])).toEqual([1, 0]);
    expect(nearest([9, 5], [99, 0])).toEqual([0, 1]);
    expect(nearest([10, 5], [9, 5])).toEqual([0, 1]);
    expect(nearest([100, 0], [100, 0])[0]).toBe(0);
  });
});

/** Fullest node over the mean, and deviation over the mean, of the shares of random points and keys. */
function shares(nodes: number, probes: number, keys: number, seed: number): { peak: number; deviation: number } {
  const state = new Word64(seed);
  const next = (out: Word64): Word64 => {
    splitMix64(state, out);
    return out;
  };
  const points = Array.from({ length: nodes }, (_, place) => ({ point: next(new Word64()), place }));
  const ring = new ProbeRing(points, probes);
  const counts = new Float64Array(nodes);
  for (let key = 0; key < keys; key++) {
    for (let probe = 0; probe < probes; probe++) ring.probe(probe, next(point));
    const owner = ring.nearest();
    counts[owner] = (counts[owner] ?? 0) + 1;
  }
  const mean = keys / nodes;
  const variance = counts.reduce((sum, count) => sum + (count - mean) * (count - mean), 0) / nodes;
  return { peak: Math.max(...counts) / mean, deviation: Math.sqrt(variance) / mean };
}

describe('multi-probe', () => {
  /**
   * B. Appleton, M. O'Reilly (2015): the fullest of many nodes has k / (k − 1) times the mean with k probes. For 100
   * nodes simulated here before: 1.898 with 2 probes, 1.304 with 5, 1.070 with 21. The interval is that of one draw of
   * points, as seen over five of them, and of 50,000 keys, which add three deviations of √500 to the fullest.
   */
  it.each([
    [2, 1.898, 0.539, 0.4],
    [5, 1.304, 0.377, 0.2],
    [21, 1.07, 0.166, 0.15],
  ])('with %i probes the fullest of 100 nodes has %f times the mean', (probes, peak, deviation, within) => {
    const found = shares(100, probes, 50_000, 1);
    expect(Math.abs(found.peak - peak)).toBeLessThan(within);
    expect(Math.abs(found.deviation / deviation - 1)).toBeLessThan(0.3);
  });
});
