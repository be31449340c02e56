import type { ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import { runTrial } from '../experiment/trial.ts';
import type { RunRecord } from '../record/schema.ts';
import { smallScenario, trialOf, variantOf } from './trials.ts';

const OBJECT_BYTES = 64_000;

export interface CachedRun extends Partial<Omit<ScenarioInput, 'cluster' | 'traffic'>> {
  /** Objects that each cache has room for. */
  readonly room: number;
  readonly keys?: number;
  /** Of Zipf's law; 0 is even. */
  readonly exponent?: number;
  readonly traffic?: object;
  readonly cluster?: Partial<ScenarioInput['cluster']>;
  readonly data?: Partial<ScenarioInput['cluster']['data']>;
}

/** Gets on three nodes that each hold every object. Scrubbing is off, since the formulas know only the gets. */
export function playCached({ room, keys = 600, exponent = 0, traffic, cluster, data, ...rest }: CachedRun) {
  const scenario = smallScenario({
    duration: '4s',
    fill: 'bulk',
    cluster: {
      // A record's header takes less than 100 bytes.
      data: { count: 3, cacheBytes: room * (OBJECT_BYTES + 100), disk: { seek: 1 }, ...data },
      partitions: 64,
      balancer: 'random',
      settings: { dataNode: { scrub: 'off' }, gateway: { passiveHealth: { failTimeoutMs: 100 } } },
      ...cluster,
    },
    traffic: {
      rate: 1_000,
      keys: { count: keys, popularity: { kind: 'zipf', exponent } },
      sizes: { kind: 'fixed', bytes: OBJECT_BYTES },
      mix: { get: 1 },
      ...traffic,
    },
    ...rest,
  });
  return runTrial(trialOf(variantOf(scenario, 'only'), 1));
}

/** The hit ratio of some nodes, by default all, in a span of time. */
export function hitRatioIn({ nodes, buckets }: RunRecord, fromMs: number, toMs: number, only?: string): number {
  let hits = 0;
  let reads = 0;
  for (const { series } of nodes.filter(({ id }) => id === (only ?? id))) {
    for (const [i, ratio] of series.cacheHitRatio?.entries() ?? []) {
      if (ratio === null || i * buckets.widthMs < fromMs || i * buckets.widthMs >= toMs) continue;
      hits += ratio * (series.requests[i] ?? 0);
      reads += series.requests[i] ?? 0;
    }
  }
  return hits / reads;
}
