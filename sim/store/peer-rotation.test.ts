import { describe, expect, it } from 'vitest';
import { SeededStream } from '../simulator/kernel/random-stream.ts';
import { PeerRotation } from './peer-rotation.ts';

describe('a rotation of peers', () => {
  const choice = () => new PeerRotation(['a', 'b', 'c'], { maxFails: 1, failTimeoutMs: 100, countTimeouts: true }, 2);

  it('goes round', () => {
    const rotation = choice();
    expect(Array.from({ length: 4 }, () => rotation.next(0, undefined).id)).toEqual(['a', 'b', 'c', 'a']);
  });

  it('passes over the one that was just tried, unless it is the only one left', () => {
    const rotation = choice();
    const a = rotation.next(0, undefined);
    rotation.next(0, undefined);
    rotation.next(0, undefined);
    const b = rotation.next(0, a);
    expect(b.id).toBe('b');
    const alone = new PeerRotation(['a'], { maxFails: 1, failTimeoutMs: 100, countTimeouts: true }, 0);
    expect(alone.next(0, alone.next(0, undefined)).id).toBe('a');
  });

  it('leaves out one that has failed until its time is over', () => {
    const rotation = choice();
    rotation.health.failed(rotation.next(0, undefined), 'refused', 0);
    expect(Array.from({ length: 4 }, () => rotation.next(50, undefined).id)).toEqual(['b', 'c', 'b', 'c']);
    expect(rotation.next(101, undefined).id).toBe('a');
  });

  it.each([
    ['refuses', 'refused', 25, 'abab'],
    ['has fallen silent', 'timeout', 15, 'abab'],
    ['is only overloaded', 'timeout', 25, 'abca'],
  ] as const)('after the others have failed and the last one %s', (_, failure, answeredMs, picks) => {
    const rotation = choice();
    for (const nowMs of [0, 10]) rotation.failed(rotation.next(nowMs), 'refused', nowMs);
    const last = rotation.next(20);
    rotation.answered(last, answeredMs);
    rotation.failed(last, failure, 30, 20);
    expect(Array.from({ length: 4 }, () => rotation.next(40).id).join('')).toBe(picks);
  });
});

describe('a lasting connection', () => {
  const connected = (seed: number) => {
    const connections = { lifeMs: 50, random: new SeededStream('connections', String(seed)) };
    return new PeerRotation(['a', 'b', 'c'], { maxFails: 1, failTimeoutMs: 100, countTimeouts: true }, 0, connections);
  };

  it('outlives a hedge, but not its time', () => {
    const rotation = connected(1);
    const peer = rotation.next(0);
    expect(rotation.next(1, peer)).not.toBe(peer);
    expect([2, 3, 49].map((nowMs) => rotation.next(nowMs))).toEqual([peer, peer, peer]);
    expect(new Set(Array.from({ length: 30 }, (_, i) => rotation.next(50 * i))).size).toBe(3);
  });

  it('goes to any other peer after a failure', () => {
    const changes = Array.from({ length: 60 }, (_, seed) => {
      const rotation = connected(seed);
      const peer = rotation.next(0);
      rotation.failed(peer, 'refused', 0);
      return peer.id + rotation.next(1).id;
    });
    expect([...new Set(changes)].sort()).toEqual(['ab', 'ac', 'ba', 'bc', 'ca', 'cb']);
  });
});
