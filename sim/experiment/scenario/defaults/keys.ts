import { meanBytesOfNewKeys } from '../../../traffic/course/generated-course.ts';
import { DEFAULT_KEY_COUNT, loadsByPath } from '../../../traffic/schema.ts';
import { storedBytesOf } from '../../cluster/stored-bytes.ts';
import { storesAllKeys } from '../../demand/stored-keys.ts';
import { redundancySchemeOf } from '../../schema/cluster-code.ts';
import type { TrialScenario } from '../../schema/scenario-schema.ts';
import type { SharedDefaults } from './settings.ts';

/** The largest round number that `keys.count` accepts. */
const MAX_KEYS = 1e9;

/**
 * The keys of a long run are used evenly, and are about as many as its objects. A few skewed keys would put a tenth of
 * all requests on three disks, however large the cluster is.
 */
export function chooseKeys(scenarios: readonly TrialScenario[]): SharedDefaults {
  const loads = scenarios.flatMap(generatedLoadsOf);
  const mayGrow = !scenarios.some(storesAllKeys);
  const defaults = [...Map.groupBy(loads, ({ path }) => path)].flatMap(([path, same]) => {
    if (same.some(({ needsSkew }) => needsSkew)) return [];
    const objects = Number(Math.max(...same.map((load) => load.objects)).toPrecision(1));
    const count = mayGrow ? Math.min(MAX_KEYS, Math.max(DEFAULT_KEY_COUNT, objects)) : DEFAULT_KEY_COUNT;
    return [[`${path}.keys.popularity`, { kind: 'uniform' }] as const, [`${path}.keys.count`, count] as const];
  });
  return Object.fromEntries<unknown>(defaults);
}

/** Each load has keys of its own, and gets an equal part of the stored bytes. */
function generatedLoadsOf({ cluster, traffic }: TrialScenario) {
  const loads = loadsByPath(traffic);
  const bytes = storedBytesOf(cluster) / redundancySchemeOf(cluster).overhead / loads.length;
  return loads.flatMap(([path, load]) =>
    'keys' in load
      ? {
          path,
          objects: bytes / Math.max(1, meanBytesOfNewKeys(load, 1)),
          needsSkew: (load.keys.drift ?? load.hottestKeyFactor) !== undefined,
        }
      : [],
  );
}
