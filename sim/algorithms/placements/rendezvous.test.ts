import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { fnv1a64 } from '../hashes/fnv1a64.ts';
import { type Hash64, hashText } from '../hashes/hash64.ts';
import { siphash24 } from '../hashes/siphash24.ts';
import { Word64 } from '../hashes/word64.ts';
import { xxh64 } from '../hashes/xxh64.ts';
import { vectors } from '../testdata/vectors.ts';
import { HighestScores } from './rendezvous.ts';

const recorded = vectors(
  'rendezvous.json',
  z.object({ cases: z.array(z.object({ hash: z.string(), nodes: z.number(), owner: z.array(z.number()) })) }),
);

const hashes: Readonly<Record<string, Hash64>> = {
  fnv1a_64: fnv1a64,
  xxh64: xxh64(),
  'siphash24_k(0,0)': siphash24(new Word64(), new Word64()),
};

function scoresOf(nodes: number, hash: Hash64): HighestScores {
  return new HighestScores(Array.from({ length: nodes }, (_, i) => hashText(`node-${i}`, hash, new Word64())));
}

describe('recorded from go-rendezvous', () => {
  it('300 keys among up to 100 nodes under three hash functions', () => {
    for (const { hash: name, nodes, owner } of recorded.cases) {
      const hash = hashes[name] ?? expect.fail(name);
      const scores = scoresOf(nodes, hash);
      const found = owner.map((_, i) => {
        scores.start(hashText(`key-${i}`, hash, new Word64()), 1);
        return scores.next();
      });
      expect(found, `${name}, ${nodes} nodes`).toEqual(owner);
    }
  });
});

describe('highest scores', () => {
  it('names each node once', () => {
    const scores = scoresOf(20, xxh64());
    scores.start(new Word64(1, 2), 4);
    const order = Array.from({ length: 20 }, () => scores.next());
    expect(new Set(order).size).toBe(20);
    expect(scores.next()).toBe(-1);
  });
});
