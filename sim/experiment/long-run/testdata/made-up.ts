import { variantOf } from '../../../testdata/trials.ts';
import type { ScenarioInput } from '../../schema/scenario-schema.ts';
import type { Moment } from '../moment.ts';
import type { Level } from '../observers/moments.ts';
import type { ClusterCondition, Period } from '../observers/period.ts';

/** Parts of long runs with round numbers, for tests whose values arithmetic gives. */

export const GB = 1e9;
export const MB = 1e6;

export type Parts<T> = T | SomeOf<T>;

type SomeOf<T> = T extends (...args: infer Args) => infer Result
  ? (...args: Args) => Parts<Result>
  : T extends ReadonlyMap<infer Key, infer Value>
    ? ReadonlyMap<Key, Parts<Value>>
    : T extends object
      ? { readonly [Key in keyof T]?: Parts<T[Key]> }
      : T;

/** Stands for a large object with only the parts that the code under test reads. The compiler checks those. */
export function partial<T>(parts: Parts<NoInfer<T>>): T {
  return parts as T;
}

export interface ScenarioChanges {
  readonly cluster?: object;
  readonly traffic?: object;
  readonly [field: string]: unknown;
}

/** Four disks of 100 GB, which hold 8 partitions in 3 replicas of 1 GB. Clients read 10 objects a second. */
export function smallVariant({ cluster, traffic, ...changes }: ScenarioChanges = {}) {
  const scenario = {
    name: 'small',
    question: 'Does it hold?',
    hypothesis: 'It does.',
    duration: '1h',
    warmup: 0,
    cluster: { data: { count: 4, disk: { capacity: 100 * GB } }, partitions: 8, stored: 24 * GB, ...cluster },
    traffic: {
      rate: 10,
      keys: { count: 50, popularity: { kind: 'uniform' } },
      sizes: { kind: 'fixed', bytes: 1_000 },
      mix: { get: 1 },
      ...traffic,
    },
    variants: { only: {} },
    ...changes,
  };
  return variantOf(scenario as ScenarioInput, 'only');
}

export function smallCluster(cluster: object = {}) {
  return smallVariant({ cluster }).scenario.cluster;
}

export const NO_COPYING = { contention: 0, peakShare: 0, queueS: 0 };

/** A calm moment with one load. */
export function momentWith({ perS = 100, ...changes }: Partial<Moment> & { readonly perS?: number } = {}): Moment {
  return {
    atMs: 0,
    trafficAtMs: changes.atMs ?? 0,
    sinceMs: 0,
    intensity: { perS, byLoad: [perS], hotKeyPerS: 0, bytesPerS: 0, mixPerS: [] },
    utilisation: 0.5,
    slowdown: 0,
    copying: NO_COPYING,
    isDisturbed: false,
    isDegraded: false,
    replicaBytes: GB,
    snapshot: () => ({ owners: [], down: [], transfers: [] }),
    ...changes,
  };
}

/** A level at which the run spends so many seconds, and whose partitions can serve this share of the requests. */
export function levelOf(moment: Moment, seconds: number, servable = 1): Level {
  const sent = seconds * moment.intensity.perS;
  return {
    moment,
    inRun: { sent: [sent], servable: [sent * servable] },
    afterwards: { sent: [0], servable: [0] },
    worst: { atMs: moment.atMs, servable },
  };
}

export function conditionWith(changes: Partial<ClusterCondition> = {}): ClusterCondition {
  return {
    running: [],
    perS: 100,
    utilisation: 0.3,
    slowdown: 0,
    copying: NO_COPYING,
    sinceMs: 0,
    fullest: { disk: '', fill: 0 },
    copiedBytesPerS: 0,
    underReplicated: 0,
    isRecovering: false,
    isUnderFault: false,
    failing: [0],
    replicaBytes: 1,
    snapshot: () => ({ owners: [], down: [], transfers: [] }),
    ...changes,
  };
}

export function periodOf(fromMs: number, toMs: number): Period {
  return { fromMs, toMs, servedMs: toMs, reachedMs: toMs };
}
