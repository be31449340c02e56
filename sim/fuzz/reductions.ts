import type { ParsedScenarioFault, ScenarioInput } from '../experiment/schema/scenario-schema.ts';
import type { FuzzTrial } from './fuzz-trial.ts';
import type { TrialFailure, TrialVerdict } from './judge.ts';
import { chunkRemovals, type Reducer, type ShrinkLimits, type Shrunk, shrink, smallerNumbers } from './shrink.ts';
import { withinTolerance } from './tolerance.ts';

type PlainObject = Readonly<Record<string, unknown>>;

/** The shortest trial whose report is still readable. */
const MIN_DURATION_MS = 500;

type Change = readonly [change: string, input: ScenarioInput];

/**
 * The ways to shrink a trial. Reducers that make it faster come first, since every later run gains from them. Reducers
 * that only make it simpler follow.
 */
export const REDUCERS: readonly Reducer<FuzzTrial>[] = [
  scenarioReducer('duration', function* (input) {
    const { duration } = input;
    if (typeof duration !== 'number') return;
    for (const shorter of smallerNumbers(duration, MIN_DURATION_MS)) yield [`${shorter}`, withDuration(input, shorter)];
  }),
  scenarioReducer('loads', function* (input) {
    if (!('loads' in input.traffic)) return;
    for (const [name, traffic] of Object.entries(input.traffic.loads)) yield [name, { ...input, traffic }];
  }),
  numberReducer('requests', ['traffic.rate', 'traffic.keys.count', 'traffic.clients', 'cluster.partitions']),
  numberReducer('nodes', [
    'cluster.data.standby',
    'cluster.data.count',
    'cluster.gateways.count',
    'cluster.clients.count',
  ]),
  scenarioReducer('metadata', function* (input) {
    for (const count of [1, 3] as const) {
      if (count < (input.cluster.metadata?.count ?? 1))
        yield [`${count}`, { ...input, cluster: { ...input.cluster, metadata: { count } } }];
    }
  }),
  scenarioReducer('faults', function* (input) {
    for (const [faults, without] of chunkRemovals(input.faults ?? []))
      yield [JSON.stringify(without), { ...input, faults }];
  }),
  scenarioReducer('targets', function* (input) {
    for (const [position, fault] of (input.faults ?? []).entries()) {
      for (const field of ['target', 'other']) {
        const targets = fault[field];
        if (!Array.isArray(targets)) continue;
        for (const [fewer, without] of chunkRemovals(targets)) {
          if (fewer.length > 0)
            yield [
              `${fault.kind} at ${fault['at']} ${field} ${without}`,
              withFault(input, position, { ...fault, [field]: fewer }),
            ];
        }
      }
    }
  }),
  scenarioReducer('operations', function* (input) {
    const mix = valueAt(input, ['traffic', 'mix']);
    if (!isPlainObject(mix)) return;
    for (const [kept, without] of chunkRemovals(Object.keys(mix))) {
      if (kept.length > 0)
        yield [
          without.join(),
          withValueAt(input, ['traffic', 'mix'], Object.fromEntries(kept.map((op) => [op, mix[op]]))),
        ];
    }
  }),
  scenarioReducer('settings', function* (input) {
    for (const path of optionalPaths(input))
      if (valueAt(input, path) !== undefined) yield [path.join('.'), withValueAt(input, path, undefined)];
  }),
  scenarioReducer('times', function* (input) {
    for (const [position, fault] of (input.faults ?? []).entries()) {
      const { duration } = fault;
      if (typeof duration !== 'number') continue;
      for (const shorter of smallerNumbers(duration, 1))
        yield [
          `${fault.kind} at ${fault['at']} ${shorter}`,
          withFault(input, position, { ...fault, duration: shorter }),
        ];
    }
  }),
];

/** Paths of the settings that can be reset to their defaults, whole groups before their members. */
function* optionalPaths(input: ScenarioInput): Generator<string[]> {
  for (const path of [
    ['traffic', 'arrivals'],
    ['traffic', 'salt'],
    ['cluster', 'data', 'disk'],
    ['cluster', 'data', 'cacheBytes'],
    ['cluster', 'data', 'cachePolicy'],
    ['cluster', 'data', 'cacheMaxObjectBytes'],
    ['cluster', 'data', 'cacheCoalescesMisses'],
    ['cluster', 'data', 'cacheSurvivesRestart'],
    ['cluster', 'data', 'overrides'],
  ])
    yield path;
  for (const key of ['network', 'racksPerZone', 'balancer', 'placement', 'rebalancer', 'keyLayout'])
    yield ['cluster', key];
  for (const component of Object.keys(input.cluster.settings ?? {})) {
    const place = ['cluster', 'settings', component];
    yield place;
    const settings = valueAt(input, place);
    if (isPlainObject(settings)) for (const key of Object.keys(settings)) yield [...place, key];
  }
}

/**
 * A reducer that lowers integer settings, down to 1, or to 0 for standby nodes. The number of partitions stays a power
 * of two.
 */
function numberReducer(name: string, places: readonly string[]): Reducer<FuzzTrial> {
  return scenarioReducer(name, function* (input) {
    for (const place of places) {
      const path = place.split('.');
      const found = valueAt(input, path);
      if (typeof found !== 'number') continue;
      if (place.endsWith('partitions')) {
        for (let fewer = 1; fewer < found; fewer *= 2) yield [`${place} ${fewer}`, withValueAt(input, path, fewer)];
      } else
        for (const smaller of smallerNumbers(found, place.endsWith('standby') ? 0 : 1))
          yield [`${place} ${smaller}`, withValueAt(input, path, smaller)];
    }
  });
}

/** A reducer of the scenario that only yields trials within the tolerance of their mode. */
function scenarioReducer(name: string, changes: (input: ScenarioInput) => Iterable<Change>): Reducer<FuzzTrial> {
  return {
    name,
    *steps(trial) {
      for (const [change, input] of changes(trial.input)) {
        if (trial.mode === 'safety' || withinTolerance(input)) yield { change, value: { ...trial, input } };
      }
    },
  };
}

/** Shortens the trial and drops the faults after its new end. */
function withDuration(input: ScenarioInput, duration: number): ScenarioInput {
  const faults = (input.faults ?? []).filter(({ at: startMs }) => typeof startMs === 'number' && startMs < duration);
  return { ...input, duration, faults };
}

function withFault(input: ScenarioInput, position: number, fault: ParsedScenarioFault): ScenarioInput {
  return { ...input, faults: (input.faults ?? []).with(position, fault) };
}

function valueAt(value: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>((inner, key) => (isPlainObject(inner) ? inner[key] : undefined), value);
}

/** Returns a copy with the value at a path replaced. A value of undefined removes the field. */
function withValueAt<T>(value: T, path: readonly string[], wanted: unknown): T;
function withValueAt(value: unknown, [key, ...rest]: readonly string[], wanted: unknown): unknown {
  if (key === undefined || !isPlainObject(value)) return value;
  if (rest.length > 0) return key in value ? { ...value, [key]: withValueAt(value[key], rest, wanted) } : value;
  const { [key]: _removed, ...others } = value;
  return wanted === undefined ? others : { ...value, [key]: wanted };
}

function isPlainObject(value: unknown): value is PlainObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Whether a trial has a failure of the same check and kind. */
export function hasSameFailure(failures: readonly TrialFailure[], { check, kind }: TrialFailure): boolean {
  return failures.some((other) => other.check === check && other.kind === kind);
}

/**
 * Shrinks a trial as far as the limits allow, while it still fails the same check as `failure`.
 *
 * @param judge - Runs a trial; a trial that can't be run gives no verdict.
 */
export function shrinkTrial(
  trial: FuzzTrial,
  failure: TrialFailure,
  judge: (trial: FuzzTrial) => Promise<Pick<TrialVerdict, 'failures'> | undefined>,
  limits: ShrinkLimits,
): Promise<Shrunk<FuzzTrial>> {
  return shrink(
    trial,
    REDUCERS,
    ({ input }) => JSON.stringify(input),
    async (candidate) => hasSameFailure((await judge(candidate))?.failures ?? [], failure),
    limits,
  );
}
