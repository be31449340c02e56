import { noticeOfWarning } from '../../../reports/answer/warnings.ts';
import { hasReadCache } from '../../experiment/cluster/machines.ts';
import { demandOf } from '../../experiment/demand/demand.ts';
import { type LoadedScenario, type ResolvedVariant, resolveVariant } from '../../experiment/load.ts';
import { importedBytes } from '../../experiment/real-size.ts';
import type { Scenario } from '../../experiment/scenario.ts';
import { isAt, type Override, overrides } from '../../experiment/scenario-file/override.ts';
import { trafficOf } from '../../experiment/trial.ts';
import { UserError } from '../../experiment/user-error.ts';
import { type Notice, notice } from '../../notices/notice.ts';
import { Kernel } from '../../simulator/kernel/kernel.ts';
import type { SessionOptions } from '../compare/options.ts';
import { loadSession, type PlannedSession, planSession } from '../compare/plan.ts';
import type { CapacityResult } from './answer.ts';
import { levelsBetween } from './load-limit.ts';
import { statedObjectives } from './objectives.ts';
import { canLengthenRun, neededRunLengthMs, undetectedOverload } from './run-length.ts';
import { clusterSizesOf } from './sizes.ts';

export interface PlanOptions extends SessionOptions {
  readonly lose?: string;
  readonly withFaults?: true;
}

/** What a capacity search varies, and over which range. */
export interface CapacityPlan
  extends Pick<CapacityResult, 'sought' | 'fixedQuantity' | 'condition' | 'saturation' | 'notices' | 'method'> {
  readonly session: PlannedSession;
  /** Mean requests per second of the scenario, or of the log as it was recorded. */
  readonly currentRate: number;
  /** For each variant with read caches: how many times `saturation` its given nodes carry with them, at best. */
  readonly cacheGains: ReadonlyMap<string, number>;
  /** The easiest first. */
  readonly levels: readonly number[];
  scenarioAt(level: number): Promise<LoadedScenario>;
}

/** The range of the search, as multiples of the saturation level. Clients' caches may carry more than the disks. */
const RANGE = { leastRate: 0.02, mostRate: 8, mostNodes: 8 };
const MAX_NODES = 1_000;
/** Fewer requests give no p99 that is worth a search. */
const MIN_REQUESTS = 500;
/** After a loss, metadata elects a leader and finds the nodes down within this time. */
const FAILOVER_MS = 8_000;
/** A run that cannot be lengthened gets a note if it may overlook this overload. */
const MIN_OVERLOOKED_TO_NOTE = 0.01;
const NO_FAULTS = overrides('study', { faults: [] });

/** @throws UserError on the first mistake, before any trial runs */
export async function planCapacity(
  root: string,
  reference: string,
  { rate, slo, ...asked }: PlanOptions,
): Promise<CapacityPlan> {
  const hasFaults =
    asked.withFaults === true || asked.failures !== undefined || asked.set.some((set) => isAt(set, 'faults'));
  // Faults that will be left out need not fit a shorter duration.
  const asWritten = await loadSession(root, reference, asked).catch((error: unknown) => {
    if (hasFaults) throw error;
    return loadSession(root, reference, { ...asked, set: [...asked.set, ...NO_FAULTS] }).catch(() =>
      Promise.reject(error),
    );
  });
  const written = asWritten.scenario;
  const objectives = statedObjectives(written, slo ?? []);
  const isLengthFree =
    !asked.set.some((set) => isAt(set, 'duration')) &&
    Object.entries(written.variants).every(
      ([name, { set }]) =>
        !('duration' in set || 'warmup' in set) && canLengthenRun(resolveVariant(asWritten, name).scenario, objectives),
    );
  const { sets, condition, notices } = runOf(
    written,
    hasFaults,
    asked.lose,
    isLengthFree ? neededRunLengthMs(objectives) : 0,
  );
  // An import alone makes no long run here: its windows would leave out the failover, and most of the traffic.
  if (written.cluster.stored === undefined && importedBytes(written.cluster) > 0) {
    sets.push(...overrides('study', { 'cluster.stored': 'none' }));
    if (hasFaults) notices.push(notice('capacity-moves-only-objects', 'decisive', {}));
  }
  const options = { ...asked, set: [...asked.set, ...sets] };
  const session = await planSession(root, reference, options);
  const { scenario, warnings = [] } = session.loaded;
  const varied =
    rate === undefined
      ? /^traffic(\..*(rate|timeScale))?$/
      : /^traffic(\..*(rate|timeScale))?$|^cluster(\.data(\.count)?)?$/;
  for (const name of session.variants) {
    const path = Object.keys(scenario.variants[name]?.set ?? {}).find((each) => varied.test(each));
    if (path !== undefined)
      throw new UserError(
        `variant ${name} sets ${path}, which the search varies; accepted: other variants, by --variants`,
      );
  }
  const variant = resolveVariant(session.loaded, session.variants[0] ?? '');
  const traffic = await trafficOf(root, variant, 1);
  if (traffic.isClosed)
    throw new UserError(
      'traffic: found a closed loop, whose rate follows from its answers; accepted: traffic with a rate',
    );
  const loads = Object.entries('loads' in scenario.traffic ? scenario.traffic.loads : {});
  const rateless = loads.find(([, load]) => load.rate === undefined);
  if (rateless !== undefined)
    throw new UserError(`traffic.loads.${rateless[0]}: found no rate; accepted: a rate for each load`);
  const expectedRate = (1_000 * traffic.expectedRequests) / traffic.durationMs;
  const baseRate =
    'loads' in scenario.traffic
      ? loads.reduce((sum, [, load]) => sum + (load.rate ?? 0), 0)
      : (scenario.traffic.rate ?? expectedRate);
  // Phases multiply the rate that a scenario gives, so that one is not always the mean.
  const meanRate = Math.abs(expectedRate / baseRate - 1) < 0.01 ? baseRate : expectedRate;
  if (meanRate !== baseRate) notices.push(notice('capacity-mean-rate', 'decisive', { factor: meanRate / baseRate }));
  // Most warnings of the linter hold only at the scenario's own rate, which the search changes.
  for (const warning of session.warnings)
    if (warning.path === 'cluster.partitions' || warnings.some((each) => each.notice === warning.notice))
      notices.push(noticeOfWarning(warning));
  if (session.replay !== undefined) notices.push(notice('capacity-faster-log', 'decisive', {}));
  if (asked.cluster !== undefined && asked.machine === undefined)
    notices.push(notice('capacity-borrowed-speeds', 'decisive', {}));
  const fixedRates = ratesIn(scenario.traffic, 'traffic').filter(({ path }) => path !== 'traffic.rate');
  const measuredMs = scenario.duration - scenario.warmup;
  const overlooked = undetectedOverload(objectives, measuredMs) ?? 0;
  if (overlooked >= MIN_OVERLOOKED_TO_NOTE && measuredMs < neededRunLengthMs(objectives))
    notices.push(notice('capacity-short-run', 'decisive', { measuredMs, overlooked }));
  const loadAt = (perS: number, ...more: Override[]) => {
    const scaled = fixedRates.flatMap(({ path, rate }) => overrides('study', { [path]: (rate * perS) / meanRate }));
    return loadSession(root, reference, {
      ...options,
      set: [...options.set, ...scaled, ...more],
      ...(loads.length === 0 ? { rate: perS * (baseRate / meanRate) } : {}),
    });
  };
  // All requests count: the beginning of a day is its night.
  const { mean, peak } = demandOf(variant.scenario, traffic, Number.POSITIVE_INFINITY).uncached;
  if (mean === 0) throw new UserError('traffic: found no gets or puts; accepted: traffic that loads the data nodes');
  const { count } = scenario.cluster.data;
  const clusterOf = (name: string) => resolveVariant(session.loaded, name).scenario.cluster;
  const dataOf = (name: string) => clusterOf(name).data;
  const [first = ''] = session.variants;
  if (new Set(session.variants.map((name) => clusterOf(name).code)).size > 1)
    notices.push(notice('capacity-unlike-variants', 'detail', { part: 'codes', first }));
  if (new Set(session.variants.map((name) => JSON.stringify(dataOf(name)))).size > 1)
    notices.push(notice('capacity-unlike-variants', 'detail', { part: 'data nodes', first }));
  const cacheGains = new Map(
    session.variants.flatMap((name) => {
      if (!hasReadCache(clusterOf(name))) return [];
      const demand = demandOf(resolveVariant(session.loaded, name).scenario, traffic);
      return [[name, demand.uncached.mean / demand.mean || 1] as const];
    }),
  );
  const method = session.loaded.clusterReading === undefined ? [] : [session.loaded.clusterReading];
  const currentRate = session.replay?.recordedPerS ?? meanRate;
  const common = { session, condition, notices, method, cacheGains, currentRate };
  if (rate === undefined) {
    const saturation = { mean: meanRate / mean, peak: meanRate / peak };
    const least = Math.max(
      RANGE.leastRate * saturation.mean,
      Math.min(saturation.mean / 4, (1_000 * MIN_REQUESTS) / (scenario.duration - scenario.warmup)),
    );
    const levels = levelsBetween(least, RANGE.mostRate * saturation.mean * Math.max(1, ...cacheGains.values()));
    return {
      ...common,
      sought: 'rate',
      fixedQuantity: (name) => dataOf(name).count,
      saturation,
      levels,
      scenarioAt: memoized((level) => loadAt(level)),
    };
  }
  const saturation = { mean: (count * mean * rate) / meanRate, peak: (count * peak * rate) / meanRate };
  if (saturation.mean > MAX_NODES)
    throw new UserError(
      `--rate: found ${rate}, which takes more than ${Math.floor(saturation.mean)} data nodes; ` +
        `accepted: a rate for up to ${MAX_NODES}`,
    );
  const sizes = clusterSizesOf(scenario, Math.min(MAX_NODES, RANGE.mostNodes * Math.max(count, saturation.mean)));
  if (importedBytes(scenario.cluster) > 0) notices.push(notice('capacity-fit-unchecked', 'decisive', {}));
  // Each size must be valid for every variant.
  const widest = Math.max(...Object.keys(scenario.variants).map((name) => clusterOf(name).replication));
  const levels = sizes.counts.filter((nodes) => nodes >= widest).reverse();
  return {
    ...common,
    sought: 'nodes',
    fixedQuantity: () => rate,
    saturation,
    levels,
    method: [...method, sizes.note],
    scenarioAt: memoized((level) => loadAt(rate, ...overrides('study', sizes.settingsFor(level)))),
  };
}

function memoized(load: CapacityPlan['scenarioAt']): CapacityPlan['scenarioAt'] {
  const known = new Map<number, Promise<LoadedScenario>>();
  return (level) => {
    const loaded = known.get(level) ?? load(level);
    known.set(level, loaded);
    return loaded;
  };
}

/** The requests in the busiest second after the warm-up, as a mean over the seeds. */
export async function peakRateOf(root: string, variant: ResolvedVariant, seeds: number): Promise<number> {
  let sum = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const kernel = new Kernel(`peak/${seed}`);
    const seconds = new Map<number, number>();
    for (const { source } of (await trafficOf(root, variant, seed)).loads((purpose) => kernel.stream(purpose)))
      for (let next = source.next(); next !== undefined; next = source.next()) {
        const second = Math.floor((next.atMs - variant.scenario.warmup) / 1_000);
        if (second >= 0) seconds.set(second, (seconds.get(second) ?? 0) + 1);
      }
    sum += Math.max(0, ...seconds.values());
  }
  return Number((sum / seeds).toPrecision(3));
}

/** Loads and phases may have rates of their own, which must grow alike for the traffic to keep its shape. */
function ratesIn(value: unknown, path: string): readonly { readonly path: string; readonly rate: number }[] {
  if (typeof value === 'number') return path.endsWith('.rate') ? [{ path, rate: value }] : [];
  return typeof value === 'object'
    ? Object.entries(value ?? {}).flatMap(([key, each]) => ratesIn(each, `${path}.${key}`))
    : [];
}

/**
 * The faults and the length of each run. The scenario's faults stay only if they are asked for. What `--lose` names is
 * down for the whole run.
 *
 * @param neededMs - The time to measure at least. A run with faults is not lengthened, which would dilute them.
 */
function runOf(
  { faults, variants, cluster, warmup, duration }: Scenario,
  areWanted: boolean,
  lose: string | undefined,
  neededMs: number,
) {
  const haveOwn = Object.values(variants).some(({ set }) => Object.keys(set).some((path) => isAt({ path }, 'faults')));
  const areKept = haveOwn || (areWanted && faults.length > 0);
  const sets = areKept ? [] : [...NO_FAULTS];
  const notices: Notice[] = areKept || faults.length === 0 ? [] : [notice('capacity-faults-left-out', 'decisive', {})];
  const through = areKept ? ["through the scenario's faults"] : [];
  const measuredFrom = lose === undefined ? warmup : Math.max(warmup, FAILOVER_MS);
  const lengthened = Math.max(duration, areKept ? 0 : measuredFrom + neededMs);
  if (lengthened > duration) {
    sets.push(...overrides('study', { duration: lengthened }));
    notices.push(notice('capacity-lengthened', 'detail', { fromMs: duration, toMs: lengthened }));
  }
  if (lose === undefined) return { sets, notices, condition: through[0] ?? 'without faults' };
  if (Object.values(variants).some((variant) => 'faults' in variant.set))
    throw new UserError(
      '--lose: found variants that set their own faults; accepted: variants that share them, as --balancers makes',
    );
  const end = Math.max(lengthened, 2 * measuredFrom);
  const loss = { kind: 'crash', target: lose, at: 0, duration: end };
  sets.push(
    ...overrides('--lose', { faults: [...(areKept ? faults : []), loss], warmup: measuredFrom, duration: end }),
  );
  notices.push(notice('capacity-failover-skipped', 'detail', { lost: lose, skippedMs: measuredFrom }));
  if (cluster.metadata.count === 1) {
    sets.push(...overrides('--lose', { 'cluster.metadata.count': 3 }));
    notices.push(notice('capacity-three-metadata', 'decisive', {}));
  }
  return { sets, notices, condition: [`with ${lose} lost`, ...through].join(' and ') };
}
