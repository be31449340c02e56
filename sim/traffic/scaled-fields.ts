import type { LoadSpec } from './schema.ts';

/** The fields with which a load sends `factor` times as many requests. A recording without a rate plays faster. */
export function scaledFields(load: LoadSpec, factor: number): object {
  const times = (rate: number) => Number((rate * factor).toPrecision(6));
  if ('timeScale' in load) {
    if (load.rate !== undefined) return { rate: times(load.rate) };
    return { timeScale: times(load.timeScale), ...('loops' in load && { loops: Math.ceil(times(load.loops)) }) };
  }
  const { rate, arrivals, phases } = load;
  if (arrivals.kind === 'closed-loop')
    return { arrivals: { ...arrivals, users: Math.max(1, Math.round(times(arrivals.users))) } };
  const scaled = phases.map((phase) => ('rate' in phase && phase.rate ? { ...phase, rate: times(phase.rate) } : phase));
  return { rate: times(rate), ...(phases.some((phase) => 'rate' in phase) && { phases: scaled }) };
}
