import { describe, expect, it } from 'vitest';
import { fitCorrections } from './fit.ts';
import type { Corrections } from './machine-model.ts';

/** A queue in closed form, in which every correction affects several latencies. */
async function queue({ messages, writes, waits, cores, jitter }: Corrections) {
  const at = (load: number) => {
    const waitMs = (load * cores) / (1 - load * cores);
    const get = 0.3 + 2 * messages + waitMs;
    return { get, put: get + 2 * writes, tail: get + 3 * waits + waitMs * Math.exp(2 * jitter) };
  };
  return { light: at(0.1), heavy: at(0.6) };
}

describe('the fit', () => {
  const truth = { messages: 0.8, writes: 1.6, waits: 1.5, cores: 1.15, jitter: 1 };

  it('finds the corrections behind the latencies', async () => {
    const close = Object.entries(truth).map(([name, value]) => [name, expect.closeTo(value, 0.7)]);
    expect(await fitCorrections(await queue(truth), queue, false)).toEqual(Object.fromEntries(close));
  });

  it('raises no time on a disturbed machine', async () => {
    expect(Math.max(...Object.values(await fitCorrections(await queue(truth), queue, true)))).toBe(1);
  });

  it('stays within its bounds', async () => {
    expect((await fitCorrections(await queue({ ...truth, writes: 50 }), queue, false)).writes).toBe(3);
  });
});
