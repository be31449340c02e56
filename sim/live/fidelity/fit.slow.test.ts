import seedrandom from 'seedrandom';
import { mean } from 'simple-statistics';
import { describe, expect, it } from 'vitest';
import { fitCorrections } from './fit.ts';
import type { Corrections } from './machine-model.ts';

/** A queue in closed form, in which every correction affects several figures. */
async function queue({ messages, writes, waits, background, wakeUp, diskWork }: Corrections) {
  const at = (rate: number, puts = 0.1) => {
    const workMs = messages * (1 + background) + (0.2 + 2 * puts) * diskWork;
    const busy = (rate * workMs * (1 + wakeUp)) / (1 + rate * workMs * wakeUp);
    const waitMs = busy / (1 - busy);
    const get = 0.3 + 2 * messages + waitMs;
    const tail = get + 3 * waits + 4 * waitMs;
    return { get, put: get + 2 * writes, tail, requests: 1_000 / workMs };
  };
  return { light: at(0.05), heavy: at(0.4), reading: at(0, 0), writing: at(0, 0.5) };
}

describe('the fit', () => {
  const truth = { messages: 0.35, writes: 1.1, waits: 0.8, background: 0.85, wakeUp: 0.5, diskWork: 1.3 };

  it('finds corrections that give the measured figures', async () => {
    const live = await queue(truth);
    const fitted = await queue(await fitCorrections(live, queue, false));
    for (const run of ['light', 'heavy', 'reading', 'writing'] as const)
      for (const of of ['get', 'put', 'tail', 'requests'] as const)
        expect(fitted[run][of] / live[run][of], `${run} ${of}`).toBeCloseTo(1, 1);
  });

  it('leaves a correction that changes nothing at its usual value, and fits the others', async () => {
    const deaf = (corrections: Corrections) => queue({ ...corrections, waits: truth.waits });
    const { waits, writes } = await fitCorrections(await queue(truth), deaf, false);
    expect(waits).toBeCloseTo(0.6, 1);
    // The usual value pulls it down a little.
    expect(writes / truth.writes).toBeCloseTo(0.95, 1);
  });

  it('settles although the slopes of its start are far too flat', async () => {
    const steep = ({ writes }: Corrections) => queue({ ...truth, writes: 1 + Math.exp(6 * Math.log(1.4 * writes)) });
    const { writes } = await fitCorrections(await steep({ ...truth, writes: 0.85 }), steep, false);
    expect(writes).toBeCloseTo(0.85, 1);
  });

  it('finds the capacity although the latencies of each simulation are noisy', async () => {
    const live = await queue(truth);
    const errors = [];
    for (let seed = 0; seed < 40; seed++) {
      const random = seedrandom(String(seed));
      const noisy = async (corrections: Corrections) => {
        const { light, ...others } = await queue(corrections);
        const off = (ms: number) => ms * (0.9 + 0.2 * random());
        return { ...others, light: { ...light, put: off(light.put), tail: off(light.tail) } };
      };
      const fitted = await queue(await fitCorrections(live, noisy, false));
      errors.push(Math.abs(fitted.reading.requests / live.reading.requests - 1));
    }
    expect(mean(errors)).toBeLessThan(0.02);
  });

  it('does not take the load of other programs for the cost of the store', async () => {
    const fitted = await fitCorrections(await queue({ ...truth, writes: 2, waits: 2 }), queue, true);
    expect(fitted).toMatchObject({ writes: 1, waits: 1, background: 0.7, wakeUp: 0.4, diskWork: 1 });
  });

  it('stays within its bounds', async () => {
    expect((await fitCorrections(await queue({ ...truth, writes: 50 }), queue, false)).writes).toBe(3);
  });
});
