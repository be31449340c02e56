import { describe, expect, it } from 'vitest';
import type { Message } from '../../host.ts';
import { stage } from '../testdata/fault-stage.ts';
import type { FaultSpec } from './fault.ts';

describe('partitions that are not in two', () => {
  /** The nodes that each node reaches during the fault, by number. */
  const reached = (fault: FaultSpec, count: number) => {
    const ids = Array.from({ length: count }, (_, i) => `node-${i + 1}`);
    const { kernel, host, received, effects } = stage({ ...fault, target: ids, atMs: 50 }, [...ids, 'peer-1']);
    kernel.run(100);
    ids.forEach((id, number) => {
      for (const to of [...ids, 'peer-1'])
        if (to !== id) host(id).network.send(to, { kind: 'hello', number } as Message);
    });
    kernel.run(200);
    expect(received('peer-1'), 'who is not a target is reached by all').toHaveLength(count);
    const links = ids.map((id, i) => [i, ...received(id).map(({ number }) => number)].sort((a, b) => a - b));
    expect(effects()).toBe(count * count - links.flat().length);
    return links;
  };

  it('bridge: two halves, and one node that reaches both', () => {
    const links = reached({ kind: 'bridge', atMs: 0 }, 5);
    expect(links.map(({ length }) => length).sort()).toEqual([3, 3, 3, 3, 5]);
  });

  it('majority-ring: every node reaches a majority, and no two the same', () => {
    for (const count of [4, 5, 7, 9]) {
      const links = reached({ kind: 'majority-ring', atMs: 0 }, count);
      expect(Math.min(...links.map(({ length }) => length))).toBeGreaterThan(count / 2);
      expect(new Set(links.map((link) => link.join())).size).toBe(count);
    }
  });

  it('flap: down and up at a steady pace', () => {
    const { kernel, host, received } = stage({ kind: 'flap', target: 'data-1', downMs: 30, upMs: 20, atMs: 100 });
    for (let number = 0; number < 300; number++) {
      kernel.run(number);
      host('peer-1').network.send('data-1', { kind: 'hello', number } as Message);
    }
    kernel.run(400);
    const numbers = received().map(({ number }) => number);
    expect(numbers.filter((number) => number < 100)).toHaveLength(100);
    expect(numbers.filter((number) => number >= 100 && number < 150)).toEqual(
      Array.from({ length: 20 }, (_, i) => 130 + i),
    );
    expect(numbers).toHaveLength(100 + 4 * 20);
  });
});
