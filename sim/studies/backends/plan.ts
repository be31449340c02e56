import { join, resolve } from 'node:path';
import { forecastPolicies } from '../../../reports/compare/backends/forecasts.ts';
import { isForecastVoid } from '../../../reports/compare/backends/voiding.ts';
import { buildScorecard } from '../../../reports/compare/statistics/scorecard.ts';
import { UserError } from '../../base/errors.ts';
import { withCachedLogs } from '../../experiment/runner/cached-logs.ts';
import { scenarioNames } from '../../experiment/scenario/file/find.ts';
import type { ComparisonOptions } from '../compare/options.ts';
import { namedVariants } from '../compare/options.ts';
import { type ComparisonPlan, planComparison } from '../compare/plan.ts';
import { refuseRemedies } from '../compare/remediable.ts';
import type { ComparisonTrials } from '../compare/run.ts';
import { defaultPolicy } from './defaults.ts';
import { fitBackends } from './fit/fit.ts';
import { isAnswered } from './fit/visits.ts';
import { checkSavePath, digestOf, writeFit } from './fit-file.ts';
import { type LogOptions, type ProxyLog, readProxyLog } from './log/read-log.ts';
import { formatArrivals, scenarioOf } from './scenario.ts';
import { type Diagnosis, diagnose, type Findings, looksLikeRoundRobin, mergeFindings } from './signs/diagnose.ts';
import { summarizeStretch, summaryOf } from './summary.ts';
import { resolveCurrentPolicy, resolveVariantName, variantsOf } from './variants.ts';

export interface BackendsOptions extends ComparisonOptions, LogOptions {
  /** The file to which the fitted scenario is saved. */
  readonly save?: string;
}

/** With fewer answers, a p99 would rest on only one or two requests. */
const MIN_ANSWERS = 300;
const MAX_BACKENDS = 200;
const MAX_HOURS = 26;
/**
 * Options that `compare backends` refuses, because the replay would no longer match the log. They work on the saved
 * scenario.
 */
const UNSUPPORTED_OPTIONS = [
  'cluster',
  'failures',
  'machine',
  'code',
  'rate',
  'timeScale',
  'placements',
  'rebalancers',
  'sweep',
];

/** True for `compare backends`, unless the project has a scenario of that name. */
export async function asksForBackends(
  root: string,
  reference: string,
  { pool, save }: BackendsOptions,
): Promise<boolean> {
  if (reference === 'backends' && !(await scenarioNames(root)).includes(reference)) return true;
  if ((pool ?? save) === undefined) return false;
  throw new UserError(`--pool and --save: found the scenario ${reference}; accepted: compare backends --trace LOG`);
}

/**
 * Diagnoses a proxy's log, fits its backends, and plans the comparison of policies on them. For a long log, the plan
 * covers the worst stretch, and carries the results of a typical stretch, which is run here.
 *
 * @param run - Runs the typical stretch into a folder. If that run is interrupted, no plan is returned.
 * @throws UserError or TrafficError on the first invalid input
 */
export async function planBackends(
  root: string,
  options: BackendsOptions,
  run: (planned: ComparisonPlan, out: string) => Promise<ComparisonTrials>,
): Promise<ComparisonPlan | undefined> {
  if (options.remedies) refuseRemedies('backends');
  const trace = checkOptionsAndGetLogPath(options);
  if (options.save !== undefined) await checkSavePath(root, options.save);
  const { usual: usualLog, ...log } = await withCachedLogs(root, options.cache, () =>
    readProxyLog(root, trace, options),
  );
  checkLogSize(trace, log);
  const assumed =
    options.current === undefined ? defaultPolicy(log.proxy, looksLikeRoundRobin(usualLog ?? log)) : undefined;
  const current = assumed?.policy ?? resolveCurrentPolicy(options.current ?? '', log.proxy);
  const diagnosisOf = (stretch: ProxyLog) => {
    checkLogSize(trace, stretch);
    const diagnosis = diagnose(stretch, current);
    // Check the size again, since removing long polls and quick 4xx answers may leave too few requests.
    checkLogSize(trace, diagnosis.log);
    return diagnosis;
  };
  const worst = diagnosisOf(log);
  const usual = usualLog && diagnosisOf(usualLog);
  const findings = mergeFindings(worst, usual);
  const { planned, fit, file } = await planStretch(root, worst, findings, { ...options, current });
  const backends = summaryOf(worst.log, fit, file, findings, assumed ? [assumed.notice] : []);
  if (usual === undefined) return { ...planned, backends };

  const { save, shard, ...shared } = options;
  const other = await planStretch(root, usual, findings, { ...shared, current });
  const { comparison, records, complete } = await run(other.planned, join(options.out, 'fits', 'usual'));
  if (!complete) return undefined;
  const stretch = summarizeStretch(usual.log, other.fit, other.file);
  // A policy that served no request has no latency, so its forecast is left out.
  const forecasts = forecastPolicies(stretch, buildScorecard(comparison, records), records).filter(
    (each) => each.getP99Ms >= 0,
  );
  return { ...planned, backends: { ...backends, whole: log.whole, usual: { ...stretch, forecasts } } };
}

async function planStretch(
  root: string,
  { log, turns }: Diagnosis,
  findings: Findings,
  options: BackendsOptions & { readonly current: string },
) {
  const { set, slo, cache, out, seeds, shard, save, current } = options;
  const named = namedVariants(options);
  const fit = fitBackends(log, current, turns);
  const all = variantsOf(root, log.proxy, fit, { ...options, variants: named ?? [] });
  // An unknown variant name is kept, so that planComparison reports it.
  const isPlayed = (name: string) => name === current || !(name in all && isForecastVoid(name, findings));
  const variants = Object.fromEntries(Object.entries(all).filter(([name]) => isPlayed(name)));
  const scenario = { ...scenarioOf(fit), variants };
  const arrivals = formatArrivals(log, fit);
  // The file is named by its content, so that the commands in an earlier report still repeat that report's trials.
  const file = join(out, 'fits', `${digestOf(JSON.stringify(scenario) + arrivals)}.yaml`);
  await writeFit(resolve(root, file), scenario, arrivals);
  const planned = await planComparison(root, file, {
    set,
    slo,
    cache,
    out,
    ...(seeds && { seeds }),
    ...(shard && { shard }),
    ...(named && { variants: [...new Set([current, ...named.map(resolveVariantName)])].filter(isPlayed) }),
  });
  if (save !== undefined) await writeFit(resolve(root, save), scenario, arrivals);
  // The warnings and the replay summary are dropped: they describe a generated scenario, which the user never wrote.
  return { planned: { ...planned, warnings: [], replay: undefined }, fit, file: save ?? file };
}

/** Refuses the options that `compare backends` does not support, and returns the path of the log. */
function checkOptionsAndGetLogPath({ trace, ...others }: BackendsOptions): string {
  if (trace === undefined)
    throw new UserError('compare backends: --trace is missing; accepted: the access log of a proxy');
  const [stray] =
    Object.entries(others).find(([name, value]) => UNSUPPORTED_OPTIONS.includes(name) && String(value) !== '') ?? [];
  if (stray === undefined) return trace;
  const flag = `--${stray.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  throw new UserError(
    `${flag}: the log is replayed as it is; accepted: --save fit.yaml, then compare fit.yaml ${flag} …`,
  );
}

function checkLogSize(path: string, { requests, whole }: ProxyLog): void {
  const refuse = (found: string, accepted: string) => new UserError(`${path}: found ${found}; accepted: ${accepted}`);
  const attempts = requests.flatMap((request) => request.attempts);
  const { size } = new Set(attempts.map(({ backend }) => backend));
  if (size < 2 || size > MAX_BACKENDS)
    throw refuse(
      size === 1 ? `only the backend ${attempts[0]?.backend}` : `${size} backends`,
      `a --pool of 2 to ${MAX_BACKENDS}`,
    );
  const answers = attempts.filter(isAnswered).length;
  if (answers < MIN_ANSWERS) throw refuse(`${answers} answers of backends`, `at least ${MIN_ANSWERS}`);
  const seconds = Math.ceil((requests.at(-1)?.atMs ?? 0) / 1_000);
  if (seconds > Math.min(whole.requests, MAX_HOURS * 3_600))
    throw refuse(
      `${requests.length} requests in ${seconds} s`,
      `at least 1 a second for at most ${MAX_HOURS} h; --from and --until choose a busy part`,
    );
}
