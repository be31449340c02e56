import { mapValues } from '../../../collections.ts';
import { recordedRate } from '../../../traffic/profile/profile-plan.ts';
import { type LoadSpec, trafficSchema } from '../../../traffic/schema.ts';
import { findProfile, type PlaygroundConfig } from './config.ts';

/** Scales a scenario's traffic, so that each of its loads sends `factor` times as many requests at every moment. */
export function scaledTraffic(written: unknown, factor: number, config: Pick<PlaygroundConfig, 'profiles'>): object {
  const times = (rate: number) => Number((rate * factor).toPrecision(6));
  const scaledRateFields = (load: LoadSpec): object => {
    if ('trace' in load) throw new Error('a playground holds no log');
    if ('profile' in load) return { rate: times(load.rate ?? recordedRate(findProfile(config, load.profile), load)) };
    const { rate, arrivals, phases } = load;
    if (arrivals.kind === 'closed-loop')
      return { arrivals: { ...arrivals, users: Math.max(1, Math.round(times(arrivals.users))) } };
    const scaled = phases.map((phase) =>
      'rate' in phase && phase.rate ? { ...phase, rate: times(phase.rate) } : phase,
    );
    return { rate: times(rate), ...(phases.some((phase) => 'rate' in phase) && { phases: scaled }) };
  };
  const traffic = trafficSchema.parse(written);
  if (!('loads' in traffic)) return { ...Object(written), ...scaledRateFields(traffic) };
  return {
    loads: mapValues(traffic.loads, (load, name) => ({ ...Object(written).loads[name], ...scaledRateFields(load) })),
  };
}
