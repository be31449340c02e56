import { FieldError } from '../../base/errors.ts';
import { MINUTE_MS, SECOND_MS } from '../../base/units.ts';
import { followsHeat, splitTimeMsOf } from '../../experiment/cluster/heat-rebalancers.ts';
import { blockBytesOf, metadataSettings } from '../../experiment/cluster/settings.ts';
import { hasCustomLayer } from '../../experiment/custom/plugins.ts';
import { requestRatePerS } from '../../experiment/demand/demand.ts';
import { toFaultSpecs } from '../../experiment/faults/faults.ts';
import { writtenFaults } from '../../experiment/faults/repeats.ts';
import { isLongRun, needsRealSize } from '../../experiment/real-size.ts';
import { isAtOrBelow, type Override, overrides } from '../../experiment/scenario/file/override.ts';
import { valueAt } from '../../experiment/scenario/file/set-path.ts';
import { resolveVariant } from '../../experiment/scenario/load.ts';
import type { LoadedScenario, ResolvedVariant } from '../../experiment/scenario/loaded-scenario.ts';
import { chooseClusterDefaults, openTrafficIfValid } from '../../experiment/scenario/with-defaults.ts';
import { DEFAULT_DURATION_MS, isFuzzTrial, type TrialScenario } from '../../experiment/schema/scenario-schema.ts';
import { choosePreloadMethod, needsPuts, type PreloadMethod } from '../../experiment/workload/fill.ts';
import type { FaultSpec } from '../../simulator/faults/fault.ts';
import type { TrafficPlan } from '../../traffic/plan.ts';
import { loadsByPath } from '../../traffic/schema.ts';

type Variants = readonly ResolvedVariant[];

/** A longer wait for a lost node is taken as a way to keep repairs out of the run. */
const MAX_WAIT_MS = 5 * MINUTE_MS;

/** A default warm-up must leave this much of a written duration to be measured. */
const MIN_MEASURED_MS = 10 * SECOND_MS;

/**
 * Chooses the unwritten settings whose right value depends on the variants, one value for all of them. The variants
 * that are not to run count too, so that `--variants` changes no trial. As overrides, the values also hold in the
 * replays that drop a fault or try a remedy.
 *
 * @throws FieldError if no way to fill the store suits all variants
 */
export async function chooseSharedDefaults(root: string, loaded: LoadedScenario): Promise<Override[]> {
  if (isFuzzTrial(loaded.scenario)) return [];
  const variants = Object.keys(loaded.scenario.variants).map((name) => resolveVariant(loaded, name));
  // A long run goes on until its moves end, and its rebalancer sees no fill.
  const ordinary = variants.filter(({ scenario }) => !isLongRun(scenario));
  const ofStudy = overrides('study', {
    ...(ordinary.length === variants.length && chooseTimes(loaded, variants)),
    ...chooseClientProcesses(loaded, variants),
    fill: await chooseFill(root, loaded, ordinary),
  });
  return [...ofStudy, ...(await chooseClusterDefaults(root, loaded))];
}

/** The warm-up covers the split of a hot range, and the traffic goes on into the moves that a fault starts. */
function chooseTimes({ raw, scenario, hasDefaultDuration }: LoadedScenario, variants: Variants) {
  if (isVaried(variants, 'duration', 'warmup')) return {};
  const scenarios = variants.map((variant) => variant.scenario);
  const splitMs = Math.max(...scenarios.map(({ cluster }) => splitTimeMsOf(cluster)));
  if (splitMs > 0 && valueAt(raw, 'warmup') === undefined && scenarios.every(isUneventful)) {
    if (hasDefaultDuration) return { warmup: splitMs, duration: splitMs + DEFAULT_DURATION_MS };
    return scenario.duration < splitMs + MIN_MEASURED_MS ? {} : { warmup: splitMs };
  }
  if (!scenarios.every(isOnlyAboutMoves)) return {};
  const startMs = Math.max(0, ...scenarios.flatMap(startsOfMoves));
  return hasDefaultDuration && startMs >= scenario.duration ? { duration: startMs + DEFAULT_DURATION_MS } : {};
}

/** Whether nothing is scheduled that a warm-up would hide. */
function isUneventful(scenario: TrialScenario): boolean {
  return scenario.faults.length === 0 && hasSteadyTraffic(scenario);
}

function hasSteadyTraffic({ traffic }: TrialScenario): boolean {
  return loadsByPath(traffic).every(
    ([, load]) => 'phases' in load && load.phases.length === 0 && !load.at && load.duration === undefined,
  );
}

/** Further calm seconds would dilute any other event, and could turn a missed objective on requests into a met one. */
function isOnlyAboutMoves(scenario: TrialScenario): boolean {
  const startsMoves = writtenFaults(scenario.faults).length === startsOfMoves(scenario).length;
  return startsMoves && hasSteadyTraffic(scenario) && Object.keys(scenario.slo).every(needsRealSize);
}

/** The times at which metadata starts to repair a lost data node, or to fill a new one. */
function startsOfMoves({ cluster, faults }: TrialScenario): number[] {
  const settings = metadataSettings(cluster);
  if (settings === undefined) return [];
  const canRepair = cluster.data.count > cluster.replication;
  return toFaultSpecs(writtenFaults(faults)).flatMap((fault) => {
    const isLoss = canRepair && fault.kind === 'crash' && fault.durationMs === undefined && mayHitDataNode(fault);
    const waitMs = isLoss ? settings.replaceAfterMs : fault.kind === 'add-nodes' ? settings.settleMs : Infinity;
    return waitMs > MAX_WAIT_MS ? [] : fault.atMs + waitMs;
  });
}

function mayHitDataNode({ target }: FaultSpec): boolean {
  return [target].flat().some((each) => !/gateway|metadata|client|leader|follower/.test(JSON.stringify(each ?? '')));
}

/** `max-per-client` tells tenants apart by their processes, so each load gets its own. */
function chooseClientProcesses({ raw, scenario }: LoadedScenario, variants: Variants) {
  const loadsOf = (variant: ResolvedVariant) => loadsByPath(variant.scenario.traffic).length;
  const limitsTenants = (variant: ResolvedVariant) => {
    const { settings, clients } = variant.scenario.cluster;
    const isLimited = [settings.gateway['middleware']].flat().includes('max-per-client');
    return isLimited && clients.byLoad === undefined && loadsOf(variant) > 1;
  };
  if (!variants.some(limitsTenants)) return {};
  const loads = Math.max(...variants.map(loadsOf));
  const needsMore = valueAt(raw, 'cluster.clients.count') === undefined && scenario.cluster.clients.count < loads;
  return { 'cluster.clients.byLoad': true, ...(needsMore && { 'cluster.clients.count': loads }) };
}

/**
 * The way to fill the store, if the variants would otherwise start differently, or a rebalancer would take the fill for
 * traffic. Only puts leave load statistics and latency estimates behind.
 */
async function chooseFill(root: string, loaded: LoadedScenario, all: Variants): Promise<PreloadMethod | undefined> {
  const variants = all.filter(({ scenario }) => scenario.fill === undefined || scenario.fill === 'fastest');
  const mayDiffer = new Set(variants.map(({ scenario }) => inputsOfFill(scenario))).size > 1;
  if (!mayDiffer && !variants.some(({ scenario }) => followsHeat(scenario.cluster.rebalancer))) return undefined;
  const fills = await planFills(root, variants);
  const misled = fills.find(
    // A fill that is smaller than one second of traffic is harmless.
    ({ scenario, plan, method }) =>
      method === 'clients' &&
      followsHeat(scenario.cluster.rebalancer) &&
      plan.keyCount > requestRatePerS(scenario, plan),
  );
  if (misled === undefined) {
    if (new Set(fills.map(({ method }) => method)).size < 2) return undefined;
    return variants.some(({ scenario }) => needsPuts(scenario)) ? 'clients' : 'bulk';
  }
  if (!variants.some(({ scenario }) => hasCustomLayer(scenario))) return 'bulk';
  throw new FieldError([
    {
      file: loaded.file,
      path: 'fill',
      problem: `your gateway layer needs a fill by puts, which the rebalancer of ${misled.name} takes for load`,
      advice: 'write `fill: bulk` if the layer stores objects unchanged, or else `fill: clients` and a longer `warmup`',
    },
  ]);
}

function inputsOfFill(scenario: TrialScenario): string {
  const { traffic, duration, fill, cluster } = scenario;
  return JSON.stringify([traffic, duration, fill, blockBytesOf(cluster), needsPuts(scenario)]);
}

/** How each variant would be filled by itself. */
async function planFills(root: string, variants: Variants) {
  const plans = new Map<string, TrafficPlan | undefined>();
  const fills = [];
  for (const variant of variants) {
    const { name, scenario } = variant;
    const key = inputsOfFill(scenario);
    if (!plans.has(key)) plans.set(key, await openTrafficIfValid(root, variant));
    const plan = plans.get(key);
    if (plan !== undefined) fills.push({ name, scenario, plan, method: choosePreloadMethod(scenario, plan) });
  }
  return fills;
}

function isVaried(variants: Variants, ...paths: string[]): boolean {
  return variants.some(({ settings }) => Object.keys(settings).some((path) => isAtOrBelow({ path }, ...paths)));
}
