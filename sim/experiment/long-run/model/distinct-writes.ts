import { sumOf } from '../../../collections.ts';
import { expm1, pow } from '../../../math.ts';
import type { RequestWithBlocks } from './client-load.ts';

/** Estimates from a sample how many different blocks a load writes. An overwritten version needs no copy. */
export class DistinctWrites {
  /** The mean size of the different blocks. */
  readonly blockBytes: number;
  /** For each number of times, how many blocks the sample writes that often. */
  readonly #blocksByTimes = new Map<number, number>();
  readonly #sampledRequests: number;

  /** @param sampledRequests - The requests of the load for which the sample stands. */
  constructor(sample: readonly RequestWithBlocks[], sampledRequests: number) {
    const written = new Map<string, { readonly times: number; readonly bytes: number }>();
    for (const { op, blocks } of sample)
      for (const { name, bytes } of op === 'put' ? blocks : [])
        written.set(name, { times: 1 + (written.get(name)?.times ?? 0), bytes });
    for (const { times } of written.values()) this.#blocksByTimes.set(times, 1 + (this.#blocksByTimes.get(times) ?? 0));
    this.blockBytes = sumOf([...written.values()], ({ bytes }) => bytes) / written.size || 0;
    this.#sampledRequests = sampledRequests;
  }

  /**
   * Within the sample's size, each sampled write happens with the same chance. Beyond it, new blocks first turn up as
   * often as those that were written once (the Good-Turing estimate), and those written twice tell how fast that fades.
   */
  blocksIn(requests: number): number {
    const samples = requests / this.#sampledRequests;
    const missChance = Math.max(0, 1 - samples);
    const seen = sumOf([...this.#blocksByTimes], ([times, blocks]) => blocks * (1 - pow(missChance, times)));
    const once = this.#blocksByTimes.get(1) ?? 0;
    if (samples <= 1 || once === 0) return seen;
    const fading = (2 * (this.#blocksByTimes.get(2) ?? 0)) / once;
    return seen + once * (fading === 0 ? samples - 1 : -expm1(-fading * (samples - 1)) / fading);
  }
}
