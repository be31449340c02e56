import type { RunRecord } from '../../sim/record/schema.ts';

type Followed = NonNullable<RunRecord['requests']>;

/**
 * Reads that were followed: one in a while waits for a slow disk, the others don't. `draw` gives another value from 0
 * to 1 at each call.
 */
export function syntheticRequests(durationMs: number, slow: string, draw: () => number): Followed {
  const entries = Array.from({ length: 12 }, (_, i): Followed['entries'][number] => {
    const isSlow = i % 3 === 1;
    const diskMs = isSlow ? 180 + Math.round(90 * draw()) : 6 + Math.round(5 * draw());
    const node = isSlow ? slow : 'data-1';
    const step = (parent: number, on: string, what: string, edgeMs: number) => ({
      parent,
      node: on,
      what,
      fromMs: edgeMs,
      toMs: diskMs + 6 - edgeMs,
      outcome: '',
    });
    return {
      op: 'get',
      key: `img/${i}.webp`,
      status: 'ok',
      chosen: isSlow ? 'slowest' : 'any',
      atMs: Math.round(((i + 0.5) / 12) * durationMs),
      latencyMs: diskMs + 6,
      spans: [
        { ...step(-1, 'client-1', 'gateway.get to gateway-1', 0), message: 'gateway.get', to: 'gateway-1' },
        { ...step(0, 'gateway-1', 'serves gateway.get', 1), message: 'gateway.get' },
        { ...step(1, 'gateway-1', `block.read to ${node}`, 1), message: 'block.read', to: node },
        { ...step(2, node, 'serves block.read', 2), message: 'block.read' },
        step(3, node, 'disk read', 3),
      ],
    };
  });
  return { every: 50, followed: 900, entries };
}
