import { UserError } from '../../../base/errors.ts';
import { maxObjectBytesForTimeout } from '../../../experiment/demand/demand.ts';
import { chooseReplayPace } from '../../../experiment/demand/trace-pace.ts';
import { limitsOf } from '../../../experiment/long-run/omissions/played-run.ts';
import { findScenarioFile, isBuiltInScenario } from '../../../experiment/scenario/file/find.ts';
import { isAtOrBelow, type Override, overrides } from '../../../experiment/scenario/file/override.ts';
import { loadScenario, resolveVariant } from '../../../experiment/scenario/load.ts';
import type { LoadedScenario } from '../../../experiment/scenario/loaded-scenario.ts';
import { openTrafficIfValid } from '../../../experiment/scenario/with-defaults.ts';
import type { TrialScenario } from '../../../experiment/schema/scenario-schema.ts';
import { type Warning, warning } from '../../../experiment/warning.ts';
import { easingOf } from '../../../notices/easing.ts';
import { recordingsIn } from '../../../traffic/open.ts';
import { loadsByPath, type TraceSpec, trafficSchema } from '../../../traffic/schema.ts';
import { parseAskedObjectives } from '../objectives.ts';
import { type ComparisonOptions, namedVariants } from '../options.ts';
import { findKeptSettings, type KeptSettings } from './kept-settings.ts';
import { warnOfQuietLog } from './quiet-log.ts';
import { commonStart, paceAsWritten } from './written-pace.ts';

/**
 * Decides how a log is replayed. The user's objectives are judged on its recorded pace and sizes. Without them, the log
 * is fitted to the cluster, since algorithms differ little on one that is idle or overloaded.
 */

export interface ScenarioWithWarnings {
  readonly loaded: LoadedScenario;
  readonly warnings: readonly Warning[];
}

/**
 * Loads a scenario with the log of `--trace` in place of its traffic.
 *
 * @param wanted - The log's settings that the options give.
 * @throws UserError or TrafficError on the first invalid option or input
 */
export async function loadScenarioWithLog(
  root: string,
  reference: string,
  sets: readonly Override[],
  wanted: readonly Override[],
  options: ComparisonOptions,
): Promise<ScenarioWithWarnings> {
  const ownSets = sets.filter((set) => !isTrafficOverride(set));
  const kept = await findKeptSettings(root, reference, ownSets);
  const others = [...ownSets, ...overrides('--trace', kept.ofStoredData)];
  const chosen = [...sets.filter(isTrafficOverride), ...wanted];
  const hasPaceOption = chosen.some((each) => isAtOrBelow(each, 'traffic.rate', 'traffic.timeScale'));
  const start = {
    ...kept.fields,
    ...(hasPaceOption && { rate: undefined, timeScale: undefined }),
    trace: options.trace,
  };
  const asked = await loadScenario(root, reference, [...others, ...overrides('study', { traffic: start }), ...chosen]);
  const { traffic, cluster } = asked.scenario;
  if (!('trace' in traffic)) throw new UserError("--trace: found other traffic in --set; accepted: a trace's fields");

  const isJudged = await hasOwnObjectives(root, reference, asked, options);
  if (isJudged && kept.loads.length > 0) throw severalLoadsError(kept.loads, traffic.trace);
  const trace = isJudged ? traffic : { ...traffic, largest: traffic.largest ?? maxObjectBytesForTimeout(cluster) };
  const isPaced = hasPaceOption || 'rate' in kept.fields || 'timeScale' in kept.fields;
  const scenario = firstVariantOf(asked, options);
  const isFitted = !isPaced && (!isJudged || options.isSearch === true);
  const pace = await (isFitted ? chooseReplayPace : paceAsWritten)(root, scenario, trace);
  const played = { ...trace, ...pace, rate: undefined };
  const settings = [...others, ...overrides('--trace', { traffic: withoutDefaults(played) })];
  const loaded = await loadScenario(root, reference, settings);

  const replaced = [...(kept.hasPhases ? ['phases'] : []), ...(kept.loads.length > 0 ? ['loads'] : [])];
  const warnings = replaced.length === 0 ? [] : [warning('traffic', 'replaced-by-log', { parts: replaced })];
  if (isJudged) warnings.push(...(await warnIfQuiet(root, asked, trace, options)));
  const hasShippedObjectives = !isJudged && Object.keys(loaded.scenario.slo).length > 0;
  const isSlowed = isFitted && pace.timeScale < 1;
  const mayReduce = traffic.largest === undefined;
  const because = hasShippedObjectives ? await whyEasier(root, loaded, kept, { isSlowed, mayReduce }) : undefined;
  if (because === undefined) return { loaded, warnings };
  return {
    loaded: await loadScenario(root, reference, [...settings, ...overrides('--trace', { slo: {} })]),
    warnings: [...warnings, warning('slo', 'objectives-dropped', { because })],
  };
}

/**
 * Starts each log that a scenario names at its hardest stretch, if the user's limits are judged on it. They would
 * otherwise be judged on its first seconds.
 */
export async function withHardestStretches(
  root: string,
  reference: string,
  loaded: LoadedScenario,
  options: ComparisonOptions,
): Promise<ScenarioWithWarnings> {
  const logs = logsOf(root, loaded.scenario);
  if (logs.length === 0 || !(await hasOwnObjectives(root, reference, loaded, options))) return { loaded, warnings: [] };
  const scenarios = Object.keys(loaded.scenario.variants).map((name) => resolveVariant(loaded, name).scenario);
  const replays = scenarios.flatMap((scenario) => logsOf(root, scenario).map((log) => ({ ...log, scenario })));
  const starts: Override[] = [];
  for (const { path, load } of logs) {
    const unplaced = replays.filter((each) => each.path === path && each.load.from === undefined);
    starts.push(...(await commonStart(root, path, load, unplaced)));
  }
  const { traffic } = loaded.scenario;
  return {
    loaded: starts.length === 0 ? loaded : await loadScenario(root, reference, [...loaded.overrides, ...starts]),
    warnings: 'trace' in traffic ? await warnIfQuiet(root, loaded, traffic, options) : [],
  };
}

/** Whether evenkeel chooses the speed of `--trace` by the cluster's size, under a shipped objective. */
export async function isPaceFitted(
  root: string,
  reference: string,
  loaded: LoadedScenario,
  options: ComparisonOptions,
): Promise<boolean> {
  const { trace, rate, timeScale, set } = options;
  const isPaced =
    (rate ?? timeScale) !== undefined || set.some((each) => isAtOrBelow(each, 'traffic.rate', 'traffic.timeScale'));
  return trace !== undefined && !isPaced && !(await hasOwnObjectives(root, reference, loaded, options));
}

async function hasOwnObjectives(
  root: string,
  reference: string,
  loaded: LoadedScenario,
  { slo, set, isSearch }: ComparisonOptions,
): Promise<boolean> {
  if (isSearch || (slo?.length ?? 0) > 0) return true;
  const variants = Object.keys(loaded.scenario.variants).map((name) => resolveVariant(loaded, name));
  if (variants.every((variant) => Object.keys(limitsOf({ variant })).length === 0)) return false;
  return set.some((each) => isAtOrBelow(each, 'slo')) || !isBuiltInScenario(await findScenarioFile(root, reference));
}

function logsOf(root: string, { traffic }: Pick<TrialScenario, 'traffic'>) {
  return loadsByPath(traffic).flatMap(([path, load]) =>
    'trace' in load && recordingsIn(root).hasLog(load.trace) ? { path, load } : [],
  );
}

async function warnIfQuiet(root: string, loaded: LoadedScenario, trace: TraceSpec, options: ComparisonOptions) {
  if (options.isSearch) return [];
  const scenario = firstVariantOf(loaded, options);
  const asked = parseAskedObjectives(loaded.scenario, options.slo ?? []).map(({ figure }) => figure);
  return warnOfQuietLog(root, scenario, trace, [...Object.keys(scenario.slo), ...asked]);
}

function severalLoadsError(loads: readonly string[], log: string): UserError {
  return new UserError(
    `--trace: found the loads ${loads.join(', ')}, and your objectives would be judged without them; ` +
      `accepted: no --trace, and in the scenario \`${loads[0]}: { trace: ${JSON.stringify(log)} }\` ` +
      'for the load that the log stands for',
  );
}

/** The way in which evenkeel has made a replay easier than the log; undefined if it has not. */
async function whyEasier(
  root: string,
  loaded: LoadedScenario,
  { loads }: KeptSettings,
  { isSlowed, mayReduce }: { readonly isSlowed: boolean; readonly mayReduce: boolean },
) {
  if (isSlowed) return 'slowed';
  if (loads.length > 0) return 'loads';
  const [name = ''] = Object.keys(loaded.scenario.variants);
  const notices = (await openTrafficIfValid(root, resolveVariant(loaded, name)))?.notices ?? [];
  if (mayReduce && notices.some(({ kind }) => kind === 'objects-reduced')) return 'reduced';
  return notices.some((each) => easingOf(each)) ? 'unsized' : undefined;
}

function firstVariantOf(loaded: LoadedScenario, options: ComparisonOptions): TrialScenario {
  const known = Object.keys(loaded.scenario.variants);
  const name = namedVariants(options, known)?.find((each) => known.includes(each)) ?? known[0] ?? '';
  return resolveVariant(loaded, name).scenario;
}

/** Drops the fields that have their default value, which keeps the repeat command short. */
function withoutDefaults(trace: TraceSpec): object {
  const defaults = new Map(Object.entries(trafficSchema.parse({ trace: trace.trace })));
  return Object.fromEntries(
    Object.entries(trace).filter(([name, value]) => name === 'trace' || defaults.get(name) !== value),
  );
}

function isTrafficOverride({ path }: Override): boolean {
  return path.startsWith('traffic.');
}
