import { mapValues, propertiesOf } from '../../../base/collections.ts';
import { recordedRate } from '../../../traffic/profile/profile-plan.ts';
import { scaledFields } from '../../../traffic/scaled-fields.ts';
import { type LoadSpec, trafficSchema } from '../../../traffic/schema.ts';
import { findProfile, type PlaygroundConfig } from './config.ts';

/** Scales a scenario's traffic, so that each of its loads sends `factor` times as many requests at every moment. */
export function scaledTraffic(written: unknown, factor: number, config: Pick<PlaygroundConfig, 'profiles'>): object {
  const scaledRateFields = (load: LoadSpec): object => {
    if ('trace' in load) throw new Error('a playground holds no log');
    if (!('profile' in load)) return scaledFields(load, factor);
    return scaledFields({ ...load, rate: load.rate ?? recordedRate(findProfile(config, load.profile), load) }, factor);
  };
  const traffic = trafficSchema.parse(written);
  if (!('loads' in traffic)) return { ...propertiesOf(written), ...scaledRateFields(traffic) };
  const writtenLoads = propertiesOf(propertiesOf(written)['loads']);
  return {
    loads: mapValues(traffic.loads, (load, name) => ({
      ...propertiesOf(writtenLoads[name]),
      ...scaledRateFields(load),
    })),
  };
}
