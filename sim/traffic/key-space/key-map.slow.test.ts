import { sum } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { mixPair } from '../hash.ts';
import { ZipfPopularity } from '../models/zipf.ts';
import { previewStream } from '../preview-stream.ts';
import type { Operation } from '../request.ts';
import { keyMapOf } from './key-map.ts';
import { KeySample } from './key-sample.ts';

type Log = (i: number) => readonly [Operation, string];

const hex = (i: number) => mixPair(i, 1).toString(16);
const padded = (i: number) => String(i).padStart(8, '0');
const noise: Log = (i) => [i % 3 === 0 ? 'put' : 'get', `${['a', 'hos', 'hou', 'z'][mixPair(i, 2) % 4]}/${hex(i)}`];
const halfOf =
  (log: Log): Log =>
  (i) =>
    i % 2 === 0 ? log(i / 2) : noise(i);

function sampled(log: Log, count: number) {
  const sample = new KeySample();
  for (let i = 0; i < count; i++) {
    const [op, key] = log(i);
    sample.add(key, op, i);
  }
  return sample.sorted();
}

const mapOf = (log: Log, count = 4_800) => keyMapOf(sampled(log, count), { startMs: 0, durationMs: count, gridMs: 1 });

describe('the key map', () => {
  it.each<[string, string, Log]>([
    ['key', 'hot/1', () => ['get', 'hot/1']],
    ['prefix', 'hot/', (i) => ['get', `hot/${hex(i % 50)}`]],
    ['tail', 'rising/', (i) => ['put', `rising/${padded(i)}`]],
    ['tail', 'falling/', (i) => ['put', `falling/${padded(1e6 - i)}`]],
    ['tail', 'unpadded-', (i) => ['put', `unpadded-${i}`]],
    ['tail', 'minute/', (i) => ['put', `minute/${padded(i >> 6)}/${hex(i)}`]],
  ])('finds the %s %s in half of a log', (kind, prefix, log) => {
    expect(mapOf(halfOf(log)).patterns).toMatchObject([{ kind, prefix, share: expect.closeTo(0.5, 1) }]);
  });

  it('finds a range that no prefix names, and a prefix of a few hot keys', () => {
    const range = mapOf((i) => ['get', padded(i % 2 === 0 ? 980 + ((i / 2) % 40) : i)]);
    expect(range.patterns).toMatchObject([{ kind: 'range', firstKey: padded(980), lastKey: padded(1_019) }]);
    expect(mapOf(halfOf((i) => ['get', `hot/${i % 6}`])).patterns[0]).toMatchObject({ prefix: 'hot/', share: 0.5 });
  });

  const zipf = new ZipfPopularity(5_000, 0.6);
  const stream = previewStream('keys');
  it.each<[string, Log]>([
    ['random names', noise],
    ['a few equal keys', (i) => ['get', `k${i % 8}`]],
    ['salted tails', (i) => ['put', `${mixPair(i, 3) % 32}/${padded(i)}`]],
    ['random updates of numbered keys', (i) => ['put', padded(mixPair(i, 3) % 500)]],
    ['scattered popularity', () => ['put', hex(zipf.rank(stream))]],
    ['lists', halfOf(() => ['list', 'a/'])],
  ])('finds nothing in %s', (_name, log) => expect(mapOf(log).patterns).toEqual([]));

  it('draws a tail as a diagonal, with every request', () => {
    const { rows } = mapOf((i) => ['put', padded(i)]);
    expect(rows.map(({ requests }) => requests.findIndex(Boolean))).toEqual(rows.map((_, i) => Math.floor(1.5 * i)));
    expect(sum(rows.flatMap(({ requests }) => requests))).toBe(4_800);
  });

  it('keeps a bounded sample of a long log, which no period misleads', () => {
    const sample = sampled((i) => (i % 4 === 0 ? ['get', `hot/${hex(i % 200)}`] : noise(i)), 200_000);
    expect(sample.requests.length + sample.keys.length).toBeLessThan(82_000);
    const { patterns } = keyMapOf(sample, { startMs: 0, durationMs: 200_000, gridMs: 1 });
    expect(patterns).toMatchObject([{ prefix: 'hot/', share: expect.closeTo(0.25, 2) }]);
  });
});
