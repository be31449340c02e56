import type { Corrections } from './machine-model.ts';

/** The medians of get and put, and the p99 of get, in ms. */
export type Latencies = Readonly<Record<'get' | 'put' | 'tail', number>>;
export type LatenciesByLoad = Readonly<Record<'light' | 'heavy', Latencies>>;

const STEPS = 12;
const WITHIN = 0.02;
/** Probes about double the time of a message. Starting there avoids simulating an overload. */
const START: Corrections = { messages: 0.5, writes: 1, waits: 1, cores: 1, jitter: 0.8 };
/** Latency under heavy load reacts steeply, so its corrections take shorter steps. */
const DAMPING = 0.3;
/** A p99 is noisier than a median. */
const TAIL_WEIGHT = 0.3;

/**
 * Adjusts each correction by the error of the latency that it affects most, and returns the best that it tried. Bounds keep the fit
 * from replacing the measurement.
 *
 * @param isDisturbed - Other programs ran meanwhile. No time is then raised, since their load is not the store's cost.
 */
export async function fitCorrections(
  live: LatenciesByLoad,
  simulate: (corrections: Corrections) => Promise<LatenciesByLoad>,
  isDisturbed: boolean,
): Promise<Corrections> {
  const bounded = (value: number, least: number, most: number) =>
    Math.min(isDisturbed ? 1 : most, Math.max(least, value));
  let corrections = START;
  let best = { corrections, error: Number.POSITIVE_INFINITY };
  for (let step = 0; step < STEPS && best.error > WITHIN; step++) {
    const simulated = await simulate(corrections);
    const [light, heavy] = [ratios(live.light, simulated.light), ratios(live.heavy, simulated.heavy)];
    const error = Math.hypot(
      ...[light.get, light.put, heavy.get].map(Math.log),
      ...[light.tail, heavy.tail].map((ratio) => TAIL_WEIGHT * Math.log(ratio)),
    );
    if (error < best.error) best = { corrections, error };
    const { messages, writes, waits, cores, jitter } = corrections;
    corrections = {
      messages: bounded(messages * light.get, 0.2, 3),
      writes: bounded(writes * (light.put / light.get) * light.put, 0.2, 3),
      waits: bounded((waits * light.tail) / light.get, 0.2, 3),
      cores: bounded(cores + DAMPING * Math.log(heavy.get / light.get), 0.7, 1.4),
      jitter: bounded(jitter + DAMPING * Math.log(heavy.tail / heavy.get), 0, 1.1),
    };
  }
  return best.corrections;
}

function ratios(live: Latencies, simulated: Latencies): Latencies {
  return { get: live.get / simulated.get, put: live.put / simulated.put, tail: live.tail / simulated.tail };
}
