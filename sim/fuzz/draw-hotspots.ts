import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { RandomChoices } from '../simulator/kernel/random-choices.ts';
import { withCluster, withSettings, withTraffic } from './focus-shapes.ts';

const HOTSPOT_TRIAL_SHARE = 0.15;

/**
 * Gives some trials settings that affect hotspots: ordered, sequential or salted keys, fixed primaries, long-lived
 * connections, or a tenant with its own clients.
 */
export function withHotspotSettings(input: ScenarioInput, seed: number): ScenarioInput {
  const random = new RandomChoices(seed, 'keys');
  if (!random.flipCoin(HOTSPOT_TRIAL_SHARE)) return input;
  const changes: readonly ((each: ScenarioInput) => ScenarioInput)[] = [
    withOrderedKeys,
    withSequentialKeys,
    (each) => withTraffic(each, { salt: random.integer(2, 4) }),
    (each) => withSettings(each, 'metadata', { primaries: 'stay' }),
    (each) => withSettings(each, 'client', { connectionMs: random.logUniform(100, 60_000) }),
    ...(random.flipCoin() ? [withTenant] : []),
  ];
  return random.subset(changes).reduce((each, change) => change(each), input);
}

function withOrderedKeys(input: ScenarioInput): ScenarioInput {
  const { traffic } = input;
  return 'mix' in traffic && traffic.mix?.putMultipart ? input : withCluster(input, { keyLayout: 'ordered' });
}

function withSequentialKeys(input: ScenarioInput): ScenarioInput {
  const { traffic } = input;
  return 'keys' in traffic ? withTraffic(input, { keys: { ...traffic.keys, names: 'sequential' } }) : input;
}

function withTenant(input: ScenarioInput): ScenarioInput {
  const { traffic, cluster } = input;
  if ('loads' in traffic) return input;
  const tenant = {
    rate: 2,
    keys: { count: 3 },
    sizes: { kind: 'fixed', bytes: 500 },
    mix: { get: 1, put: 1 },
  } as const;
  const clients = { count: Math.max(2, cluster.clients?.count ?? 0), byLoad: true };
  return { ...withCluster(input, { clients }), traffic: { loads: { main: traffic, tenant } } };
}
